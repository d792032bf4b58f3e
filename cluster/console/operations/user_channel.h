// Sends one user's requests to the leader of a group of masters.
//
// An rpc::Client connects on its loop. This one has a loop of its own, on which the user's credentials are in force for as long as
// the client runs, so the connections that it makes after a failover prove them too.
// Errors: those of rpc::LeaderClient.
// Thread: one; calls block.
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <vector>

#include "common/net/scoped_credentials.h"
#include "common/rpc/leader_client.h"
#include "common/runtime/loop_thread.h"

namespace tusk::console {

class UserChannel {
 public:
  // `credentials` come from CredentialsOf.
  UserChannel(std::vector<net::Endpoint> masters, std::shared_ptr<const net::WireSecurity> credentials);
  UserChannel(const UserChannel&) = delete;
  ~UserChannel();

  template <class Request, class Reply, class Fill>
  Result<rpc::Message<Reply>> Call(rpc::Method<Request, Reply> method, Fill fill) {
    return leader_.CallBlocking(method, fill, {.deadline = std::chrono::seconds(30)});
  }

 private:
  LoopThread loop_{"console-user"};
  // It is made and destroyed on the loop.
  std::optional<net::ScopedCredentials> scope_;
  rpc::Client client_;
  const rpc::LeaderClient leader_;
};

}  // namespace tusk::console

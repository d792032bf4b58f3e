// Lets a daemon connect to another one with a user's token instead of its own credentials.
//
// While the object lives, the blocking sockets that this thread connects prove the given credentials. Such a socket keeps them
// until it is closed. Requests of rpc::Client are not affected, because its loop makes their connections.
// Thread: it counts for the thread that made it.
#pragma once

#include <memory>

#include "common/net/wire_security.h"

namespace tusk::net {

class ScopedCredentials {
 public:
  explicit ScopedCredentials(std::shared_ptr<const WireSecurity> security);
  ~ScopedCredentials();
  ScopedCredentials(const ScopedCredentials&) = delete;

 private:
  const std::shared_ptr<const WireSecurity> security_;
  const std::shared_ptr<const WireSecurity>* const outer_;
};

}  // namespace tusk::net

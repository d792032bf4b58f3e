// Gets commands into the log from any server. The leader proposes them itself, and the other servers forward them to the leader,
// in batches and in order.
//
// Errors: `lost` hears of each command that was refused or did not reach the leader; whether it was committed is not known.
//         What the leader has taken and loses with its office, nobody tells: see Group's OnRole.
// Thread: the group's loop.
// Owner:  group and client outlive it. Stop before it is destroyed.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "common/rpc/client.h"
#include "common/rpc/server.h"
#include "common/runtime/task_group.h"
#include "coordination/group/group.h"
#include "coordination/server/submit.capnp.h"
#include "coordination/server/traffic.h"
#include "coordination/tree/command.h"

namespace tusk::coordination {

inline constexpr auto kSubmit =
    rpc::ForDaemons(rpc::Method<wire::SubmitRequest, wire::SubmitReply>{302, "coordination_submit", rpc::Repeat::kUnsafe});

class LeaderForwarder {
 public:
  struct Callbacks {
    std::function<void(uint64_t request)> lost;  // command.request of a command that was submitted here
    std::function<void(SessionId)> heard = {};   // told to the leader
    std::function<int64_t()> time = {};          // that this leader gives to commands
  };
  LeaderForwarder(LoopThread& loop, Group& group, rpc::Client& client, uint64_t cluster, Callbacks callbacks);

  void Submit(const Command& command);
  void Heard(SessionId session);
  void DropUnsent() { to_send_.clear(); }
  const MinMaxLast& proposal_bytes() const { return proposal_bytes_; }  // as the leader
  void set_cluster(uint64_t id) { cluster_ = id; }
  void Serve(rpc::Server& server);  // before its Start
  Task<void> Stop() { return tasks_.CancelAndJoin(); }

 private:
  struct Sent {
    Group::Payload payload;
    uint64_t request = 0;
  };
  void Send();
  Task<void> SendAll();
  Task<void> SendHeard();
  Task<Status> Take(wire::SubmitRequest::Reader request);
  void Stamp(std::vector<std::byte>* payload);

  Group& group_;
  rpc::Client& client_;
  uint64_t cluster_;
  const Callbacks callbacks_;
  MinMaxLast proposal_bytes_;
  std::vector<Sent> to_send_;
  std::set<SessionId> heard_;
  bool sending_ = false;
  bool hearing_ = false;  // what was heard will be sent soon
  TaskGroup tasks_;
};

}  // namespace tusk::coordination

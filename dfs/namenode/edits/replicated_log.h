// What the NameNode's core asks of the Raft group that it is the state machine of. Committed entries come back through
// Core::Apply, and changes of the role through Core::BecomeLeader and Core::StepDown.
//
// Thread: namespace loop.
// Owner:  the Member (member.h), or a test, which needs no thread and no socket for it. It outlives the core.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/runtime/task.h"
#include "coordination/log/log.h"

namespace tusk::dfs::namenode {

class ReplicatedLog {
 public:
  virtual ~ReplicatedLog() = default;

  // Returns the entry's index, which Core::Apply reaches later, unless Core::StepDown comes first.
  virtual Result<coordination::LogIndex> Append(std::vector<std::byte> payload) = 0;
  // Returns when everything that was committed before the call is applied here. On the leader it also proves that no other
  // member had taken over at the time of the call. kNotLeader: no leader can be reached.
  virtual Task<Status> CatchUp() = 0;
  // Makes the leader continue in a term above `term`.
  virtual Task<Status> RaiseTerm(coordination::Term term) = 0;
  // kNotLeader, with the leader's address if it is known.
  virtual Status NotLeader() const = 0;
  // Whether the group has other members.
  virtual bool has_peers() const = 0;
  // Of all members, learners included, as `host:port`.
  virtual std::vector<std::string> addresses() const = 0;
  virtual std::string own_address() const = 0;
};

}  // namespace tusk::dfs::namenode

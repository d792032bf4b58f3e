// Decides what a master whose directory belongs to no group does, from the answers of the other addresses in its list.
//
// A group has one founder, which has heard every other address say that it is empty. So no two groups can form from one list.
// Thread: a pure function.
#pragma once

#include <string>
#include <vector>

#include "coordination/group/members.h"
#include "coordination/master/peer.h"

namespace tusk::coordination {

struct Founding {
  enum class Action {
    kWait,
    // Waiting cannot help.
    kRefuse,
    kFound,
    kJoin,
  };
  Action action = Action::kWait;
  // For kWait and kRefuse.
  std::string why = {};
  // For kJoin.
  uint64_t group_id = 0;
  uint64_t former_group_id = 0;
  // For kFound and kJoin. The founders are empty if this master is not among them.
  uint64_t cluster_id = 0;
  raft::Configuration founders = {};
};

Founding DecideFounding(const MasterPeer& self, const std::vector<MasterPeer>& others, const MemberWords& words);

}  // namespace tusk::coordination

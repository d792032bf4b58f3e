// ZooKeeper's reconfig request as a change of the group's members.
//
// Thread: pure functions.
#pragma once

#include <optional>

#include "coordination/group/membership_manager.h"
#include "coordination/server/requests.h"

namespace tusk::coordination {

// What ZooKeeper's reconfig asks for; nothing for what is malformed. Who has left already may be told to leave.
std::optional<MemberChange> ToMemberChange(const ReconfigRequest& request, const raft::Configuration& configuration);
ZError ToZError(const Status& changed);

}  // namespace tusk::coordination

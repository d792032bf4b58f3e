// Judges a group from one master's status and the answers of the others. Each finding names what helps.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <vector>

#include "coordination/group/members.h"
#include "coordination/master/peer.h"

namespace tusk::coordination {

// `peers` are the other members and the other addresses of the list. A finding about a missing leader comes first. While
// this master `is_starting`, the others are probably starting too, so a forced recovery is not suggested.
std::vector<std::string> DiagnoseGroup(const MasterStatus& own, const std::vector<MasterPeer>& peers, const MemberWords& words,
                                       bool is_starting = false);

// Returns kFailedPrecondition if a forced recovery has replaced the group of this id.
Status CheckNotReplaced(uint64_t group_id, const std::vector<MasterPeer>& peers, const MemberWords& words);

// Returns kFailedPrecondition unless a forced recovery at this master is both needed and the best one possible.
Status CheckForcedRecovery(const MasterStatus& own, const std::vector<MasterPeer>& peers, const MemberWords& words);

}  // namespace tusk::coordination

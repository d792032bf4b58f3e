// The start of a master whose directory belongs to no group: it asks the other addresses, and answers them, until founding.h has a
// decision.
//
// Thread: any. It blocks, and has a loop of its own.
#pragma once

#include "coordination/master/founding.h"
#include "coordination/master/master_group.h"

namespace tusk::coordination {

MemberWords WordsOf(const MasterGroup::Options& options);
// Returns the address list as texts, sorted.
std::vector<std::string> SortedAddresses(const MasterGroup::Options& options);

// Returns kFound or kJoin. The master's address is free again afterwards.
Result<Founding> DiscoverGroup(const Clock& clock, const MasterGroup::Options& options, raft::NodeId id, uint64_t cluster_id,
                               bool has_state);

}  // namespace tusk::coordination

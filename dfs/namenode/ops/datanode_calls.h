// What the calls of DataNodes have in common on a leader and on a standby.
//
// A DataNode may know of a block or generation whose log entry a standby has not applied yet. Judged then, the replica would seem
// to be of a deleted file, or of another copy of the NameNode's directory. But only committed entries issue generations, so after
// catching up with the leader, the standby sees the report exactly as a leader sees one that has been delayed.
//
// Thread: namespace loop.
#pragma once

#include "dfs/namenode/core.h"

namespace tusk::dfs::namenode {

// The epoch of replies to DataNodes. It is 0 on a standby, whose term may be one in which nobody leads.
inline uint64_t EpochOfReplies(const Core& core) { return core.leads() ? core.options.epoch : 0; }

// Whether this member must catch up (ReplicatedLog::CatchUp) before it takes a message that names this generation. A leader does
// too, because it may have been replaced without knowing it.
inline bool IsAheadOfLog(const Core& core, uint64_t generation) {
  return generation >= core.state->meta().next_generation && core.replication.has_peers();
}

}  // namespace tusk::dfs::namenode

// Files whose writers are gone or were sent away: who recovers their last block, and since when.
//
// That a file is in recovery, and the generation handed out last, are the namespace's state (kRecoveryHolder, beginRecovery);
// which DataNode was asked is known here only. The order is offered to all live nodes of the block, and the first that fetches it
// is the primary, so a node that hangs or was killed is not chosen. The recovery is repeated under a higher generation when it
// takes too long, and at once when one of its nodes dies.
// While no DataNode that may have a replica is alive, nothing is done: the file stays as it is until one comes back.
// Every node of a pipeline had what was acknowledged, so one is enough, if it can prove that (datanode/recovery_decision.h).
// Thread:   namespace loop.
// Recovery: a new leader begins each recovery anew.
#pragma once

#include <chrono>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/clock.h"
#include "common/runtime/task.h"
#include "dfs/namenode/records/records.h"

namespace tusk::dfs::namenode {

class Core;
struct NodeCommand;

class FileRecoveries {
 public:
  // A generation was handed out for the last block of a file in recovery: a DataNode is ordered to carry it out, if one is alive.
  void Begun(Core& core, InodeId inode, Generation generation);
  // A DataNode has fetched the order, and so is the primary.
  void Taken(Core& core, DataNodeId primary, const NodeCommand& order);
  // Begins or repeats what is due: files of writers silent beyond the hard limit, and recoveries that nobody works on.
  Task<void> Drive(Core& core);
  // The next attempt, which is due at once, may lose synced bytes. A new leader must be told again.
  void Force(InodeId inode);
  size_t under_way() const { return attempts_.size(); }

 private:
  struct Attempt {
    DataNodeId primary;  // none: no node has fetched the order yet
    // The live nodes of the block when the order was given, each with the instance of its process.
    std::map<DataNodeId, uint64_t> instances;
    TimePoint deadline;
    TimePoint logging_until;         // the next generation is being logged: nobody else begins a recovery meanwhile
    std::set<DataNodeId> tried;      // primaries that did not finish in time
    std::optional<TimePoint> since;  // of the first order
    bool is_forced = false;
  };
  static std::vector<DataNodeId> ChooseCandidates(Attempt& attempt, TimePoint now);
  bool Due(Core& core, InodeId inode) const;
  std::map<InodeId, Attempt> attempts_;
};

// Takes the file from `holder` (ClientId(): from whoever has it). True: it is closed now, or deleted, if it was to take another
// path then (Lease::becomes); false: its last block is being recovered. kAborted: somebody else has it.
Task<Result<bool>> TakeFile(Core& core, InodeId inode, ClientId holder);
// Files that were to become the one at `path`, and whose writers have been silent beyond the soft limit.
Task<void> DeleteDeadCopies(Core& core, std::string path);

// Whether the file at the path has a writer other than `client` and some writer is silent: only then is there anything to
// preempt.
bool MayPreempt(Core& core, std::string_view path, ClientId client);
// Before `client` writes the file at `path`: if its writer has been silent beyond the soft limit, it is taken from it.
// kUnavailable: the recovery has begun, or was under way; repeat.
Task<Status> PreemptSilentWriter(Core& core, std::string path, ClientId client);

}  // namespace tusk::dfs::namenode

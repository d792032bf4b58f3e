// Brings a target from one snapshot of the source to another (-diff), without listing the parts that have not changed.
//
// A snapshot difference names everything by the paths of the older snapshot, except the new name of a rename. Renames may form
// cycles, so each renamed tree first moves to a temporary directory, and after the deletions to its new place.
// Recovery: an interrupted run leaves a changed target, which -diff then refuses. -update -delete from the snapshot completes it.
// Thread: any; all but PlanSnapshotSync block.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "mapreduce/distcp/options.h"
#include "mapreduce/distcp/store.h"

namespace tusk::mr::distcp {

// All paths are keys (tree.h).
struct SnapshotSync {
  // Old names with new ones, in which an empty new name is a deletion. Contents come before their directory.
  std::vector<std::pair<std::string, std::string>> removals;
  // These have the new names.
  std::set<std::string> created, modified;
};

SnapshotSync PlanSnapshotSync(const std::vector<dfs::SnapshotChange>& changes);

// Returns the path of a snapshot, or the directory itself for an empty name.
std::string SnapshotPath(const std::string& directory, const std::string& name);

// Checks that the target is as its own older snapshot has it, and returns what is to be done.
Result<SnapshotSync> PrepareSnapshotSync(Store& from, const std::string& source, Store& to, const std::string& target,
                                         const SnapshotPair& snapshots);

// Nothing is lost by this, because the target's snapshot still has every file.
Status ApplyRenamesAndDeletions(Store& to, const std::string& target, const SnapshotSync& sync, dfs::NewMode directory_mode);

}  // namespace tusk::mr::distcp

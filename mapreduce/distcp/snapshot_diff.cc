#include "mapreduce/distcp/snapshot_diff.h"

#include <algorithm>
#include <map>

#include "common/base/try.h"
#include "mapreduce/distcp/temporary_names.h"
#include "mapreduce/distcp/tree.h"

namespace tusk::mr::distcp {
namespace {

using Renames = std::map<std::string, std::string, std::less<>>;

std::string KeyOfChange(const std::string& path) { return path.empty() ? "" : "/" + path; }

// The nearest renamed directory decides, because the new name of a rename is a whole path in the newer snapshot.
std::string NewKeyOf(std::string_view key, const Renames& renames) {
  for (std::string_view above = key; !above.empty(); above = ParentKey(above)) {
    if (const auto rename = renames.find(above); rename != renames.end())
      return rename->second + std::string(key.substr(above.size()));
  }
  return std::string(key);
}

}  // namespace

SnapshotSync PlanSnapshotSync(const std::vector<dfs::SnapshotChange>& changes) {
  using Kind = dfs::SnapshotChange::Kind;
  Renames renames;
  for (const dfs::SnapshotChange& change : changes) {
    if (change.kind == Kind::kRenamed) renames[KeyOfChange(change.path)] = KeyOfChange(change.target);
  }
  SnapshotSync sync;
  for (const dfs::SnapshotChange& change : changes) {
    const std::string key = KeyOfChange(change.path);
    if (change.kind == Kind::kModified) {
      sync.modified.insert(NewKeyOf(key, renames));
    } else if (change.kind == Kind::kCreated) {
      // A rename of the same name concerns the file that had it before.
      const std::string_view parent = ParentKey(key);
      sync.created.insert(NewKeyOf(parent, renames) + key.substr(parent.size()));
    } else {
      sync.removals.emplace_back(key, KeyOfChange(change.target));
      if (change.kind == Kind::kRenamed) sync.modified.insert(KeyOfChange(change.target));
    }
  }
  std::ranges::sort(sync.removals, std::greater());
  return sync;
}

std::string SnapshotPath(const std::string& directory, const std::string& name) {
  return name.empty() ? directory : PathBelow(directory, "/.snapshot/" + name);
}

Result<SnapshotSync> PrepareSnapshotSync(Store& from, const std::string& source, Store& to, const std::string& target,
                                         const SnapshotPair& snapshots) {
  const auto changes = from.DiffSnapshots(source, snapshots.from, snapshots.to);
  TUSK_TRY(changes.status().WithContext("cannot compare the snapshots of the source " + source));
  if (!snapshots.to.empty()) {
    // A difference that goes back in time names its files by other rules.
    TUSK_ASSIGN(const bool goes_back, from.IsNewerSnapshot(source, snapshots.from, snapshots.to));
    if (goes_back)
      return InvalidArgument("the snapshot " + snapshots.from + " is newer than " + snapshots.to + "; name the older one first");
  }
  const auto own_changes = to.DiffSnapshots(target, snapshots.from, "");
  TUSK_TRY(own_changes.status().WithContext("-diff needs the snapshot " + snapshots.from + " of the target " + target + " too"));
  if (!own_changes->empty()) {
    return FailedPrecondition("the target " + target + " has changed since its snapshot " + snapshots.from + "; copy " +
                              SnapshotPath(source, snapshots.to) + " with -update -delete instead");
  }
  return PlanSnapshotSync(*changes);
}

Status ApplyRenamesAndDeletions(Store& to, const std::string& target, const SnapshotSync& sync, dfs::NewMode directory_mode) {
  const std::string parking = TemporaryPath(PathBelow(target, "/renamed"));
  std::map<std::string, std::string> parked;
  for (const auto& [old_key, new_key] : sync.removals) {
    if (new_key.empty()) {
      TUSK_TRY(to.Delete(PathBelow(target, old_key), dfs::Trash::kSkip));
      continue;
    }
    if (parked.empty()) TUSK_TRY(to.Mkdirs(parking, {0700, 0700}));
    const std::string place = parking + "/" + std::to_string(parked.size());
    TUSK_TRY(to.Rename(PathBelow(target, old_key), place, false));
    parked[new_key] = place;
  }
  for (const auto& [new_key, place] : parked) {
    TUSK_TRY(to.Mkdirs(PathBelow(target, ParentKey(new_key)), directory_mode));
    TUSK_TRY(to.Rename(place, PathBelow(target, new_key), false));
  }
  return parked.empty() ? OkStatus() : to.Delete(parking, dfs::Trash::kSkip);
}

}  // namespace tusk::mr::distcp

#include "tablets/server/snapshot_leases.h"

#include <algorithm>
#include <thread>

#include "common/base/try.h"
#include "tablets/catalog/snapshot_lease.h"

namespace tusk::tablets {
namespace {

// The id comes from a client, and becomes part of a path.
Status CheckSnapshotId(const std::string& snapshot) {
  if (snapshot.size() == 16 && snapshot.find_first_not_of("0123456789abcdef") == std::string::npos) return OkStatus();
  return InvalidArgument(QuoteKey(snapshot) + " is no id of a snapshot, which has 16 hexadecimal digits");
}

Status SnapshotEnded(const std::string& snapshot) {
  return FailedPrecondition("snapshot " + snapshot +
                            " has ended: it was released, or nobody used it for the time of its lease; " +
                            "run the query or job again");
}

}  // namespace

Status SnapshotLeases::Renew(const std::string& snapshot) {
  TUSK_TRY(CheckSnapshotId(snapshot));
  const auto renew = [&]() -> Status {
    TUSK_ASSIGN(StoredLease lease, snapshots_.ReadLease(snapshot));
    const ExpiryClock& clock = context_.resources.expiry_clock;
    if (!lease.record.taker().empty() || HasEnded(lease.record, clock.WallMillis(), *context_.follower.view()))
      return SnapshotEnded(snapshot);
    return Extend(&lease.record, clock.LatestMillis()) ? snapshots_.UpdateLease(snapshot, lease) : OkStatus();
  };
  Status renewed = renew();
  while (renewed.code() == Code::kAborted) renewed = renew();
  return renewed.code() == Code::kNotFound ? SnapshotEnded(snapshot) : renewed;
}

Status SnapshotLeases::Release(const std::string& snapshot) {
  TUSK_TRY(CheckSnapshotId(snapshot));
  Status removed = snapshots_.Remove(snapshot);
  // An owner has added its checkpoints meanwhile.
  while (removed.code() == Code::kNotEmpty) removed = snapshots_.Remove(snapshot);
  return removed.code() == Code::kNotFound ? OkStatus() : removed;
}

Status SnapshotLeases::RemoveEnded() {
  TUSK_ASSIGN(const std::vector<std::string> all, snapshots_.List());
  if (all.empty()) return OkStatus();
  // A view from after the listing has every taker that is alive.
  TUSK_ASSIGN(const auto view, context_.follower.Refresh());
  for (const std::string& snapshot : all) {
    const Result<StoredLease> lease = snapshots_.ReadLease(snapshot);
    const bool has_ended = lease.ok() && HasEnded(lease->record, context_.resources.expiry_clock.WallMillis(), *view);
    const Status done = has_ended ? snapshots_.Remove(snapshot, lease->version) : lease.status();
    const bool has_changed = done.code() == Code::kNotFound || done.code() == Code::kAborted || done.code() == Code::kNotEmpty;
    if (!has_changed) TUSK_TRY(done);
  }
  return OkStatus();
}

Result<std::optional<std::set<std::string>>> SnapshotLeases::FilesInSnapshots(const std::string& table) {
  // Without waiting, a table that is queried all the time would never lose a file.
  constexpr std::chrono::seconds kPatience{2};
  constexpr std::chrono::milliseconds kPause{20};
  const TimePoint deadline = context_.Now() + kPatience;
  std::optional<std::set<std::string>> files(std::in_place);
  TUSK_ASSIGN(const std::vector<std::string> all, snapshots_.List());
  for (const std::string& snapshot : all) {
    Result<bool> added = AddFiles(snapshot, table, &*files);
    while (added.ok() && !*added) {
      if (context_.Now() >= deadline) return std::optional<std::set<std::string>>();
      std::this_thread::sleep_for(kPause);
      added = AddFiles(snapshot, table, &*files);
    }
    // Only a missing lease proves that the snapshot is gone.
    if (!added.ok() && snapshots_.ReadLease(snapshot).status().code() != Code::kNotFound) return added.status();
  }
  return files;
}

Result<bool> SnapshotLeases::AddFiles(const std::string& snapshot, const std::string& table, std::set<std::string>* files) {
  TUSK_ASSIGN(const StoredLease lease, snapshots_.ReadLease(snapshot));
  if (std::ranges::count(lease.record.tables(), table) == 0) return true;
  if (!lease.record.taker().empty()) return false;
  TUSK_ASSIGN(const wire::SnapshotLayout layout, snapshots_.ReadLayout(snapshot));
  for (const wire::SnapshotTable& candidate : layout.tables()) {
    if (candidate.id() != table) continue;
    for (const wire::SnapshotTablet& tablet : candidate.tablets()) {
      TUSK_ASSIGN(const wire::Checkpoint checkpoint, snapshots_.ReadCheckpoint(snapshot, tablet.id()));
      for (const wire::Checkpoint::File& file : checkpoint.files()) files->insert(file.dfs_name());
    }
  }
  return true;
}

}  // namespace tusk::tablets

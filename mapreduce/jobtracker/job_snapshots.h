// Snapshots of the job table (docs/developing/formats/job-journal.md).
//
// A snapshot is a compacted log: the entries of the jobs that are still remembered, followed by a `started` that stands for all
// others. It is made from the previous snapshot and the log, so the loop only has to name the jobs, however large they are, and the
// table needs no second encoding.
//
// Errors:     kCorruption names the file and the place.
// Durability: a snapshot is synced and renamed into place before older ones are removed.
// Thread:     one at a time. All methods block on the disk.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>

#include "common/storage/disk.h"
#include "mapreduce/jobtracker/state/job_table.h"

namespace tusk::mr::jobtracker {

// What a snapshot needs to know of the table after the entry at `index`.
struct SnapshotPlan {
  LogIndex index = 0;
  Term term = 1;
  // The first entry of each remembered job.
  std::map<std::string, LogIndex, std::less<>> jobs{};
  Started started{};
};
SnapshotPlan PlanSnapshot(const JobTable& table, LogIndex index, Term term);

struct StoredSnapshot {
  LogIndex index = 0;
  std::string path{};
  uint64_t bytes = 0;
};

struct LoadedTable {
  JobTable table{};
  LogIndex index = 0;
  Term term = 1;
  uint64_t snapshot_bytes = 0;
};

using EntryVisitor = std::function<Status(LogIndex, Term, std::span<const std::byte> payload)>;

Result<LoadedTable> ReadSnapshot(storage::Disk& disk, const std::string& path);

// The releases dropped old entries without a snapshot, which is safe because the table ignores entries of jobs that it does not
// know. This records, with a snapshot at index 0, that the directory's log may begin anywhere. It does nothing if there is a snapshot.
Status AllowLogWithoutPrefix(storage::Disk& disk, const std::string& directory);

class SnapshotStore {
 public:
  SnapshotStore(storage::Disk& disk, std::string directory, const coordination::Log& log)
      : disk_(disk), directory_(std::move(directory)), log_(log) {}

  // Returns the state from which the log goes on. It is called once, before the other methods.
  Result<LoadedTable> Load();
  // Returns the newest snapshot, which is a new one unless there was one at the plan's index or later.
  Result<StoredSnapshot> Write(const SnapshotPlan& plan);
  // Makes the file, which must be in the same file system, the newest snapshot. After an error nothing has changed.
  Result<LoadedTable> Install(const std::string& path, LogIndex index);
  // Visits the entries that a snapshot of this plan would have. kAborted: a later snapshot was installed meanwhile.
  Status VisitNeeded(const SnapshotPlan& plan, const EntryVisitor& visit) const;

 private:
  Status Adopt(const std::string& path, LogIndex index);

  storage::Disk& disk_;
  const std::string directory_;
  const coordination::Log& log_;
  std::optional<StoredSnapshot> newest_;
  // The last entry that is not read from the log.
  LogIndex base_ = 0;
};

}  // namespace tusk::mr::jobtracker

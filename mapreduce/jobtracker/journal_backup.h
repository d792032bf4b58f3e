// A copy of the job journal as one file (docs/developing/formats/backup.md), and a JobTracker's directory built from it.
//
// A job that had not ended at the time of the backup may have ended since, and its output may have been used or removed. Running
// it again, cleaning up after it or reporting it as killed could all be wrong, so the restored JobTracker forgets it.
//
// Errors:     kCorruption for a damaged copy; kFailedPrecondition if the directory is not empty.
// Durability: a JobTracker refuses the directory until all of it is on disk.
// Thread:     any. RestoreJournal and CopyJournal block on the disk.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/metadata/transfer.h"
#include "mapreduce/jobtracker/job_snapshots.h"

namespace tusk::mr::jobtracker {

inline constexpr auto kBackUpJournal = rpc::ForDaemons(metadata::TransferMethod{119, "backup", rpc::Repeat::kSafe});
inline constexpr const char* kJournalGroup = "jobs";

Result<std::string> CopyJournal(const SnapshotStore& snapshots, const SnapshotPlan& plan);

struct JournalSummary {
  size_t ended_jobs = 0;
  std::vector<std::string> unfinished_jobs;
};
Result<JournalSummary> SummarizeJournal(std::string_view copy);

// Returns the facts that end and forget the unfinished jobs that were submitted before this term. A journal that has lost its end
// must not run them again, because they may have ended since. No record of them is written, so their histories stay as they are.
std::vector<Fact> FactsToDropJobs(const JobTable& table, Term before, const std::string& reason);

// The epoch and the job ids continue from the clock, above all that the lost JobTracker can have issued.
Status RestoreJournal(storage::Disk& disk, std::string_view copy, const std::string& directory, int64_t now_ms);

}  // namespace tusk::mr::jobtracker

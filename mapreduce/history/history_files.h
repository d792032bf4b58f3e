// The histories of ended jobs as files of the DFS: FOLDER/JOB.jsonl, in a folder that belongs to the JobTracker
// (mapreduce.history_dir). A file has mode 600 and an ACL entry that lets the job's owner read it.
//
// Durability: a file has its name only when all its bytes are on disk; a second write of a job replaces the first.
// Errors:     those of the DFS; kNotFound: there is no history of this job; kCorruption: the file is damaged.
// Thread:     any; calls block.
#pragma once

#include <chrono>
#include <cstddef>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "mapreduce/history/record.h"

namespace tusk::mr::history {

// By submission: ids hold the time and a number, neither of fixed width.
bool IsOlder(std::string_view job, std::string_view other);

std::string FileOf(const std::string& folder, std::string_view job);

// Makes the folder. kFailedPrecondition: it is a link, or somebody else's: their files could not be told from ours.
Status PrepareFolder(dfs::FileSystem& fs, const std::string& folder);
// kNotFound: the folder is missing.
Status WriteRecord(dfs::FileSystem& fs, const std::string& folder, const JobRecord& record);
// The same for a record whose further tasks come from `more_tasks`, until that returns none.
using TaskSource = std::function<Result<std::vector<TaskRecord>>()>;
Status WriteRecord(dfs::FileSystem& fs, const std::string& folder, const JobRecord& record, const TaskSource& more_tasks);
Result<JobRecord> ReadRecord(dfs::FileSystem& fs, const std::string& folder, const std::string& job);
// The first line alone.
Result<JobSummary> ReadSummary(dfs::FileSystem& fs, const std::string& folder, const std::string& job);

struct KeptJob {
  std::string id;
  int64_t written_ms = 0;
  bool operator==(const KeptJob&) const = default;
};
// Oldest first; none where there is no folder yet.
Result<std::vector<KeptJob>> ListRecords(dfs::FileSystem& fs, const std::string& folder);

struct Limits {
  size_t jobs = 0;  // the newest so many stay
  std::chrono::milliseconds age{};
};
// Deletes what the limits do not keep, and what a JobTracker that died while writing has left. Answers how many jobs.
// A file must be old both by `local_ms` and by the NameNode's clock.
Result<size_t> Prune(dfs::FileSystem& fs, const std::string& folder, const Limits& limits, int64_t local_ms);

}  // namespace tusk::mr::history

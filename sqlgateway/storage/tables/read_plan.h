// Which files of a log say what a table was at a version. Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/protocol/types.h"
#include "sqlgateway/storage/tables/log_names.h"

namespace tusk::sql::tables {

struct LogFile {
  LogName log;
  std::string name;
  int64_t modified_ms = 0;
  dfs::InodeId inode{};
};

inline constexpr int64_t kNewest = INT64_MAX;

struct ReadPlan {
  int64_t checkpoint = -1;                    // its version; -1: none is needed
  std::vector<std::string> checkpoint_files;  // names
  std::vector<LogFile> commits;               // after it, or after `from`, without a hole
  int64_t version = -1;                       // what all of it leads to
};

// `files`: a listing in the order of names; from: the version that is known, whose successors are wanted, or -1.
//
// Errors: kNotFound: there is no table, or no such version, or it has been cleaned up; kCorruption: a version is missing between others.
Result<ReadPlan> PlanRead(const std::string& folder, const std::vector<LogFile>& files, int64_t from, int64_t wanted);

struct VersionTime {
  int64_t version = 0, time_ms = 0;
  bool operator==(const VersionTime&) const = default;
};
// When each commit of a listing was made: the times of the files, moved so that each is later than the one before, whatever the clocks of writers did.
std::vector<VersionTime> CommitTimes(const std::vector<LogFile>& files);

}  // namespace tusk::sql::tables

// The log's folder and files in the DFS: what reading and committing a table share. Thread: any; no state of its own.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/tables/read_plan.h"
#include "sqlgateway/storage/tables/replay.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::tables {

// Files whose names sort after `start_after`; empty: all, with what is not finished. kNotFound: no table.
Result<std::vector<LogFile>> ListLog(dfs::FileSystem& fs, const std::string& folder, const std::string& start_after);

// How to read a table from its files alone. The log is listed from the checkpoint that _last_checkpoint names, if that leads to `wanted`: it is a hint.
struct ListedPlan {
  std::vector<LogFile> files;
  ReadPlan plan;
};
Result<ListedPlan> PlanFromHint(dfs::FileSystem& fs, const std::string& folder, int64_t wanted);

Result<std::string> ReadLogFile(dfs::FileSystem& fs, const std::string& folder, const std::string& name);
Result<CommitEntry> ReadCommitFile(dfs::FileSystem& fs, const std::string& folder, const std::string& name);

// `take` gets the lines of a checkpoint, answers the sidecars they name, and gets the lines of those.
using TakeLines = std::function<Result<std::vector<Sidecar>>(std::string&& lines, const std::string& file)>;
Status ReadCheckpoint(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format,
                      const std::vector<std::string>& files, const TakeLines& take);

}  // namespace tusk::sql::tables

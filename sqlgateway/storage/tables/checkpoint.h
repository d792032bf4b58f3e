// Checkpoints: all that a log says up to a version, in one file, and the end of what lies before them.
//
// Source: the Delta transaction log protocol, "Checkpoints" and "Metadata Cleanup". Classic checkpoints of the first kind, which all readers know.
// Thread: any; no state of its own. Durability: a checkpoint appears under its name when it is whole.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/status.h"
#include "sqlgateway/storage/tables/read_plan.h"
#include "sqlgateway/storage/tables/table_log.h"

namespace tusk::sql::tables {

// Every tenth version, or as delta.checkpointInterval says.
bool IsCheckpointDue(const Metadata& metadata, int64_t version);

// Writes it, points _last_checkpoint at it, and removes what the table's settings allow to forget.
Status WriteCheckpoint(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format, int64_t version);

// Names of files that nobody needs: those before the newest checkpoint that leads to all versions of the last `kept_ms`, and what dead writers left. The time
// is that of the newest file.
std::vector<std::string> ExpiredLogFiles(const std::vector<LogFile>& files, int64_t kept_ms);

// Returns a setting such as "interval 7 days" in milliseconds, or `otherwise_ms` if the table lacks it. One that is not
// understood counts as kForeverMillis, so that nothing is deleted earlier than the table's owner meant.
inline constexpr int64_t kForeverMillis = INT64_MAX / 2;
int64_t IntervalSetting(const Metadata& metadata, const std::string& key, int64_t otherwise_ms);

}  // namespace tusk::sql::tables

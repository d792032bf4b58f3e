// The offsets at which a generation of a view begins to read a Kafka topic.
//
// Errors: those of Kafka and of the file system. Thread: any; calls block.
#pragma once

#include <optional>
#include <string>

#include "sqlgateway/views/view_plan.h"
#include "sqlgateway/views/view_position.h"

namespace tusk::sql::views {

// A SQL worker is not linked with Kafka's client. So tusk_sqlviews takes this flag, reads a table's definition, and writes the
// position or, with exit code 1, the error.
inline constexpr const char* kLatestOffsetsFlag = "--latest-offsets";

// "Latest" means the time of CREATE or REFRESH, and not the later one at which the job starts. `generation` is a directory.
Status StoreLatestOffsets(warehouse::NameResolver& names, const ViewPlan& plan, const std::string& generation);
// The result is empty if none were stored.
Result<std::optional<InputPosition>> ReadLatestOffsets(dfs::FileSystem& files, const std::string& generation, size_t input);

}  // namespace tusk::sql::views

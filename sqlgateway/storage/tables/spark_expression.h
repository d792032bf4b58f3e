// The conditions that other Delta writers store in a table are written in Spark's SQL, which differs from the engine's.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// Returns the expression in the engine's dialect. kUnimplemented names a part whose meaning in the engine may be another.
Result<std::string> SparkToEngineSql(std::string_view expression, const std::vector<Field>& columns);

// Returns the expression with another name for a column, or nothing if it does not name the column.
std::optional<std::string> RenameInSparkSql(std::string_view expression, const std::string& column, const std::string& new_name);

// Returns the name, in backquotes if it needs them.
std::string SparkName(std::string_view name);

}  // namespace tusk::sql::tables

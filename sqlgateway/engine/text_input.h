// Reads bytea and interval from text as PostgreSQL does. DuckDB takes the same texts for other values, or refuses them.
// Casts and parameters share these functions, so a text has one meaning however it arrives. Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include <duckdb/common/types/interval.hpp>
#include "common/base/result.h"
#include "sqlgateway/protocol/sql_error.h"

namespace tusk::sql::engine {

Result<std::string> ByteaFromText(std::string_view text);
Result<duckdb::interval_t> IntervalFromText(std::string_view text);

}  // namespace tusk::sql::engine

// What the readers of Parquet, Avro and ORC files need to give a value its declared type. These are functions of the engine:
//
//   tusk_file_date(text)                  RespellFileDate
//   tusk_unreadable(code, message, hint)  ends the query with this error
//
// Thread: any.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

// Plain Parquet files that are scanned like a Delta table have this key in their configuration. Its value is "true" if binary
// values without an annotation are read as text.
inline constexpr const char* kPlainParquetKey = "tusk.binary_as_string";

// Returns a date or timestamp as SQL reads it, in `value` or `buffer`. As in CSV, a text with two meanings is an error.
Result<std::string_view> RespellFileDate(std::string_view value, std::string* buffer);

void AddFileFunctions(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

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
#include "common/text/value_format.h"
#include "sqlgateway/values/types/type.h"

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

// Plain Parquet files that are scanned like a Delta table have this key in their configuration. Its value is "true" if binary
// values without an annotation are read as text.
inline constexpr const char* kPlainParquetKey = "tusk.binary_as_string";

// Whether the type is a date or timestamp, or has one at any level.
bool HoldsDates(const types::Type& type);

// Returns the literal of an array with its dates as SQL reads them, in `value` or `buffer`. The fields of a struct may be text, so
// they are never changed, and one that looks like an ambiguous date is an error whatever `order` is.
Result<std::string_view> RespellNestedDates(std::string_view value, text::DateOrder order, std::string* buffer);

// Does the same for a value of any type that holds dates. As in CSV, a text with two meanings is an error.
Result<std::string_view> RespellFileDate(std::string_view value, std::string* buffer);

void AddFileFunctions(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

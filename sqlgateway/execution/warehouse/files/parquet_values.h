// Decides how the values of plain Parquet files get their declared types. The rules are those of engine::FieldConversion for Avro
// and ORC, written as the engine's SQL: a value is converted as its text would be, so that 19.99 is no integer.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/files/parquet_footers.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::warehouse {

// Whether a value of the type, or a part of one, has this built-in type.
bool ContainsType(const types::Type& type, uint32_t oid);

struct ParquetConversion {
  // Timestamps without a zone are INT96 values, which count from the epoch in UTC.
  bool is_int96 = false;
  // A struct may have fields that the declared type lacks.
  bool may_drop_fields = false;
};

// Returns the expression that converts `value`, or nullopt if no value of the type `from` can be read as `declared`.
std::optional<std::string> ConvertParquetValue(const std::string& value, const types::Type& from, const types::Type& declared,
                                               const ParquetConversion& rules);

// The engine reads the column of all files as the type `common`, which then becomes `declared`. If a file's values would change
// on that way, this returns a description of two files that disagree. `reads_int96_in_utc` says whether the scan can combine INT96
// values with other instants.
std::optional<std::string> FindTypeConflict(const std::vector<ParquetSchema>& schemas, const std::string& name,
                                            const types::Type& common, const types::Type& declared, bool reads_int96_in_utc);

}  // namespace tusk::sql::warehouse

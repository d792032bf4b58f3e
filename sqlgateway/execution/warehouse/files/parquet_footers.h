// Reads what the footers of Parquet files say about their columns and rows.
//
// Errors: those of the engine.
// Thread: that of the engine.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::warehouse {

struct ParquetSchema {
  // One of the files that have this schema.
  std::string url{};
  std::vector<engine::Column> columns{};
  // Hive and Spark store instants as INT96, which the engine reads as timestamps without a zone, in UTC. These are the names of
  // such columns, and of the nested columns that contain such a value.
  std::set<std::string> int96_columns{};
  // Likewise for decimals of more than 38 digits, which the engine reads as doubles.
  std::set<std::string> wide_decimal_columns{};
};

// Returns the distinct schemas of the files.
Result<std::vector<ParquetSchema>> ReadParquetSchemas(engine::Engine& engine, const std::vector<std::string>& urls,
                                                      bool binary_as_string = false);
// Whether a file has INT96 values in the column, in any letter case.
bool HasInt96Column(const std::vector<ParquetSchema>& schemas, const std::string& name);
// Returns the number of rows by URL.
Result<std::map<std::string, uint64_t>> CountParquetRows(engine::Engine& engine, const std::vector<std::string>& urls);

}  // namespace tusk::sql::warehouse

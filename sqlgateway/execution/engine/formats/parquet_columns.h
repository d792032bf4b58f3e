// Matches the columns of a Parquet file with those of its Delta table, whoever wrote the file.
//
// Errors: raised as in errors.h. Thread: any.
#pragma once

#include <duckdb/common/multi_file/base_file_reader.hpp>
#include <duckdb/common/multi_file/multi_file_data.hpp>
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::engine {

using ColumnDefinitions = duckdb::vector<duckdb::MultiFileColumnDefinition>;

// Returns the definition by which DuckDB finds the column and its parts under their physical names.
duckdb::MultiFileColumnDefinition DefinitionOfColumn(const tables::Field& field, const duckdb::LogicalType& type);

struct FileMatch {
  // The table's columns, with the names that they have in this file.
  ColumnDefinitions columns{};
  // Whether a timestamp is stored with a zone and declared without one, or the reverse, as Spark's INT96 is. Both count from
  // the epoch in UTC, so the conversion must not use the session's zone.
  bool converts_timestamps = false;
};
// `columns` begins with the definitions of the table's fields. This also gives the parts of the file's lists and maps their
// standard names, which files in Parquet's legacy forms lack.
FileMatch MatchFileColumns(const tables::Metadata& table, const ColumnDefinitions& columns, duckdb::BaseFileReader& file);

}  // namespace tusk::sql::engine

// Spark 2, and later versions in their legacy mode, count the days before 1582-10-15 in the Julian calendar. The engine's reader of
// Parquet would shift them by up to ten days.
//
// Thread: any.
#pragma once

#include <string>

#include <duckdb/common/multi_file/base_file_reader.hpp>
#include <duckdb/function/function_set.hpp>

namespace tusk::sql::engine {

// Raises an error if this column of the file has such a date or timestamp.
void RefuseJulianDates(duckdb::ClientContext& client, duckdb::BaseFileReader& file, const std::string& column);

// Keeps the planner from answering a query from the bounds of such a column, in one of the engine's own scans of Parquet files.
void HideBoundsOfEarlyDates(duckdb::TableFunctionSet& scan);

}  // namespace tusk::sql::engine

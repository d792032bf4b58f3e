// Adds Tusk's checks to the engine's own scans of Parquet files. All of them find NaN, and refuse dates of Spark's legacy calendar.
//
//   read_parquet, parquet_scan   also refuse a column whose values the engine would round
//   tusk_read_parquet            is for queries whose planner has checked the types of the files itself
//
// Thread: any.
#pragma once

#include <duckdb/main/extension/extension_loader.hpp>

namespace tusk::sql::engine {

void AddParquetChecks(duckdb::ExtensionLoader& loader);

}  // namespace tusk::sql::engine

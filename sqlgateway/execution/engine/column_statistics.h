// What the log tells the planner about the columns of a table: whether they have NULLs, and the bounds of integers and dates.
//
// The planner drops filters and narrows keys by these facts, so a wrong one would give a wrong result. They are therefore used only
// if Tusk has written all files of the table.
//
// Thread: pure function.
#pragma once

#include <vector>

#include <duckdb/storage/statistics/base_statistics.hpp>
#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::engine {

// In the order of the table's fields. An entry is null if nothing is known, and so are all for a table with many files.
using ColumnStatistics = std::vector<duckdb::unique_ptr<duckdb::BaseStatistics>>;
ColumnStatistics StatisticsOfColumns(const tables::Snapshot& snapshot);

}  // namespace tusk::sql::engine

// The files of a table at one version, as DuckDB's readers of many files want them: pruned before any is opened.
//
// Thread: any; a list does not change.
#pragma once

#include <memory>
#include <vector>

#include <duckdb/common/multi_file/multi_file_list.hpp>
#include <duckdb/common/multi_file/multi_file_reader.hpp>
#include <duckdb/function/function_set.hpp>
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::engine {

// `scan` is DuckDB's parquet_scan; the result is the table function tusk_scan(NUMBER), whose tables `find` has.
// `with_statistics` lets the planner use column_statistics.h.
using TableByNumber = std::function<const TableData&(uint64_t number)>;
duckdb::TableFunctionSet MakeTableScan(const duckdb::TableFunctionSet& scan, TableByNumber find, bool with_statistics = false);

}  // namespace tusk::sql::engine

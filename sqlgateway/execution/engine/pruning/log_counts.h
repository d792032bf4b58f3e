// Answers count(*) from a table's log, if the rows that are counted are all the rows of some files.
//
// Thread: that of the query.
#pragma once

#include <optional>

#include <duckdb/planner/binder.hpp>
#include "sqlgateway/execution/engine/pruning/scan_files.h"

namespace tusk::sql::engine {

// Returns the files if the operator gives exactly one row for each of their rows: it is a scan with at most projections and
// conditions on partition columns.
std::optional<ScanFiles> WholeFilesOf(duckdb::ClientContext& context, const duckdb::LogicalOperator& op);

struct LogCount {
  ScanFiles files;
  uint64_t rows = 0;
};
// Returns nothing unless the operator is an aggregate that the log answers.
std::optional<LogCount> CountFromLog(duckdb::ClientContext& context, const duckdb::LogicalOperator& op);

// Replaces all such aggregates of an optimized plan by constants.
void ReplaceLogCounts(duckdb::Binder& binder, duckdb::unique_ptr<duckdb::LogicalOperator>& plan);

}  // namespace tusk::sql::engine

// Narrows the tables of a job to the files that its plan reads, so that joins and tasks are sized from those.
//
// The optimizer has pruned each scan by its own conditions. In addition, the join keys of a small table (a dimension) are read
// here, and prune the larger table that it is joined with.
//
// Errors: DuckDB's exceptions. A dimension whose query fails prunes nothing.
// Thread: the connection's.
#pragma once

#include <map>
#include <string>

#include <duckdb/planner/logical_operator.hpp>
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::jobs {

// Returns the tables that the optimized plan scans, by their numbers. `time_zone` is that of the BatchPlan.
std::map<uint64_t, engine::TableData> PruneTables(duckdb::ClientContext& context, duckdb::LogicalOperator& plan,
                                                  const std::string& time_zone);

}  // namespace tusk::sql::jobs

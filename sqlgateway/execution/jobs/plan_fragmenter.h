// The fragmenter divides an optimized DuckDB plan into fragments. It adds a shuffle at joins of large tables, aggregates,
// DISTINCT, set operations, windows and sorts, unless the table's files are already ordered by the keys (table_keys.h). Each task
// reads small tables whole. If one task must get all rows of an operator, a comment at the start of its SQL names the operator.
//
// The plan must have been made without the optimizers of kDisabledOptimizers. Errors: DuckDB's exceptions; NotImplementedException: it has no SQL, or its
// functions answer differently each time.
// Thread: the connection's.
#pragma once

#include <string>
#include <vector>

#include <duckdb/planner/logical_operator.hpp>
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/execution/jobs/replanner.h"

namespace tusk::sql::jobs {

// Late materialization joins on numbers of files and rows that mean nothing in another task; compressed columns are so by their table's statistics, which
// the other side of an exchange does not have; averages made of sums and counts have other types; the others share or split subplans in ways that have no SQL.
// Type pushdown would let a CSV reader skip the check of a declared type.
// Samples, offsets and filters on ranks must stay operators, because the fragmenter divides them.
inline constexpr char kDisabledOptimizers[] =
    "aggregate_function_rewriter,late_materialization,compressed_materialization,grouping_sets,common_subplan,"
    "distinct_aggregate_rewrite,partitioned_execution,type_pushdown,sampling_pushdown,row_group_pruner,top_n_window_elimination";

struct FragmenterOptions {
  uint32_t partitions = 4;                  // tasks behind each shuffle
  uint64_t small_bytes = 32ull << 20;       // tables up to this size are read whole
  uint64_t broadcast_bytes = 256ull << 20;  // results up to this size, as estimated, go whole to each task that joins them
  uint64_t split_bytes = 256ull << 20;      // of one of the first tasks
  uint64_t large_bytes =
      64ull << 20;  // a side of a join that sends so much, as estimated, is worth a filter, and a look for hot keys
  double max_read_amplification =
      1.5;  // rows a task may read for each that is its own, where tables are shared out by ranges of a key
  std::vector<std::string> names{};  // of the result's columns, for files
  std::string files{};               // as in a Fragment: where the result goes
  PlanFeedback feedback{};
};

BatchPlan FragmentPlan(duckdb::ClientContext& context, duckdb::unique_ptr<duckdb::LogicalOperator> plan,
                       const std::map<uint64_t, engine::TableData>& tables, const FragmenterOptions& options);

}  // namespace tusk::sql::jobs

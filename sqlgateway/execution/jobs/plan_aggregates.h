// Aggregates in two steps: states where the rows are, then values of the states of each group.
//
// Errors: NotImplementedException. Thread: pure functions.
#pragma once

#include <string>

#include <duckdb/planner/logical_plan_sql_exporter.hpp>
#include <duckdb/planner/operator/logical_aggregate.hpp>

namespace tusk::sql::jobs {

// Whether each task can do its part of the aggregates. `key`: what those with DISTINCT count, if there are any; its rows must be together then.
bool SupportsPartialAggregation(const duckdb::LogicalAggregate& aggregate, std::string* key);

// Has the aggregates of the exported query give their states, and answers the list that makes values of them.
std::string FinalAggregation(duckdb::LogicalPlanSQLExportRelation& relation, size_t groups);

}  // namespace tusk::sql::jobs

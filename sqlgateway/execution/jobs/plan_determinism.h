// Decides whether an operator returns the same rows when it runs again, in another attempt of a task or as an inlined WITH query.
//
// Thread: pure functions.
#pragma once

#include <duckdb/planner/logical_operator.hpp>

namespace tusk::sql::jobs {

// Returns whether the operators call a volatile function, such as random().
bool CallsVolatileFunction(duckdb::LogicalOperator& op);
// Returns whether the operators take a sample, so that two tasks could get different rows.
bool DrawsRandomly(const duckdb::LogicalOperator& op);
// Returns whether the operators choose arbitrarily among rows that are equal for them.
bool IsNondeterministic(const duckdb::LogicalOperator& op);

}  // namespace tusk::sql::jobs

// Decides whether an operator returns the same rows when it runs again, in another attempt of a task or as an inlined WITH query.
//
// Thread: pure functions.
#pragma once

#include <duckdb/planner/logical_operator.hpp>

namespace tusk::sql::jobs {

enum class Volatility { kNone, kOnlyRandom, kOther };
// Returns which volatile functions the operator calls, without its inputs.
Volatility VolatilityOf(duckdb::LogicalOperator& op);
// Returns whether the operators take a sample or call random(), so that two tasks could get different rows.
bool DrawsRandomly(duckdb::LogicalOperator& op);
// Returns whether the operators draw randomly, or choose arbitrarily among rows that are equal for them.
bool IsNondeterministic(duckdb::LogicalOperator& op);

}  // namespace tusk::sql::jobs

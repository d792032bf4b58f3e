// A numeric column that is read with its scales (warehouse/properties/numeric_scales.h) is an expression, for which files have no bounds.
//
// Thread: that of the planner.
#pragma once

#include <duckdb/planner/expression.hpp>

namespace tusk::sql::engine {

// Rewrites each comparison of such a column with constants into one of the stored decimal, since scales do not change its outcome.
void CompareStoredDecimals(duckdb::unique_ptr<duckdb::Expression>& condition);

}  // namespace tusk::sql::engine

// Finds the comparisons of a column with constants among the conditions on a scan.
//
// Thread: that of the query.
#pragma once

#include <vector>

#include <duckdb/planner/operator/logical_get.hpp>
#include "sqlgateway/values/protocol/column_condition.h"

namespace tusk::sql::engine {

// Adds those that the condition implies. Their columns are indexes among all columns of the table.
void AddColumnConditions(const duckdb::Expression& condition, const duckdb::LogicalGet& scan,
                         std::vector<ColumnCondition>* found);

}  // namespace tusk::sql::engine

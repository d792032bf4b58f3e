// Finds the ranges of keys that the conditions on a scan leave possible. The conditions stay in the plan, so the ranges may always
// be wider than they are.
//
// Thread: that of the query.
#pragma once

#include <duckdb/planner/operator/logical_get.hpp>
#include "sqlgateway/execution/engine/scans/copy_source.h"

namespace tusk::sql::engine {

// Returns those of `keys` for which the condition may be true. The key columns are indexes among all columns of the table.
KeyRanges NarrowKeys(const KeyRanges& keys, const duckdb::Expression& condition, const duckdb::LogicalGet& scan,
                     const std::vector<size_t>& key_columns);

}  // namespace tusk::sql::engine

// Which files of a table can have rows that a query's conditions let through, as far as the partition tells. Thread: any.
#pragma once

#include <optional>
#include <vector>

#include <duckdb/main/client_context.hpp>
#include <duckdb/planner/expression.hpp>
#include <duckdb/planner/table_binding.hpp>
#include "sqlgateway/execution/engine/file_index.h"

namespace tusk::sql::engine {

// For each file whether it can; nothing: no condition is about the partition alone.
std::optional<std::vector<char>> MatchPartitions(duckdb::ClientContext& context, const tables::Snapshot& snapshot,
                                                 const FileIndex& files, duckdb::TableIndex table_index,
                                                 const duckdb::vector<duckdb::column_t>& column_ids,
                                                 const duckdb::vector<duckdb::unique_ptr<duckdb::Expression>>& filters);

}  // namespace tusk::sql::engine

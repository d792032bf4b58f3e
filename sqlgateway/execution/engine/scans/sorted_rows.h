// Implements row_index.h. Errors: DuckDB's exceptions. Thread: that of the connection.
#pragma once

#include <memory>

#include <duckdb/main/connection.hpp>
#include "sqlgateway/execution/engine/engine_rows.h"
#include "sqlgateway/execution/engine/scans/row_index.h"

namespace tusk::sql::engine {

// `rows` are as Engine::IndexRows demands. The connection outlives the index.
std::unique_ptr<RowIndex> IndexSortedRows(duckdb::Connection& connection, EngineRows& rows);

}  // namespace tusk::sql::engine

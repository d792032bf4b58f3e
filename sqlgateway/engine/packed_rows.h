// Rows of a table's row log as a table function of DuckDB: see Engine::UseRows. Thread: one at a time, which DuckDB sees to.
#pragma once

#include <memory>

#include <duckdb/main/database.hpp>
#include "sqlgateway/engine/engine.h"

namespace tusk::sql::engine {

void AddPackedRows(duckdb::DatabaseInstance& database, std::shared_ptr<const PackedRows> source);

}  // namespace tusk::sql::engine

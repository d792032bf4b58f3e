// Rows of a table's row log as a table function of DuckDB: see Engine::UseRows. Thread: one at a time, which DuckDB sees to.
#pragma once

#include <functional>
#include <memory>

#include <duckdb/main/database.hpp>
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::engine {

using OpenPackedRows = std::function<PackedRows()>;

// tusk_packed_rows() scans `source`. tusk_lent_rows(NUMBER) scans what `find_lent` returns for the number, which may be null.
void AddPackedRows(duckdb::DatabaseInstance& database, std::shared_ptr<const PackedRows> source,
                   std::function<OpenPackedRows(uint64_t number)> find_lent);

}  // namespace tusk::sql::engine

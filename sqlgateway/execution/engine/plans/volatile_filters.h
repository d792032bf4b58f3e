// Keeps a condition such as `random() < 0.1` in the subquery in which it is written. DuckDB's join ordering moves a condition
// without columns above all joins, where it would sample the joined rows instead of the subquery's. It also has a
// WITH query that draws a sample or random numbers computed once, so that all its readers see the same rows.
//
// Thread: the one that opens the database.
#pragma once

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

void AddVolatileFilterFences(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

// Numbers in PostgreSQL's types where DuckDB has others: a quotient or average of exact numbers is exact and not DOUBLE, a sum of integers BIGINT and not
// HUGEINT, a length INTEGER. Every database that runs users' queries needs them, so that a query means the same wherever it runs.
//
// Thread: any, before the first query.
#pragma once

#include <duckdb/main/database.hpp>

namespace tusk::sql::engine {

void AddArithmetic(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

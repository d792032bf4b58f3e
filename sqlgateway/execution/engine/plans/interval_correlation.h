// DuckDB runs a correlated subquery once for all outer rows with equal values. One month and 30 days are equal, but lead to other
// dates. So a subquery that reads an outer interval runs for each row, as it does for an outer list.
//
// Thread: the one that opens the database.
#pragma once

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

void AddIntervalCorrelation(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

// Registers the functions of all families of types. Thread: any, before the first query.
#pragma once

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

void AddTypeFunctions(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

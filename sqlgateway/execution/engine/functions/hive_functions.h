// The functions that queries in Hive's language are translated to (hive/translate.h).
//
// Stored views call them, so a function that has been released keeps its name and its arguments.
// Errors: the functions call Raise.
// Thread: they are added before the first query, and are called from any thread.
#pragma once

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

// The first adds the functions of numbers, strings and times, and the second those of arrays, maps and structs.
void AddHiveFunctions(duckdb::DatabaseInstance& database);
void AddHiveCollectionFunctions(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

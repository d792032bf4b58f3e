// Registers the functions that the SQL of builtins.h calls, and pig_matches(text, pattern), which is Java's String.matches.
//
// Thread: any, before the first query.
#pragma once

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::pig {

void AddPigScalarFunctions(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::pig

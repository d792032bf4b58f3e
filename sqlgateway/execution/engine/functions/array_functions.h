// The engine's functions behind functions/arrays.sig. They take arrays with any number of dimensions, see array_shape.h.
//
// Thread: any, before the first query.
#pragma once

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

class ScalarFunctions;

void AddArrayFunctions(duckdb::DatabaseInstance& database);

// The parts of AddArrayFunctions: the functions that build arrays, that assign to their parts, and that compare their elements.
void AddArrayBuilders(ScalarFunctions& functions);
void AddArrayAssignments(ScalarFunctions& functions);
void AddArraySearches(ScalarFunctions& functions);

}  // namespace tusk::sql::engine

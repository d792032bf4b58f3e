// Names for the columns in plans and profiles, which the engine would print by their positions, such as #0.
//
// Invariant: only aliases change, and only after the engine's own optimizers, so the query runs as it would without them.
// Thread:    any.
#pragma once

#include <string>
#include <string_view>

namespace duckdb {
class DatabaseInstance;
}

namespace tusk::sql::engine {

// Names the columns of the queries that are explained or profiled.
void AddPlanNames(duckdb::DatabaseInstance& database);

// Returns the name under which a plan shows the table in this directory.
std::string TableNameInPlan(std::string_view location);

}  // namespace tusk::sql::engine

// The engine drops the columns of a subquery that nothing reads. One with an effect, such as nextval, must still be computed.
//
// Thread: that of the planner.
#pragma once

#include <duckdb/main/database.hpp>

namespace tusk::sql::engine {

void KeepEffectfulColumns(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

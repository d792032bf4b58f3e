// Narrows the scans of virtual tables to the keys that a query asks for, so that describing one table does not read all tables.
//
// Keys come from filters, and from equi-joins with scans that are already narrow (sideways information passing). Those scans are
// read while the query is planned. Filters and joins stay in the plan, so a scan may always return more rows.
//
// Thread: that of the query.
#pragma once

#include <duckdb/main/database.hpp>

namespace tusk::sql::engine {

void AddKeyPushdown(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

// CREATE statements by the hundred, as pg_catalog needs them in each new process. Thread: one.
#pragma once

#include <string>

#include <duckdb/main/connection.hpp>

namespace tusk::sql::engine {

// Runs them in one transaction. Views and macros are only noted: DuckDB finds out what their text means when a query uses them. Throws DuckDB's errors.
void Define(duckdb::Connection& connection, const std::string& sql);

}  // namespace tusk::sql::engine

// Makes `bytes || 'literal'` a bytea, as in PostgreSQL. DuckDB would join the text form of the bytes with the literal, and storing
// that text in a bytea column would store other bytes. Thread: any, before the first query.
#pragma once

#include <duckdb.hpp>

namespace tusk::sql::engine {

void AddByteaConcat(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

// Registers aggregates, and replaces DuckDB's sum and avg: a sum of integers is a BIGINT, as in PostgreSQL, and a sum of
// floating-point numbers does not depend on the order of the rows.
//
// Thread: any, before the first query.
#pragma once

#include <string>

#include <duckdb/function/aggregate_function.hpp>
#include <duckdb/main/database.hpp>

namespace tusk::sql::engine {

// Gives the function the qualified name under which the plan of a stage calls it.
void NameAggregate(const std::string& name, duckdb::AggregateFunction* function);
// If the name exists, this adds an overload, or replaces the one that has the same arguments.
void AddAggregate(duckdb::DatabaseInstance& database, const std::string& name, duckdb::AggregateFunction function);

void AddAggregates(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

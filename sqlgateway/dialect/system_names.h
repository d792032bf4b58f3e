// Which of PostgreSQL's own tables and functions Tusk has, and the SQL that makes them.
//
// pg_catalog.sql and functions.sql are the one list: a name is known here because one of them creates it.
// Thread: any.
#pragma once

#include <string>
#include <string_view>

namespace tusk::sql::dialect {

// What each DuckDB of a worker runs at its start, in this order.
std::string_view CatalogSql();
std::string_view FunctionsSql();

// pgc.pg_class for pg_class and pg_catalog.pg_class, information_schema_tusk.tables for information_schema.tables; empty: not PostgreSQL's, or not here.
std::string SystemRelation(std::string_view schema, std::string_view name);
std::string SystemFunction(std::string_view schema, std::string_view name);
// One of those that give one value: FROM needs a SELECT around it.
bool IsScalarSystemFunction(std::string_view schema, std::string_view name);

}  // namespace tusk::sql::dialect

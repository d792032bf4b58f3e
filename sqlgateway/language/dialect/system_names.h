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
// Returns the type text of a column of a system relation, or "" if the engine's type says it, UINTEGER being oid. `relation` is
// what SystemRelation has returned. The engine type of int2vector is SMALLINT[], that of oidvector UINTEGER[], that of xid and the
// object identifier types UINTEGER, and that of aclitem and pg_node_tree VARCHAR.
std::string_view SystemColumnType(std::string_view relation, std::string_view column);
// Whether `*` leaves out this column of a system relation.
bool IsHiddenSystemColumn(std::string_view relation, std::string_view column);
// One of those that give one value: FROM needs a SELECT around it.
bool IsScalarSystemFunction(std::string_view schema, std::string_view name);

}  // namespace tusk::sql::dialect

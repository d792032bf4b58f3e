// \d and its family: questions to pg_catalog, made of what every server has that PostgreSQL's drivers and tools work with.
//
// Thread: pure functions, but for Describe.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/tools/shell/command_words.h"
#include "sqlgateway/tools/shell/connection.h"

namespace tusk::sql::shell {

struct Listing {
  std::string title, sql;
};
// Of \dt \dv \di \ds \dn \du \df \l, and of \d without a name, with + or without. Nothing: `command` is none of them.
std::optional<Listing> ListingOf(const std::string& command, const std::string& pattern);

// Shows the rows that `sql` gives.
using ShowTable = std::function<Status(const Listing& listing, const std::vector<std::string>& footers)>;

// \d NAME: each relation that the name fits, with its columns, keys and checks. kNotFound.
Status DescribeRelations(PGconn* connection, const std::string& name, bool more, const ShowTable& show);

// For Tab: relations of a schema (empty: of the search path) as "name"; all schemas; columns of tables.
std::string RelationNamesSql(const std::string& schema);
std::string SchemaNamesSql();
std::string ColumnNamesSql(const std::vector<std::string>& tables);

}  // namespace tusk::sql::shell

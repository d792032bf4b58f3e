// Statements with a query that only DuckDB understands: CREATE TABLE t AS SELECT * EXCLUDE (a) FROM u.
//
// PostgreSQL's parser takes what is around the query; the query stays as it is.
// Thread: any.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "sqlgateway/language/dialect/statement.h"

namespace tusk::sql::dialect {

struct EmbeddedQuery {
  size_t begin = 0, end = 0;  // bytes
};
// Where the query of a CREATE TABLE AS, CREATE VIEW, INSERT, COPY (...), EXPLAIN or DECLARE begins and ends; nothing for other statements.
std::optional<EmbeddedQuery> FindEmbeddedQuery(std::string_view text);
// Puts it into a statement that was parsed with another one in its place.
void ReplaceQuery(const std::string& query, Statement* statement);

int HighestParameter(std::string_view text);

}  // namespace tusk::sql::dialect

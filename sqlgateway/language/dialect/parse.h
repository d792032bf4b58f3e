// From PostgreSQL's language to statements (statement.h), without any catalog.
//
// The parser is PostgreSQL's own (libpg_query). What it refuses and DuckDB's understands (PIVOT, SELECT * EXCLUDE ...) comes back as a
// Query with the text as it is: `accepts` is asked for that. Bounded: texts of any size and nesting are refused, never a crash (54001).
// Thread: any.
#pragma once

#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include <optional>
#include "common/base/result.h"
#include "sqlgateway/language/dialect/statement.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::dialect {

// Whether DuckDB's parser takes the text, as one statement that returns rows and changes nothing.
using Accepts = std::function<bool(const std::string& text)>;

Result<std::vector<Statement>> Parse(std::string_view text, const Accepts& accepts);
// Returns a statement that has an extension (query_extensions.h) with its query left to DuckDB, if that takes it.
std::optional<Statement> WithEngineQuery(const Statement& statement, const Accepts& accepts);

}  // namespace tusk::sql::dialect

// What a session needs for Hive's language. docs/sql/hive.md describes the language.
//
// Errors, thread: as in work.h.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/language/dialect/parse.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

bool IsHiveSession(const SessionState& state);

Result<std::vector<dialect::Statement>> ParseHiveScript(const std::string& text);
// Is dialect::Parse, but also accepts INSERT OVERWRITE with a query in PostgreSQL's dialect.
Result<std::vector<dialect::Statement>> ParseWithOverwrite(const std::string& text, const dialect::Accepts& accepts);

// Adds a hint if the error is that of a Hive statement in a plain session. `text` may have several statements.
Status WithHiveHint(const std::string& text, const Status& failed);

Result<Outcome> RunHive(Work& work, const dialect::Hive& statement);
// Returns the columns of the statement's result without running it, for the extended protocol. `parameter_types` may be null.
Result<std::vector<engine::Column>> DescribeHive(Work& work, const dialect::Hive& statement,
                                                 std::vector<engine::Parameter> parameters,
                                                 std::vector<types::Type>* parameter_types);

}  // namespace tusk::sql::worker

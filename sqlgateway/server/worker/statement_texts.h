// The forms in which a statement is kept with its job and with its commit. Each shows only what its readers may see.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/language/dialect/statement.h"

namespace tusk::sql::worker {

enum class Language { kPostgres, kHive };

// For the job's owner and administrators: the text as it was sent, without passwords. A long one is cut.
std::string StatementForJob(std::string_view text);

// For all who can read a table's log. It has ? for each constant, no comments, and only the first row of VALUES.
std::string StatementForLog(std::string_view text, Language language);

// Returns the statement's kind and the table that it writes, as in "INSERT daily".
std::string CommandOf(const dialect::Statement& statement);

// For everybody, as in "SQL: INSERT daily from orders, rates #3fa2c1". Statements with the same `logged` text get the same number.
std::string QueryJobName(const std::string& command, const std::vector<std::string>& tables, std::string_view logged);

}  // namespace tusk::sql::worker

// Parses HiveQL. A text of any size and nesting is parsed or refused, in time and memory that are linear in its size.
//
// Errors: 42601 with a position, 0A000 for what Hive has and Tusk lacks, and 54001 for a statement that is nested too deeply.
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/language/hive/statement.h"

namespace tusk::sql::hive {

// Parses one statement, without its semicolon.
Result<Statement> Parse(std::string_view text);

// Parses a type, such as array<int>.
Result<Type> ParseTypeName(std::string_view text);

// Whether a statement that PostgreSQL's parser has refused is one of Hive, even if Tusk does not support it.
bool IsHiveStatement(std::string_view text);

}  // namespace tusk::sql::hive

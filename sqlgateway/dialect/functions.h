// PostgreSQL's functions in DuckDB's dialect, as far as their names and arguments tell. What needs more than other words is a macro in functions.sql.
//
// Thread: any.
#pragma once

#include <cstddef>
#include <string_view>

namespace tusk::sql::dialect {

struct FunctionRewrite {
  std::string_view name;
  int arguments;  // kAnyCount: any
  // $1 ... are the arguments, $* all of them, $^ DISTINCT, $< the ORDER BY among them, $! what follows the parentheses (FILTER, OVER).
  std::string_view pattern;
  // Where PostgreSQL gives rows, the pattern gives a list, and this is the column's name in FROM; "*": the alias.
  std::string_view column{};
};
inline constexpr int kAnyCount = -1;

// Nothing: a call by its name.
const FunctionRewrite* FindFunctionRewrite(std::string_view name, size_t arguments);
// Whether DuckDB has it in FROM; others stand there in a SELECT.
bool IsTableFunction(std::string_view name);
// Where only the name differs; the name itself otherwise.
std::string_view DuckFunctionName(std::string_view name);

}  // namespace tusk::sql::dialect

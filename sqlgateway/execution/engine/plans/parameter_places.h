// Where $1, $2 ... stand in a query's text. Thread: pure functions.
#pragma once

#include <cstddef>
#include <string>

namespace tusk::sql::engine {

// The first place of $`number` from `at` on, outside of quotes; npos: none.
size_t FindParameter(const std::string& sql, size_t number, size_t at = 0);
void ReplaceParameter(size_t number, const std::string& by, std::string* sql);

}  // namespace tusk::sql::engine

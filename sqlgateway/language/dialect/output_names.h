// The names that a query gives its columns, as far as its text alone says them.
//
// Thread: any.
#pragma once

#include <optional>
#include <string>
#include <vector>

namespace tusk::sql::dialect {

// Returns nothing if the select list has a star, or if the text is no SELECT of PostgreSQL's.
std::optional<std::vector<std::string>> OutputNamesOf(const std::string& query);

}  // namespace tusk::sql::dialect

// PostgreSQL's search_path: the schemas in which a name without a schema is looked up.
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace tusk::sql::warehouse {

inline constexpr std::string_view kDefaultSearchPath = "\"$user\", public";

// Returns the schemas that the setting lists, with `user` in place of "$user".
std::vector<std::string> ParseSearchPath(std::string_view text, const std::string& user);

}  // namespace tusk::sql::warehouse

// Hive's get_json_object and json_tuple. Both return nothing for invalid JSON, for a missing value, and for JSON's null.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tusk::sql::hive {

// A path is $ followed by .key, [index] and [*]. A key that is applied to an array is applied to each of its objects.
std::optional<std::string> JsonAtPath(std::string_view json, std::string_view path);
std::optional<std::string> JsonMember(std::string_view json, std::string_view key);

}  // namespace tusk::sql::hive

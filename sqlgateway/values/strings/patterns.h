// The patterns of LIKE and SIMILAR TO (PostgreSQL's manual, sections 9.7.1 and 9.7.2).
//
// Errors: PostgreSQL's, with their SQLSTATE.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/strings/text_functions.h"

namespace tusk::sql::strings {

// The escape character is the backslash. The time is at most proportional to the product of the two lengths.
Result<bool> Like(std::string_view text, std::string_view pattern, Unit unit);
// Rewrites a pattern that has another escape character, or none, for Like.
Result<std::string> LikeEscape(std::string_view pattern, std::string_view escape, Unit unit);
// Rewrites a SIMILAR TO pattern as a regular expression. The part between two escaped double quotes becomes its only group.
Result<std::string> SimilarToRegex(std::string_view pattern, std::string_view escape);

}  // namespace tusk::sql::strings

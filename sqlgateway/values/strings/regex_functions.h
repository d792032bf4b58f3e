// PostgreSQL's functions on regular expressions (its manual, section 9.7.3).
//
// Positions count characters from 1. A result of type string_view points into the text that was searched.
// Errors: PostgreSQL's, with their SQLSTATE.
// Thread: any. Each thread keeps the patterns that it has used last in compiled form.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::strings {

struct RegexSearch {
  std::string_view text{}, pattern{}, flags{};
  int32_t start = 1;
};

// These are the groups of a match, or the whole match if the pattern has no groups.
using MatchedGroups = std::vector<std::optional<std::string_view>>;

Result<bool> RegexpLike(const RegexSearch& search);
Result<int32_t> RegexpCount(const RegexSearch& search);
Result<int32_t> RegexpInstr(const RegexSearch& search, int32_t occurrence, int32_t end_option, int32_t group);
Result<std::optional<std::string_view>> RegexpSubstr(const RegexSearch& search, int32_t occurrence, int32_t group);
// Implements substring(text FROM pattern), which returns the first group if there is one.
Result<std::optional<std::string_view>> RegexpSubstring(const RegexSearch& search);
Result<std::optional<MatchedGroups>> RegexpMatch(const RegexSearch& search);
// Returns the first match, or all matches with the flag g.
Result<std::vector<MatchedGroups>> RegexpMatches(const RegexSearch& search);
// Occurrence 0 replaces all matches. Without an occurrence, the flag g decides between the first and all.
Result<std::string> RegexpReplace(const RegexSearch& search, std::string_view replacement, std::optional<int32_t> occurrence);
Result<std::vector<std::string_view>> RegexpSplit(const RegexSearch& search);

}  // namespace tusk::sql::strings

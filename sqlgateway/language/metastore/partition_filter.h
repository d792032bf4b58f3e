// The filters and patterns of the metastore's listings, such as (day >= "2026-05-01" and hour in (9, 10)).
//
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::metastore {

struct Filter {
  // "and" or "or" with parts, or else "like" or one of = <> < <= > >=. An empty filter is an "and" of nothing.
  std::string operation = "and";
  std::vector<Filter> parts{};
  std::string key{}, value{};
  bool is_quoted = false;
};

// Errors: 42601.
Result<Filter> ParseFilter(std::string_view text);

// In the pattern, .* stands for any text and a dot for any character.
bool MatchesLike(std::string_view text, std::string_view pattern);
// The same, but a star alone stands for any text too, | separates alternatives, and the empty pattern matches all names.
bool MatchesNamePattern(std::string_view name, std::string_view pattern);

}  // namespace tusk::sql::metastore

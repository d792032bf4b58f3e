// Translates regular expressions for RE2, the engine's faster library, in the cases in which it must give PostgreSQL's result.
//
// Each function returns nothing if the pattern is invalid or RE2 could give another result. The caller then uses Regex.
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tusk::sql::strings {

// Returns a pattern that RE2 finds in the same texts, though perhaps at other places.
std::optional<std::string> TranslateRegexTest(std::string_view pattern, std::string_view flags);

struct Re2Replacement {
  std::string pattern{}, replacement{};
  bool is_global = false;
};

// Returns the arguments with which RE2 replaces the same matches by the same text.
std::optional<Re2Replacement> TranslateRegexReplacement(std::string_view pattern, std::string_view replacement,
                                                        std::string_view flags);

}  // namespace tusk::sql::strings

// Regular expressions in Java's syntax, which PCRE2 matches, and Hive's functions that use them.
//
// Errors: 2201B for an invalid pattern, and for a search that backtracks too much; 0A000 for an unsupported pattern.
// Thread: one for each Regex.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "common/java/regex.h"

namespace tusk::sql::hive {

class Regex {
 public:
  // Keeps the latest patterns of this thread, so that a query compiles each of its patterns once.
  static Result<std::shared_ptr<Regex>> Of(std::string_view pattern, java::RegexUse use = java::RegexUse::kFind,
                                           bool dot_matches_all = false);
  ~Regex();

  Result<bool> Finds(std::string_view text);
  // Returns an empty text if nothing matches, and nothing if the group takes no part in the match.
  Result<std::optional<std::string_view>> Extract(std::string_view text, int64_t group);
  // In the replacement, $1 stands for a group, and a backslash escapes the next character.
  Result<std::string> Replace(std::string_view text, std::string_view replacement);
  // Returns at most `limit` parts. Empty parts at the end are kept.
  Result<std::vector<std::string_view>> Split(std::string_view text, size_t limit = SIZE_MAX);

  // Calls `visit` with the bounds of each match, for as long as that returns true.
  Status ForEachMatch(std::string_view text, const std::function<Result<bool>(size_t begin, size_t end)>& visit);
  // Returns a group of the latest match in `text`, or nothing if the group takes no part in it.
  Result<std::optional<std::string_view>> Group(std::string_view text, int64_t number) const;
  int64_t group_count() const;

 private:
  struct Compiled;
  explicit Regex(std::unique_ptr<Compiled> compiled);

  Status AppendReplacement(std::string_view text, std::string_view replacement, std::string* out) const;

  const std::unique_ptr<Compiled> compiled_;
};

}  // namespace tusk::sql::hive

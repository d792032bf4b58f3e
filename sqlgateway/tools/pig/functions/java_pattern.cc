#include "sqlgateway/tools/pig/functions/java_pattern.h"

#include <algorithm>
#include <map>
#include <string>

namespace tusk::sql::pig::java {
namespace {

constexpr size_t kMaxKeptChoices = 64;

// Follows the choice in Pig's RegexInit.
bool IsSimplePattern(std::string_view pattern) {
  constexpr std::string_view kOnlyInJava[] = {"&&", "??", "*?", "+?", "}?", "?+", "*+", "++", "}+", "^", "$", "(?"};
  constexpr std::string_view kEscapesOnlyInJava = "0123456789aexucQwWdDsSpPbBAGzZ";
  bool in_class = false;
  for (size_t at = 0; at < pattern.size(); ++at) {
    const std::string_view rest = pattern.substr(at);
    if (std::ranges::any_of(kOnlyInJava, [&](std::string_view mark) { return rest.starts_with(mark); })) return false;
    if (rest[0] == '\\' && (++at == pattern.size() || kEscapesOnlyInJava.find(rest[1]) != rest.npos)) return false;
    if (rest[0] == '[' && in_class) return false;
    if (rest[0] == '[' || rest[0] == ']') in_class = rest[0] == '[';
  }
  return true;
}

}  // namespace

Result<std::shared_ptr<hive::Regex>> CompilePattern(std::string_view pattern, PatternUse use) {
  if (use == PatternUse::kSearch) return hive::Regex::Of(pattern);
  if (use == PatternUse::kWholeText) return hive::Regex::Of(pattern, tusk::java::RegexUse::kWholeText);
  // This runs for every row, so the choice for a constant is kept.
  thread_local std::map<std::string, bool, std::less<>> is_simple;
  if (is_simple.size() > kMaxKeptChoices) is_simple.clear();
  auto choice = is_simple.find(pattern);
  if (choice == is_simple.end()) choice = is_simple.emplace(pattern, IsSimplePattern(pattern)).first;
  return hive::Regex::Of(pattern, tusk::java::RegexUse::kWholeText, /*dot_matches_all=*/choice->second);
}

}  // namespace tusk::sql::pig::java

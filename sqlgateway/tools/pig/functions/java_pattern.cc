#include "sqlgateway/tools/pig/functions/java_pattern.h"

#include <algorithm>
#include <array>
#include <map>
#include <string>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::pig::java {
namespace {

constexpr size_t kMaxCompiledPatterns = 64;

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

// Returns the length of the character, the escape or the quotation at the beginning of `rest`.
size_t PatternAtomLength(std::string_view rest) {
  if (rest[0] != '\\') return std::max<size_t>(strings::PrefixBytes(rest, 1), 1);
  const auto through = [&](std::string_view end) { return std::min(rest.find(end, 2), rest.size() - end.size()) + end.size(); };
  if (rest.starts_with("\\Q")) return through("\\E");
  if (rest.starts_with("\\x{")) return through("}");
  return strings::PrefixBytes(rest, rest.starts_with("\\u") ? 6 : rest.starts_with("\\x") ? 4 : 2);
}

size_t PatternClassLength(std::string_view rest) {
  size_t at = 0;
  int depth = 0;
  do {
    if (rest[at] == '[') {
      ++depth;
      at += rest.substr(at).starts_with("[^") ? size_t{2} : size_t{1};
      if (rest.substr(at).starts_with(']')) ++at;
    } else {
      if (rest[at] == ']') --depth;
      at += PatternAtomLength(rest.substr(at));
    }
  } while (depth > 0 && at < rest.size());
  return at;
}

// Letters and digits of all scripts make words, with the accents that follow them.
std::string WordBoundary(bool is_wanted) {
  const std::string word = R"([\p{L}\p{Nd}_])", continued = R"([\p{L}\p{Nd}_\p{Mn}])";
  const std::string behind = word + "|" + word + "\\p{Mn}|" + word + "\\p{Mn}\\p{Mn})";
  return "(?:(?<=" + behind + (is_wanted ? "(?!" : "(?=") + continued + ")|(?<!" + behind + (is_wanted ? "(?=" : "(?!") + word +
         "))";
}

// Rewrites an atom or a class that is under the flag i, so that it ignores the case of ASCII letters only.
std::string IgnoringAsciiCase(std::string_view item) {
  std::string written(item);
  const auto is_wide = [](char c) { return static_cast<unsigned char>(c) >= 0x80; };
  if (item.starts_with("\\Q")) {
    std::string quoted;
    for (size_t at = 0; at < item.size();) {
      const size_t begin = at;
      const bool keeps_case = strings::ReadCharacter(item, &at) >= 0x80;
      quoted.append(keeps_case ? "\\E(?-i:" : "").append(item.substr(begin, at - begin)).append(keeps_case ? ")\\Q" : "");
    }
    return quoted;
  }
  if (is_wide(item[0])) return "(?-i:" + written + ")";
  if (std::ranges::none_of(item, is_wide) && item.find("\\u") == item.npos && item.find("\\x") == item.npos) return written;
  return R"((?:(?=[\x00-\x7f]))" + written + R"(|(?![\x00-\x7f])(?-i:)" + written + "))";
}

struct CaseFlags {
  bool ignores_case = false;  // i
  bool is_unicode = false;    // u
};

// Applies letters such as "iu-s" to `flags`, and returns those that PCRE2 is to see.
Result<std::string> ApplyPatternFlags(std::string_view letters, CaseFlags* flags) {
  std::string kept;
  bool is_on = true;
  for (const char letter : letters) {
    if (letter == 'd' || letter == 'U')
      return Refuse(sqlstate::kNotSupported, std::string("the flag ") + letter + " of regular expressions is not supported");
    if (letter == '-') is_on = false;
    if (letter == 'i') flags->ignores_case = is_on;
    if (letter == 'u') {
      flags->is_unicode = is_on;
    } else {
      kept += letter;
    }
  }
  return kept;
}

struct RewrittenPattern {
  std::string exact{};
  std::string readable{};  // only without the flag u, for error messages
};

Result<RewrittenPattern> RewritePattern(std::string_view pattern) {
  RewrittenPattern out;
  std::vector<CaseFlags> groups(1);
  for (size_t at = 0; at < pattern.size();) {
    const std::string_view rest = pattern.substr(at);
    size_t length = rest[0] == '[' ? PatternClassLength(rest) : PatternAtomLength(rest);
    std::string item(rest.substr(0, length));
    const size_t flags_end = rest.starts_with("(?") ? rest.find_first_not_of("idmsuxU-", 2) : rest.npos;
    if (flags_end != rest.npos && (rest[flags_end] == ')' || rest[flags_end] == ':')) {
      if (rest[flags_end] == ':') groups.push_back(groups.back());
      TUSK_ASSIGN(const std::string letters, ApplyPatternFlags(rest.substr(2, flags_end - 2), &groups.back()));
      item = "(?" + letters + rest[flags_end];
      length = flags_end + 1;
    } else if (item == "(") {
      groups.push_back(groups.back());
    } else if (item == ")" && groups.size() > 1) {
      groups.pop_back();
    }
    out.readable += item;
    if (item == "\\b" || item == "\\B") {
      out.exact += WordBoundary(item == "\\b");
    } else {
      out.exact += groups.back().ignores_case && !groups.back().is_unicode ? IgnoringAsciiCase(item) : item;
    }
    at += length;
  }
  return out;
}

}  // namespace

Result<std::shared_ptr<hive::Regex>> CompilePattern(std::string_view pattern, PatternUse use) {
  thread_local std::array<std::map<std::string, std::shared_ptr<hive::Regex>, std::less<>>, 3> by_use;
  auto& kept = by_use[static_cast<size_t>(use)];
  if (const auto found = kept.find(pattern); found != kept.end()) return found->second;
  TUSK_ASSIGN(RewrittenPattern rewritten, RewritePattern(pattern));
  TUSK_ASSIGN(std::shared_ptr<hive::Regex> regex, hive::Regex::Of(rewritten.readable));
  if (use != PatternUse::kSearch) {
    const bool dot_matches_all = use == PatternUse::kConstantOfMatches && IsSimplePattern(pattern);
    rewritten.exact = (dot_matches_all ? "\\A(?s:" : "\\A(?:") + rewritten.exact + "\\E)\\z";
  }
  TUSK_ASSIGN(regex, hive::Regex::Of(rewritten.exact));
  if (kept.size() == kMaxCompiledPatterns) kept.clear();
  return kept[std::string(pattern)] = regex;
}

}  // namespace tusk::sql::pig::java

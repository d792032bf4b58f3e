// Regular expressions, LIKE and SIMILAR TO patterns, and the formats of format(). The input is a pattern, a newline and a text.
// A match and its groups lie inside the text, and LIKE agrees with the regular expression that SIMILAR TO makes of the same pattern.
#include <glog/logging.h>

#include "common/base/utf8.h"
#include "common/text/sql_quoting.h"
#include "sqlgateway/values/strings/patterns.h"
#include "sqlgateway/values/strings/quoting.h"
#include "sqlgateway/values/strings/regex.h"
#include "sqlgateway/values/strings/regex_functions.h"
#include "sqlgateway/values/strings/regex_translation.h"
#include "tests/fuzz/seeds.h"

namespace tusk::fuzz {

std::vector<std::string> Seeds() {
  return {"^(a|ab)(c|bcd)?(d*)$\nabcd",
          "(?ix) (\\w+?) \\s{1,3} \\1 # twice\nthe The",
          "(?<=[[:alpha:]-])(?:x*|[^\\d\\u00e9]){0,3}(?!\\y)\na-xx é",
          "a%b_\\%%\naxxbé%",
          "%2$-*1$I %L %%\n7",
          "\"a\"\"b\".c\n\\+01F418\\d83d\\udc18"};
}

}  // namespace tusk::fuzz

extern "C" int LLVMFuzzerTestOneInput(const uint8_t* data, size_t size) {
  namespace strings = tusk::sql::strings;
  const std::string_view input = tusk::fuzz::View(data, size);
  const std::string_view pattern = input.substr(0, input.find('\n'));
  // A short text keeps back references from taking seconds.
  const std::string_view text = tusk::fuzz::Part(input, pattern.size() + 1, 12);
  if (pattern.size() > 200 || !tusk::IsUtf8(pattern) || !tusk::IsUtf8(text)) return 0;

  if (const auto regex = strings::Regex::Compile(pattern, {}); regex.ok()) {
    const auto is_found = (*regex)->Find(text, 0, true);
    for (size_t number = 0; is_found.ok() && *is_found && number <= (*regex)->group_count(); ++number) {
      const strings::Span match = *(*regex)->group(0), group = (*regex)->group(number).value_or(match);
      CHECK(match.begin <= group.begin && group.begin <= group.end && group.end <= match.end && match.end <= text.size())
          << input;
    }
    const auto unchanged = strings::RegexpReplace({text, pattern, "g"}, "\\&", std::nullopt);
    CHECK(!unchanged.ok() || *unchanged == text) << input;
    CHECK(!strings::TranslateRegexReplacement(pattern, "", "") || strings::TranslateRegexTest(pattern, "")) << input;
  }

  const auto similar = strings::SimilarToRegex(pattern, "#");
  if (pattern.find_first_of("\\#|*+?{}()[]") == pattern.npos) {
    CHECK_EQ(*strings::Like(text, pattern, strings::Unit::kCharacters), *strings::RegexpLike({text, *similar})) << input;
  }

  if (const auto parts = strings::ParseIdentifier(pattern, true); parts.ok()) {
    for (const std::string& part : *parts)
      CHECK(*strings::ParseIdentifier(tusk::text::QuoteSqlNameIfNeeded(part), true) == std::vector{part}) << input;
  }
  if (const auto unescaped = strings::Unistr(pattern); unescaped.ok()) CHECK(tusk::IsUtf8(*unescaped)) << input;
  // A width of many digits would only allocate memory.
  if (std::ranges::count_if(pattern, [](char c) { return c >= '0' && c <= '9'; }) <= 5) {
    const std::optional<std::string_view> arguments[] = {"7", "é", std::nullopt};
    if (const auto formatted = strings::Format(pattern, arguments); formatted.ok()) CHECK(tusk::IsUtf8(*formatted)) << input;
  }
  return 0;
}

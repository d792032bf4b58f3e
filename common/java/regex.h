// Translates a regular expression of Java 17 for PCRE2 or RE2, both in UTF-8 mode. Groups keep their numbers.
//
// SQL uses PCRE2, which has nearly all that Java has. Daemons use RE2, whose searches take linear time. What an engine would match
// differently is refused, except that the engine's own Unicode tables decide on properties, and on case under (?iu) and in
// backreferences.
//
// Errors: kInvalidArgument for an invalid pattern, kUnimplemented for a refused one. The message gives only the reason.
// The engine can still reject a translation, for example for its size.
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::java {

enum class RegexEngine { kPcre2, kRe2 };

enum class RegexUse {
  kFind,       // Matcher.find, with the bounds of the match and its groups
  kContains,   // only whether Matcher.find succeeds
  kWholeText,  // Matcher.matches; with RE2, only whether it succeeds
};

struct RegexOptions {
  RegexEngine engine = RegexEngine::kPcre2;
  RegexUse use = RegexUse::kFind;
  bool dot_matches_all = false;
  // RE2 finds the ends of words and lines as Java does in most texts, but not in all. If the text is known, less is refused.
  std::optional<std::string_view> only_text{};
  // With RE2 and kContains, texts that end with CR LF need a translation of their own, because $ must not match between the two.
  bool text_ends_with_crlf = false;
};

Result<std::string> TranslateRegex(std::string_view pattern, const RegexOptions& options);

// A part of a replacement is either a group or a literal text.
struct ReplacementPart {
  std::optional<size_t> group{};
  std::string_view literal{};
};

// Removes the first part of a replacement of Matcher.replaceAll, in which $1 is a group and a backslash escapes a character.
Result<ReplacementPart> TakeReplacementPart(std::string_view* replacement, size_t group_count);

}  // namespace tusk::java

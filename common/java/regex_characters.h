// Translates the parts of a regular expression that match one character: literals, escapes and classes. Only regex.cc uses this.
//
// Errors: those of regex.h.
// Thread: pure functions.
#pragma once

#include <string>

#include "common/base/result.h"
#include "common/java/regex.h"
#include "common/text/scanner.h"

namespace tusk::java {

struct RegexFlags {
  bool ignores_case = false;     // i
  bool folds_unicode = false;    // u
  bool is_multiline = false;     // m
  bool dot_matches_all = false;  // s
  bool has_comments = false;     // x
};

// Skips white space and comments under the flag x.
void SkipRegexComments(const RegexFlags& flags, text::Scanner* scanner);

// The scanner holds valid UTF-8 without \Q. The result is one atom, which needs no flag of the engine.
Result<std::string> TakeCharacterSet(RegexEngine engine, const RegexFlags& flags, text::Scanner* scanner);

// Returns an escape that Java and both engines read as this character.
std::string RegexEscape(char32_t character);

}  // namespace tusk::java

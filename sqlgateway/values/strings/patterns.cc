#include "sqlgateway/values/strings/patterns.h"

#include <array>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/strings/utf8.h"

namespace tusk::sql::strings {
namespace {

// Returns the character or the byte at an offset.
std::string_view PatternUnitAt(std::string_view text, size_t at, Unit unit) {
  size_t end = at + 1;
  while (unit == Unit::kCharacters && end < text.size() && IsContinuationByte(text[end])) ++end;
  return text.substr(at, end - at);
}

Status CheckEscapeString(std::string_view escape, Unit unit) {
  if (escape.empty() || PatternUnitAt(escape, 0, unit) == escape) return OkStatus();
  return Refuse("22025", "invalid escape string", "Escape string must be empty or one character.");
}

}  // namespace

Result<bool> Like(std::string_view text, std::string_view pattern, Unit unit) {
  size_t at = 0, next = 0;
  // After a mismatch, the last % takes one more character. No earlier % needs to be tried again.
  size_t retry_at = 0, retry_next = pattern.npos;
  while (at < text.size()) {
    if (next < pattern.size()) {
      if (pattern[next] == '%') {
        retry_next = ++next;
        retry_at = at;
        if (next == pattern.size()) return true;
        continue;
      }
      if (pattern[next] == '_') {
        ++next;
        at += PatternUnitAt(text, at, unit).size();
        continue;
      }
      if (pattern[next] == '\\' && ++next == pattern.size())
        return Refuse("22025", "LIKE pattern must not end with escape character");
      if (pattern[next++] == text[at++]) continue;
    }
    if (retry_next == pattern.npos) return false;
    retry_at += PatternUnitAt(text, retry_at, unit).size();
    at = retry_at;
    next = retry_next;
  }
  return pattern.find_first_not_of('%', next) == pattern.npos;
}

Result<std::string> LikeEscape(std::string_view pattern, std::string_view escape, Unit unit) {
  TUSK_TRY(CheckEscapeString(escape, unit));
  std::string rewritten;
  bool is_escaped = false;
  for (size_t at = 0; at < pattern.size();) {
    const std::string_view character = PatternUnitAt(pattern, at, unit);
    at += character.size();
    const bool is_escape = !is_escaped && character == escape;
    rewritten.append(is_escape ? "\\" : !is_escaped && character == "\\" ? "\\\\" : character);
    is_escaped = is_escape;
  }
  return rewritten;
}

Result<std::string> SimilarToRegex(std::string_view pattern, std::string_view escape) {
  TUSK_TRY(CheckEscapeString(escape, Unit::kCharacters));
  // The part before the first separator matches as little as it can, and the part between the two as much as it can.
  constexpr std::array<std::string_view, 2> kSeparators = {"){1,1}?(", "){1,1}(?:"};
  std::string regex = "^(?:";
  size_t separators = 0, open_brackets = 0, first_member = 0;
  bool is_escaped = false;
  for (size_t at = 0; at < pattern.size();) {
    const std::string_view character = PatternUnitAt(pattern, at, Unit::kCharacters);
    at += character.size();
    if (is_escaped) {
      is_escaped = false;
      if (character != "\"" || open_brackets > 0) {
        regex.append("\\").append(character);
      } else if (separators < kSeparators.size()) {
        regex.append(kSeparators[separators++]);
      } else {
        return Refuse("2200C", "SQL regular expression may not contain more than two escape-double-quote separators");
      }
    } else if (character == escape) {
      is_escaped = true;
    } else if (open_brackets > 0) {
      // A ] that comes first, or after the ^ that comes first, is a member and does not close the expression.
      if (character == "^" && regex.size() == first_member && regex.back() == '[') ++first_member;
      if (character == "[") ++open_brackets;
      if (character == "]" && regex.size() > first_member) --open_brackets;
      regex.append(character == "\\" ? "\\\\" : character);
    } else if (character == "[") {
      regex.push_back('[');
      open_brackets = 1;
      first_member = regex.size();
    } else {
      if (character == "\\" || character == "." || character == "^" || character == "$") regex.push_back('\\');
      regex.append(character == "%" ? ".*" : character == "_" ? "." : character == "(" ? "(?:" : character);
    }
  }
  return regex + ")$";
}

}  // namespace tusk::sql::strings

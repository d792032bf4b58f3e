// Splits the text of a date, time or interval into tokens, as appendix B.1 of PostgreSQL's manual describes it.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/status.h"
#include "common/text/ascii.h"

namespace tusk::sql::times {

struct Token {
  enum class Kind {
    kNumber,  // digits with at most one point
    kDate,    // parts joined by - / or . as in 1999-jan-08, but also a zone such as europe/london or utc+3
    kTime,    // begins with digits and a colon
    kSigned,  // a sign and a number or time
    kWord,    // letters, perhaps after a sign
  };
  Kind kind = Kind::kWord;
  std::string text{};  // in lower case
};

// Returns nothing if the text has a character that no token can have, or is too long to be valid.
std::optional<std::vector<Token>> Tokenize(std::string_view text);

// What is wrong with a text. The caller knows the text and the type, and makes the message.
enum class InputFault { kNone, kSyntax, kField, kMonthOrDay, kOffset, kIntervalField };
Status InputError(InputFault fault, std::string_view text, std::string_view type_name);

// These return the number of a month from 1, or of a weekday from 0 for Sunday.
std::optional<int> MonthNamed(std::string_view lower);
std::optional<int> WeekdayNamed(std::string_view lower);

constexpr bool IsLetter(char c) { return text::ToLower(c) >= 'a' && text::ToLower(c) <= 'z'; }
constexpr bool IsSpace(char c) { return c == ' ' || (c >= '\t' && c <= '\r'); }
constexpr bool IsPunctuation(char c) { return c > ' ' && c < 0x7F && !IsLetter(c) && !text::IsDigit(c); }

// These remove something from the beginning of a text.
inline bool Take(std::string_view* text, char c) {
  if (!text->starts_with(c)) return false;
  text->remove_prefix(1);
  return true;
}
template <class Predicate>
std::string_view TakeWhile(std::string_view* text, const Predicate& belongs) {
  size_t size = 0;
  while (size < text->size() && belongs((*text)[size])) ++size;
  const std::string_view taken = text->substr(0, size);
  text->remove_prefix(size);
  return taken;
}
inline std::string_view TakeDigits(std::string_view* text) { return TakeWhile(text, text::IsDigit); }

// Returns the value of the digits, but at most INT64_MAX. No digits are 0.
int64_t NumberOf(std::string_view digits);
// Reads a point and digits. Returns nothing if the text has anything else.
std::optional<double> FractionOf(std::string_view text);

// Reads h:m, h:m:s, h:m:s.f or m:s.f as microseconds, with any number of hours. With `prefer_seconds`, h:m is m:s.
InputFault ReadClock(std::string_view text, bool prefer_seconds, __int128* micros);

}  // namespace tusk::sql::times

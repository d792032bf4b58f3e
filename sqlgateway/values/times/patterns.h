// The template patterns of to_char, to_date and to_timestamp (PostgreSQL's manual, section 9.8). Names are in English.
//
// Errors: 22007 for a text or pattern that does not fit, and 22008 for a field that is out of range.
// Thread: values and pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/values/times/abbreviations.h"
#include "sqlgateway/values/times/values.h"
#include "sqlgateway/values/times/zone.h"

namespace tusk::sql::times {

struct PatternItem {
  enum class Kind {
    // These are literal text. A separator is an unquoted ASCII character other than a letter or digit.
    kCharacter,
    kSeparator,
    kFixedMode,
    // These are written as words or with a sign.
    kHalfOfDay,
    kEra,
    kMonthName,
    kWeekdayName,
    kRomanMonth,
    kZoneName,
    kOffset,
    kOffsetHours,
    // These are written as digits.
    kOffsetMinutes,
    kHour12,
    kHour24,
    kMinute,
    kSecond,
    kFraction,
    kSecondOfDay,
    kCentury,
    kQuarter,
    kJulianDay,
    // These, and the names of months, belong to the Gregorian calendar.
    kYear,
    kYearWithComma,
    kMonth,
    kDayOfYear,
    kDayOfMonth,
    kWeekday,
    kWeekOfYear,
    kWeekOfMonth,
    // These belong to the ISO 8601 week date.
    kIsoYear,
    kIsoDayOfYear,
    kIsoWeekday,
    kIsoWeek,
  };
  Kind kind = Kind::kCharacter;
  std::string text{};  // the keyword as it was written, or the character
  size_t width = 0;    // the number of digits or letters; 0 for a whole name
  bool fill_mode = false, translation_mode = false;
  char ordinal = '\0';  // T for the suffix TH, and t for th
};
using Pattern = std::vector<PatternItem>;

Pattern ParsePattern(std::string_view text);

// The result is NULL for an infinite value or an empty pattern.
Result<std::optional<std::string>> ToChar(Timestamp value, const Pattern& pattern, const Zone& zone);
Result<std::optional<std::string>> ToChar(TimestampTz value, const Pattern& pattern, const Zone& zone);
Result<std::optional<std::string>> ToChar(Interval value, const Pattern& pattern, const Zone& zone);

Result<Date> DateFromPattern(std::string_view text, const Pattern& pattern);
Result<TimestampTz> TimestampFromPattern(std::string_view text, const Pattern& pattern, const ZoneReference& zone);

inline constexpr std::string_view kRomanMonths[] = {"I", "II", "III", "IV", "V", "VI", "VII", "VIII", "IX", "X", "XI", "XII"};

// Removes one UTF-8 character from the beginning of the text, if it has one.
std::string_view TakeCharacter(std::string_view* text);

}  // namespace tusk::sql::times

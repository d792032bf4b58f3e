// Dates as people write them in files. These functions find the fields; the reader of the ISO text checks that the day exists.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tusk::text {

// A date such as 31.12.2026 or 1/2/2026. Its column or an option must decide which field is the day.
struct NumericDate {
  int first = 0, second = 0, year = 0;
  char separator = '.';
  // The time that follows the date, with the space before it.
  std::string_view time{};

  bool CanBeDayFirst() const { return second <= 12; }
  // No country writes the month first with points.
  bool CanBeMonthFirst() const { return first <= 12 && separator != '.'; }
  std::string ToIso(bool day_first) const;
};

// The year must have four digits.
std::optional<NumericDate> ParseNumericDate(std::string_view text);

// Whether the text is a date such as 15.02.26 or 12/31/25, which tells neither its century nor which field is the year.
bool HasTwoDigitYear(std::string_view text);

// Rewrites 2026/12/31, 2026.12.31, 31 Dec 2026, 31-DEC-2026 and December 31, 2026 as 2026-12-31, and keeps a time that follows.
// Returns nullopt for any other text.
std::optional<std::string> NormalizeUnambiguousDate(std::string_view text);

}  // namespace tusk::text

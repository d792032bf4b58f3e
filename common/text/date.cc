#include "common/text/date.h"

#include <algorithm>
#include <cstdio>

#include "common/text/calendar.h"
#include "common/text/scanner.h"

namespace tusk::text {
namespace {

// Reads three numbers with the same separator between them, and an optional time. It does not check their ranges.
std::optional<NumericDate> ScanDateFields(std::string_view text, size_t min_digits, size_t year_digits) {
  Scanner in(text);
  NumericDate date;
  date.first = static_cast<int>(in.TakeNumber(min_digits, 2));
  date.separator = in.Take('.') ? '.' : in.Take('/') ? '/' : in.Take('-') ? '-' : '\0';
  if (date.first < 0 || date.separator == '\0') return std::nullopt;
  date.second = static_cast<int>(in.TakeNumber(min_digits, 2));
  if (date.second < 0 || !in.Take(date.separator)) return std::nullopt;
  date.year = static_cast<int>(in.TakeNumber(year_digits, year_digits));
  date.time = in.rest();
  if (date.year < 0 || !(in.AtEnd() || (in.Take(' ') && in.AtDigit()))) return std::nullopt;
  return date;
}

bool IsDigitString(std::string_view word, size_t min_digits, size_t max_digits) {
  return word.size() >= min_digits && word.size() <= max_digits && std::ranges::all_of(word, IsDigit);
}

}  // namespace

std::string NumericDate::ToIso(bool day_first) const {
  char text[40];
  std::snprintf(text, sizeof text, "%04d-%02d-%02d", year, day_first ? second : first, day_first ? first : second);
  return std::string(text).append(time);
}

std::optional<NumericDate> ParseNumericDate(std::string_view text) {
  const auto date = ScanDateFields(text, 1, 4);
  if (!date) return std::nullopt;
  const int low = std::min(date->first, date->second), high = std::max(date->first, date->second);
  return low >= 1 && low <= 12 && high <= 31 ? date : std::nullopt;
}

bool HasTwoDigitYear(std::string_view text) {
  const auto date = ScanDateFields(text, 1, 2);
  return date && (DaysFromCivil(2000 + date->first, date->second, date->year) ||
                  DaysFromCivil(2000 + date->year, date->second, date->first) ||
                  DaysFromCivil(2000 + date->year, date->first, date->second));
}

std::optional<std::string> NormalizeUnambiguousDate(std::string_view text) {
  constexpr std::string_view kSeparators = " ,./-";
  std::string_view words[3];
  for (std::string_view& word : words) {
    if (&word != words) text.remove_prefix(std::min(text.find_first_not_of(kSeparators), text.size()));
    word = text.substr(0, text.find_first_of(kSeparators));
    text.remove_prefix(word.size());
  }
  if (!text.empty() && text[0] != ' ') return std::nullopt;
  const auto iso = [text](std::string_view year, std::string_view month, std::string_view day) -> std::optional<std::string> {
    if (!IsDigitString(year, 4, 4) || !IsDigitString(month, 1, 2) || !IsDigitString(day, 1, 2)) return std::nullopt;
    return std::string(year).append("-").append(month).append("-").append(day).append(text);
  };
  if (IsDigitString(words[0], 4, 4)) return iso(words[0], words[1], words[2]);
  const bool day_first = IsDigitString(words[0], 1, 2);
  const int month = MonthFromName(words[day_first ? 1 : 0]);
  if (month == 0) return std::nullopt;
  return iso(words[2], std::to_string(month), words[day_first ? 0 : 1]);
}

}  // namespace tusk::text

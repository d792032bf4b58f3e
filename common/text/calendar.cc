#include "common/text/calendar.h"

#include <cstdio>

#include "common/text/ascii.h"

namespace tusk::text {
namespace {

// The calendar repeats after 400 years. Years are reduced to one such cycle, because std::chrono has only 32,767 of them.
constexpr int64_t kCycleYears = 400, kCycleDays = 146'097;

constexpr int64_t DivideDown(int64_t dividend, int64_t divisor) { return dividend / divisor - (dividend % divisor < 0 ? 1 : 0); }

}  // namespace

CivilDate CivilDateOf(int64_t days) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(days % kCycleDays))};
  return {static_cast<int>(date.year()) + days / kCycleDays * kCycleYears, static_cast<unsigned>(date.month()),
          static_cast<unsigned>(date.day())};
}

int64_t DaysOf(const CivilDate& date) {
  const int64_t carried = DivideDown(date.month - 1, 12), year = date.year + carried, cycles = DivideDown(year, kCycleYears);
  return *DaysFromCivil(year - cycles * kCycleYears, date.month - carried * 12, 1) + cycles * kCycleDays + date.day - 1;
}

int64_t DaysInMonth(const CivilDate& date) { return DaysOf({date.year, date.month + 1, 1}) - DaysOf({date.year, date.month, 1}); }

std::optional<int64_t> CheckedDays(const CivilDate& date) {
  if (date.month < 1 || date.month > 12 || date.day < 1 || date.day > DaysInMonth(date)) return std::nullopt;
  return DaysOf(date);
}

std::string FormatDate(int64_t days) {
  const std::chrono::year_month_day date{std::chrono::sys_days(std::chrono::days(days))};
  char text[24];
  std::snprintf(text, sizeof text, "%04d-%02u-%02u", static_cast<int>(date.year()), static_cast<unsigned>(date.month()),
                static_cast<unsigned>(date.day()));
  return text;
}

std::string FormatTimeOfDay(int64_t micros) {
  const auto seconds = static_cast<int>(micros / kSecondMicros);
  char text[48];
  std::snprintf(text, sizeof text, "%02d:%02d:%02d.%06d", seconds / 3600, seconds / 60 % 60, seconds % 60,
                static_cast<int>(micros % kSecondMicros));
  return text;
}

std::string FormatDatetime(int64_t micros, char separator) {
  return FormatDate(DayOf(micros)) + separator + FormatTimeOfDay(micros - DayOf(micros) * kDayMicros);
}

int MonthFromName(std::string_view word) {
  if (word.size() < 3) return 0;
  for (int month = 1; month <= 12; ++month) {
    if (StartsWithIgnoreCase(kMonthNames[month - 1], word)) return month;
  }
  return 0;
}

int MonthFromAbbreviation(std::string_view word) {
  for (int month = 1; month <= 12; ++month) {
    if (kMonthNames[month - 1].substr(0, 3) == word) return month;
  }
  return 0;
}

}  // namespace tusk::text

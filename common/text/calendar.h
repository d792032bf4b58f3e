// Arithmetic and names of the proleptic Gregorian calendar, without time zones. Days and microseconds count from 1970-01-01.
//
// Thread: pure functions.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace tusk::text {

inline constexpr int64_t kSecondMicros = 1'000'000, kDayMicros = 86'400 * kSecondMicros;

// Returns nullopt if there is no such day in the years 0 to 9999.
inline std::optional<int64_t> DaysFromCivil(int64_t year, int64_t month, int64_t day) {
  if (year < 0 || year > 9999 || month < 1 || month > 12 || day < 1 || day > 31) return std::nullopt;
  const std::chrono::year_month_day date{std::chrono::year(static_cast<int>(year)),
                                         std::chrono::month(static_cast<unsigned>(month)),
                                         std::chrono::day(static_cast<unsigned>(day))};
  if (!date.ok()) return std::nullopt;
  return std::chrono::sys_days(date).time_since_epoch().count();
}

// Returns the microseconds since midnight, or nullopt if a field is out of range.
inline std::optional<int64_t> MicrosOfDay(int64_t hour, int64_t minute, int64_t second, int64_t micros) {
  if (hour < 0 || hour > 23 || minute < 0 || minute > 59 || second < 0 || second > 59 || micros < 0 || micros >= kSecondMicros)
    return std::nullopt;
  return ((hour * 60 + minute) * 60 + second) * kSecondMicros + micros;
}

// Returns the day that contains the instant, also before 1970.
constexpr int64_t DayOf(int64_t micros) { return micros / kDayMicros - (micros % kDayMicros < 0 ? 1 : 0); }

inline constexpr std::string_view kWeekdayNames[] = {"Sunday",   "Monday", "Tuesday", "Wednesday",
                                                     "Thursday", "Friday", "Saturday"};

struct CivilDate {
  int64_t year = 1970, month = 1, day = 1;
};
CivilDate CivilDateOf(int64_t days);
// A month or a day that is out of range carries over.
int64_t DaysOf(const CivilDate& date);
// Returns nullopt if there is no such day. Unlike DaysFromCivil, it accepts any year.
std::optional<int64_t> CheckedDays(const CivilDate& date);
int64_t DaysInMonth(const CivilDate& date);
// Sunday is 0.
constexpr int64_t WeekdayOf(int64_t days) { return (days % 7 + 11) % 7; }

// These write ISO 8601: 2026-12-31, 23:59:59.000000, and both with `separator` between them.
std::string FormatDate(int64_t days);
std::string FormatTimeOfDay(int64_t micros);
std::string FormatDatetime(int64_t micros, char separator = 'T');

inline constexpr std::string_view kMonthNames[] = {"January", "February", "March",     "April",   "May",      "June",
                                                   "July",    "August",   "September", "October", "November", "December"};

// Returns 1 to 12 for an English month's name or at least its first three letters, in any case. Otherwise it returns 0.
int MonthFromName(std::string_view word);
// Accepts only "Jan" to "Dec" in exactly that case, as syslog and access logs write them.
int MonthFromAbbreviation(std::string_view word);

}  // namespace tusk::text

// Hive's arithmetic on dates. Days and microseconds count from 1970, in the proleptic Gregorian calendar and without a zone.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace tusk::sql::hive {

inline constexpr std::string_view kWeekdayNames[] = {"Sunday",   "Monday", "Tuesday", "Wednesday",
                                                     "Thursday", "Friday", "Saturday"};

struct CivilDate {
  int64_t year = 1970, month = 1, day = 1;
};
CivilDate CivilDateOf(int64_t days);
// A month or a day that is out of range carries over.
int64_t DaysOf(const CivilDate& date);
int64_t DaysInMonth(const CivilDate& date);
// Sunday is 0.
constexpr int64_t WeekdayOf(int64_t days) { return (days % 7 + 11) % 7; }

// These are add_months, next_day and trunc, which return days. An unknown name gives nothing.
int64_t AddMonths(int64_t days, int32_t months);
std::optional<int64_t> NextWeekday(int64_t days, std::string_view name);
std::optional<int64_t> TruncateDate(int64_t days, std::string_view unit);
double MonthsBetween(int64_t later_micros, int64_t earlier_micros);

}  // namespace tusk::sql::hive

#include "sqlgateway/language/hive/calendar.h"

#include <algorithm>
#include <cmath>

#include "common/text/ascii.h"
#include "common/text/calendar.h"

namespace tusk::sql::hive {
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
  return *text::DaysFromCivil(year - cycles * kCycleYears, date.month - carried * 12, 1) + cycles * kCycleDays + date.day - 1;
}

int64_t DaysInMonth(const CivilDate& date) { return DaysOf({date.year, date.month + 1, 1}) - DaysOf({date.year, date.month, 1}); }

int64_t AddMonths(int64_t days, int32_t months) {
  const CivilDate from = CivilDateOf(days);
  CivilDate to{from.year, from.month + months, 1};
  to.day = from.day == DaysInMonth(from) ? DaysInMonth(to) : std::min(from.day, DaysInMonth(to));
  return DaysOf(to);
}

std::optional<int64_t> NextWeekday(int64_t days, std::string_view name) {
  for (int64_t next = days + 1; next <= days + 7; ++next) {
    const std::string_view weekday = kWeekdayNames[WeekdayOf(next)];
    if (text::EqualsIgnoreCase(name, name.size() == 2 || name.size() == 3 ? weekday.substr(0, name.size()) : weekday))
      return next;
  }
  return std::nullopt;
}

std::optional<int64_t> TruncateDate(int64_t days, std::string_view unit) {
  const CivilDate date = CivilDateOf(days);
  if (unit == "MONTH" || unit == "MON" || unit == "MM") return DaysOf({date.year, date.month, 1});
  if (unit == "QUARTER" || unit == "Q") return DaysOf({date.year, (date.month - 1) / 3 * 3 + 1, 1});
  if (unit == "YEAR" || unit == "YYYY" || unit == "YY") return DaysOf({date.year, 1, 1});
  return std::nullopt;
}

double MonthsBetween(int64_t later_micros, int64_t earlier_micros) {
  const CivilDate later = CivilDateOf(text::DayOf(later_micros)), earlier = CivilDateOf(text::DayOf(earlier_micros));
  const auto months = static_cast<double>((later.year - earlier.year) * 12 + later.month - earlier.month);
  if (later.day == earlier.day || (later.day == DaysInMonth(later) && earlier.day == DaysInMonth(earlier))) return months;
  const auto second_of_month = [](int64_t micros, const CivilDate& date) {
    return DivideDown(micros, text::kSecondMicros) - DaysOf({date.year, date.month, 1}) * 86'400;
  };
  // Every month counts as 31 days, and the result has eight decimals.
  const auto seconds = static_cast<double>(second_of_month(later_micros, later) - second_of_month(earlier_micros, earlier));
  return std::round((months + seconds / (31 * 86'400)) * 1e8) / 1e8;
}

}  // namespace tusk::sql::hive

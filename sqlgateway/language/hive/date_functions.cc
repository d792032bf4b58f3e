#include "sqlgateway/language/hive/date_functions.h"

#include <algorithm>
#include <cmath>

#include "common/text/ascii.h"
#include "common/text/calendar.h"

namespace tusk::sql::hive {

int64_t AddMonths(int64_t days, int32_t months) {
  const text::CivilDate from = text::CivilDateOf(days);
  text::CivilDate to{from.year, from.month + months, 1};
  to.day = from.day == text::DaysInMonth(from) ? text::DaysInMonth(to) : std::min(from.day, text::DaysInMonth(to));
  return text::DaysOf(to);
}

std::optional<int64_t> NextWeekday(int64_t days, std::string_view name) {
  for (int64_t next = days + 1; next <= days + 7; ++next) {
    const std::string_view weekday = text::kWeekdayNames[text::WeekdayOf(next)];
    if (text::EqualsIgnoreCase(name, name.size() == 2 || name.size() == 3 ? weekday.substr(0, name.size()) : weekday))
      return next;
  }
  return std::nullopt;
}

std::optional<int64_t> TruncateDate(int64_t days, std::string_view unit) {
  const text::CivilDate date = text::CivilDateOf(days);
  if (unit == "MONTH" || unit == "MON" || unit == "MM") return text::DaysOf({date.year, date.month, 1});
  if (unit == "QUARTER" || unit == "Q") return text::DaysOf({date.year, (date.month - 1) / 3 * 3 + 1, 1});
  if (unit == "YEAR" || unit == "YYYY" || unit == "YY") return text::DaysOf({date.year, 1, 1});
  return std::nullopt;
}

double MonthsBetween(int64_t later_micros, int64_t earlier_micros) {
  const text::CivilDate later = text::CivilDateOf(text::DayOf(later_micros)),
                        earlier = text::CivilDateOf(text::DayOf(earlier_micros));
  const auto months = static_cast<double>((later.year - earlier.year) * 12 + later.month - earlier.month);
  if (later.day == earlier.day || (later.day == text::DaysInMonth(later) && earlier.day == text::DaysInMonth(earlier)))
    return months;
  const auto second_of_month = [](int64_t micros, const text::CivilDate& date) {
    return (micros % text::kDayMicros + text::kDayMicros) % text::kDayMicros / text::kSecondMicros + (date.day - 1) * 86'400;
  };
  // Every month counts as 31 days, and the result has eight decimals.
  const auto seconds = static_cast<double>(second_of_month(later_micros, later) - second_of_month(earlier_micros, earlier));
  return std::round((months + seconds / (31 * 86'400)) * 1e8) / 1e8;
}

}  // namespace tusk::sql::hive

#include "sqlgateway/values/times/values.h"

#include <string>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"

namespace tusk::sql::times {
namespace {

constexpr int64_t kDaysIn400Years = 146'097, kDaysFromMarchOfYear0 = 719'468;

// Halves are rounded away from zero.
Wide RoundToDigits(Wide micros, int digits) {
  if (digits < 0 || digits >= 6) return micros;
  int64_t unit = 1;
  for (int i = digits; i < 6; ++i) unit *= 10;
  return (micros + (micros < 0 ? -unit : unit) / 2) / unit * unit;
}

}  // namespace

// Both conversions count years from March, as in Howard Hinnant's "chrono-Compatible Low-Level Date Algorithms".
// std::chrono has them too, but only for years of 16 bits.
int64_t DaysOf(const CivilDate& date) {
  const int64_t year = date.year - (date.month <= 2), in_cycle = FloorModulo(year, 400);
  const int64_t in_year = (153 * ((date.month + 9) % 12) + 2) / 5 + int64_t{date.day} - 1;
  return FloorDivide(year, 400) * kDaysIn400Years + in_cycle * 365 + in_cycle / 4 - in_cycle / 100 + in_year -
         kDaysFromMarchOfYear0;
}

CivilDate CivilDateOf(int64_t days) {
  days += kDaysFromMarchOfYear0;
  const auto in_cycle = static_cast<uint32_t>(FloorModulo(days, kDaysIn400Years));
  const uint32_t year = (in_cycle - in_cycle / 1460 + in_cycle / 36'524 - in_cycle / 146'096) / 365;
  const uint32_t in_year = in_cycle - (365 * year + year / 4 - year / 100), month = (5 * in_year + 2) / 153;
  return {FloorDivide(days, kDaysIn400Years) * 400 + year + (month >= 10), static_cast<int>((month + 2) % 12 + 1),
          static_cast<int>(in_year - (153 * month + 2) / 5 + 1)};
}

CivilTime CivilTimeOf(int64_t micros, int32_t offset_s) {
  const int64_t in_day = FloorModulo(micros, kMicrosPerDay) + offset_s * kMicrosPerSecond;
  const int64_t days = FloorDivide(micros, kMicrosPerDay) + FloorDivide(in_day, kMicrosPerDay);
  return {CivilDateOf(days), days, FloorModulo(in_day, kMicrosPerDay)};
}

int64_t DayOfYear(int64_t days) { return days - DaysOf({CivilDateOf(days).year, 1, 1}) + 1; }

IsoWeek IsoWeekOf(int64_t days) {
  const int64_t thursday = days + 4 - IsoWeekday(days);
  return {CivilDateOf(thursday).year, (DayOfYear(thursday) + 6) / 7};
}

int64_t MondayOf(const IsoWeek& week) {
  const int64_t in_first_week = DaysOf({week.year, 1, 4});
  return in_first_week + 1 - IsoWeekday(in_first_week) + (week.week - 1) * 7;
}

Status OutOfRange(std::string_view what) { return Refuse(sqlstate::kDatetimeOutOfRange, std::string(what) + " out of range"); }

Result<Date> CheckedDate(int64_t days) {
  if (days < kFirstDay || days > kLastDay) return OutOfRange("date");
  return Date{static_cast<int32_t>(days)};
}

Result<Timestamp> CheckedTimestamp(Wide micros) {
  if (micros >= kFirstDay * kMicrosPerDay && micros < kInfiniteMicros) return Timestamp{static_cast<int64_t>(micros)};
  if (micros < 0 || micros >= Wide{DaysOf({294'277, 1, 1})} * kMicrosPerDay) return OutOfRange("timestamp");
  return Refuse(sqlstate::kNotSupported, "timestamps after 294247-01-10 are not supported", "Use 'infinity' for an open end.");
}

Result<TimestampTz> CheckedTimestampTz(Wide micros) {
  TUSK_ASSIGN(const Timestamp checked, CheckedTimestamp(micros));
  return TimestampTz{checked.micros};
}

Result<TimeTz> CheckedTimeTz(int64_t micros, int64_t offset_s) {
  if (offset_s < -kMaxOffsetSeconds || offset_s > kMaxOffsetSeconds)
    return Refuse("22009", "time zone displacement out of range");
  return TimeTz{micros, static_cast<int32_t>(offset_s)};
}

Result<Interval> CheckedInterval(Wide months, Wide days, Wide micros) {
  const Interval interval{static_cast<int32_t>(months), static_cast<int32_t>(days), static_cast<int64_t>(micros)};
  if (interval.months != months || interval.days != days || interval.micros != micros) return OutOfRange("interval");
  return interval;
}

Result<Date> Fit(Date value, int32_t /*modifier*/) { return value; }

Result<Time> Fit(Time value, int32_t modifier) { return Time{static_cast<int64_t>(RoundToDigits(value.micros, modifier))}; }

Result<TimeTz> Fit(TimeTz value, int32_t modifier) {
  return TimeTz{static_cast<int64_t>(RoundToDigits(value.micros, modifier)), value.offset_s};
}

Result<Timestamp> Fit(Timestamp value, int32_t modifier) {
  if (modifier < 0 || !value.finite()) return value;
  // PostgreSQL counts from the year 2000, so it rounds earlier halves down.
  constexpr Wide kYear2000 = kDaysBefore2000 * kMicrosPerDay;
  return CheckedTimestamp(RoundToDigits(value.micros - kYear2000, modifier) + kYear2000);
}

Result<TimestampTz> Fit(TimestampTz value, int32_t modifier) {
  TUSK_ASSIGN(const Timestamp rounded, Fit(Timestamp{value.micros}, modifier));
  return TimestampTz{rounded.micros};
}

int LastIntervalField(int32_t modifier) {
  for (const int field : {kSecondField, kMinuteField, kHourField, kDayField, kMonthField, kYearField}) {
    if ((IntervalFields(modifier) & field) != 0) return field;
  }
  return kSecondField;
}

Result<Interval> Fit(Interval value, int32_t modifier) {
  if (modifier < 0) return value;
  switch (LastIntervalField(modifier)) {
    case kYearField: return Interval{value.months / 12 * 12, 0, 0};
    case kMonthField: return Interval{value.months, 0, 0};
    case kDayField: return Interval{value.months, value.days, 0};
    case kHourField: return Interval{value.months, value.days, value.micros / kMicrosPerHour * kMicrosPerHour};
    case kMinuteField: return Interval{value.months, value.days, value.micros / kMicrosPerMinute * kMicrosPerMinute};
    default: return CheckedInterval(value.months, value.days, RoundToDigits(value.micros, modifier & 0xFFFF));
  }
}

}  // namespace tusk::sql::times

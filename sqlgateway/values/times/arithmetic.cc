#include "sqlgateway/values/times/arithmetic.h"

#include <algorithm>
#include <cmath>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/conversions.h"

namespace tusk::sql::times {
namespace {

int64_t AddMonths(const CivilDate& date, int64_t months) {
  months += date.year * 12 + date.month - 1;
  const int64_t year = FloorDivide(months, 12);
  const int month = static_cast<int>(FloorModulo(months, 12)) + 1;
  return DaysOf({year, month, std::min(date.day, DaysInMonth(year, month))});
}

double RoundToMillionths(double number) { return std::rint(number * 1e6) / 1e6; }

// Takes the products of the fields. The fraction of the months spills into days, and that of the days into the time.
Result<Interval> SpillFractions(double months, double days, double micros) {
  if (!(std::abs(months) < 0x1p32 && std::abs(days) < 0x1p32 && std::abs(micros) < 0x1p64)) return OutOfRange("interval");
  const double days_of_months = RoundToMillionths((months - std::trunc(months)) * 30);
  double seconds = RoundToMillionths((days - std::trunc(days) + days_of_months - std::trunc(days_of_months)) * 86'400);
  const double days_of_seconds = std::trunc(seconds / 86'400);
  seconds -= days_of_seconds * 86'400;
  return CheckedInterval(static_cast<int64_t>(months),
                         static_cast<int64_t>(std::trunc(days) + std::trunc(days_of_months) + days_of_seconds),
                         static_cast<Wide>(std::rint(micros + seconds * kMicrosPerSecond)));
}

}  // namespace

Result<Date> AddDays(Date date, int64_t days) { return date.finite() ? CheckedDate(date.days + days) : date; }

Result<Timestamp> Add(Date date, Time time) {
  return date.finite() ? CheckedTimestamp(Wide{date.days} * kMicrosPerDay + time.micros) : ToTimestamp(date);
}

Result<TimestampTz> Add(Date date, TimeTz time) {
  const ZoneReference zone{nullptr, "", time.offset_s};
  return date.finite() ? InstantOf(date.days, time.micros, zone) : ToTimestampTz(date, zone);
}

Time AddMicros(Time time, Wide micros) {
  return {FloorModulo(time.micros + static_cast<int64_t>(micros % kMicrosPerDay), kMicrosPerDay)};
}

Result<Timestamp> Add(Timestamp value, Interval interval) {
  if (!value.finite()) return value;
  if (interval.months != 0) {
    const CivilTime civil = CivilTimeOf(value.micros);
    TUSK_ASSIGN(value, CheckedTimestamp(Wide{AddMonths(civil.date, interval.months)} * kMicrosPerDay + civil.micros));
  }
  return CheckedTimestamp(Wide{interval.days} * kMicrosPerDay + value.micros + interval.micros);
}

Result<TimestampTz> Add(TimestampTz value, Interval interval, const ZoneReference& zone) {
  if (!value.finite()) return value;
  if (interval.months != 0) {
    const CivilTime local = LocalTimeOf(value, zone);
    TUSK_ASSIGN(value, InstantOf(AddMonths(local.date, interval.months), local.micros, zone));
  }
  if (interval.days != 0) {
    const CivilTime local = LocalTimeOf(value, zone);
    TUSK_ASSIGN(value, InstantOf(local.days + interval.days, local.micros, zone));
  }
  return CheckedTimestampTz(Wide{value.micros} + interval.micros);
}

Result<int32_t> Subtract(Date a, Date b) {
  if (!a.finite() || !b.finite()) return Refuse(sqlstate::kDatetimeOutOfRange, "cannot subtract infinite dates");
  const int64_t days = int64_t{a.days} - b.days;
  if (days != static_cast<int32_t>(days)) return OutOfRange("date");
  return static_cast<int32_t>(days);
}

Result<Interval> Subtract(Timestamp a, Timestamp b) {
  if (!a.finite() || !b.finite()) return Refuse(sqlstate::kDatetimeOutOfRange, "cannot subtract infinite timestamps");
  int64_t micros = 0;
  if (__builtin_sub_overflow(a.micros, b.micros, &micros)) return OutOfRange("interval");
  return CheckedInterval(0, micros / kMicrosPerDay, micros % kMicrosPerDay);
}

Result<Interval> Age(TimestampTz a, TimestampTz b, const ZoneReference& zone) {
  if (!a.finite() || !b.finite()) return OutOfRange("timestamp");
  const int sign = a.micros < b.micros ? -1 : 1;
  const CivilTime later = LocalTimeOf(sign < 0 ? b : a, zone), earlier = LocalTimeOf(sign < 0 ? a : b, zone);
  const int64_t micros = later.micros - earlier.micros;
  int64_t days = later.date.day - earlier.date.day + FloorDivide(micros, kMicrosPerDay);
  int64_t months = (later.date.year - earlier.date.year) * 12 + later.date.month - earlier.date.month;
  for (; days < 0; --months) days += DaysInMonth(earlier.date.year, earlier.date.month);
  return CheckedInterval(sign * months, sign * days, sign * FloorModulo(micros, kMicrosPerDay));
}

Result<Timestamp> DateBin(Interval stride, Timestamp value, Timestamp origin) {
  if (!value.finite()) return value;
  if (!origin.finite()) return OutOfRange("origin");
  if (stride.months != 0)
    return Refuse(sqlstate::kNotSupported, "timestamps cannot be binned into intervals containing months or years");
  const Wide length = LengthOf(stride), distance = Wide{value.micros} - origin.micros;
  if (length <= 0) return Refuse(sqlstate::kDatetimeOutOfRange, "stride must be greater than zero");
  if (length > INT64_MAX || distance != static_cast<int64_t>(distance)) return OutOfRange("interval");
  return CheckedTimestamp(Wide{value.micros} - FloorModulo(static_cast<int64_t>(distance), static_cast<int64_t>(length)));
}

Result<Interval> Add(Interval a, Interval b) {
  return CheckedInterval(Wide{a.months} + b.months, Wide{a.days} + b.days, Wide{a.micros} + b.micros);
}

Result<Interval> Subtract(Interval a, Interval b) {
  return CheckedInterval(Wide{a.months} - b.months, Wide{a.days} - b.days, Wide{a.micros} - b.micros);
}

Result<Interval> Multiply(Interval interval, double factor) {
  return SpillFractions(interval.months * factor, interval.days * factor, static_cast<double>(interval.micros) * factor);
}

Result<Interval> Divide(Interval interval, double divisor) {
  if (divisor == 0) return Refuse(sqlstate::kDivisionByZero, "division by zero");
  return SpillFractions(interval.months / divisor, interval.days / divisor, static_cast<double>(interval.micros) / divisor);
}

Result<Interval> JustifyHours(Interval interval) {
  const Wide length = LengthOf({0, interval.days, interval.micros});
  return CheckedInterval(interval.months, length / kMicrosPerDay, length % kMicrosPerDay);
}

Result<Interval> JustifyDays(Interval interval) {
  const int64_t days = int64_t{interval.months} * 30 + interval.days;
  return CheckedInterval(days / 30, days % 30, interval.micros);
}

Result<Interval> JustifyInterval(Interval interval) {
  const Wide length = LengthOf(interval);
  return CheckedInterval(length / kMicrosPerDay / 30, length / kMicrosPerDay % 30, length % kMicrosPerDay);
}

std::optional<bool> Overlaps(PeriodEnd a_begin, PeriodEnd a_end, PeriodEnd b_begin, PeriodEnd b_end) {
  if (!a_begin || (a_end && *a_end < *a_begin)) std::swap(a_begin, a_end);
  if (!b_begin || (b_end && *b_end < *b_begin)) std::swap(b_begin, b_end);
  if (!a_begin || !b_begin) return std::nullopt;
  if (*a_begin > *b_begin) return Overlaps(b_begin, b_end, a_begin, a_end);
  if (*a_begin < *b_begin && a_end && *b_begin < *a_end) return true;
  return a_end && b_end ? std::optional(*a_begin == *b_begin) : std::nullopt;
}

}  // namespace tusk::sql::times

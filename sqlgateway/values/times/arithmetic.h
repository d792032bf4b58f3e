// The arithmetic of dates, times and intervals, with PostgreSQL's results.
//
// Errors: 22008 for a result that is out of range.
// Thread: pure functions.
#pragma once

#include "sqlgateway/values/times/abbreviations.h"
#include "sqlgateway/values/times/values.h"

namespace tusk::sql::times {

Result<Date> AddDays(Date date, int64_t days);
Result<Timestamp> Add(Date date, Time time);
Result<TimestampTz> Add(Date date, TimeTz time);
// A time of day wraps around at midnight.
Time AddMicros(Time time, Wide micros);
// Months and days are added to the local date, in this order. A day that the month lacks becomes its last day.
Result<Timestamp> Add(Timestamp value, Interval interval);
Result<TimestampTz> Add(TimestampTz value, Interval interval, const ZoneReference& zone);

Result<int32_t> Subtract(Date a, Date b);
// Returns days of 24 hours and a time.
Result<Interval> Subtract(Timestamp a, Timestamp b);
// Returns the difference of the local times in years, months, days and a time.
Result<Interval> Age(TimestampTz a, TimestampTz b, const ZoneReference& zone);
Result<Timestamp> DateBin(Interval stride, Timestamp value, Timestamp origin);

Result<Interval> Add(Interval a, Interval b);
Result<Interval> Subtract(Interval a, Interval b);
Result<Interval> Multiply(Interval interval, double factor);
Result<Interval> Divide(Interval interval, double divisor);
Result<Interval> JustifyHours(Interval interval);
Result<Interval> JustifyDays(Interval interval);
Result<Interval> JustifyInterval(Interval interval);
// Returns the length by which intervals compare, with months of 30 days and days of 24 hours.
constexpr Wide LengthOf(Interval interval) {
  return (Wide{interval.months} * 30 + interval.days) * kMicrosPerDay + interval.micros;
}

// The ends of a period for OVERLAPS, in any order. Nothing stands for NULL, also in the result.
using PeriodEnd = std::optional<int64_t>;
std::optional<bool> Overlaps(PeriodEnd a_begin, PeriodEnd a_end, PeriodEnd b_begin, PeriodEnd b_end);

}  // namespace tusk::sql::times

// Casts between the date and time types, AT TIME ZONE, and the functions that make a value from numbers.
//
// Errors: 22008 for a result or a field that is out of range.
// Thread: pure functions.
#pragma once

#include <optional>
#include <string_view>

#include "sqlgateway/values/times/abbreviations.h"
#include "sqlgateway/values/times/values.h"

namespace tusk::sql::times {

// The instant must be finite.
CivilTime LocalTimeOf(TimestampTz instant, const ZoneReference& zone);
Result<TimestampTz> InstantOf(int64_t days, int64_t micros, const ZoneReference& zone);

Date ToDate(Timestamp value);
Date ToDate(TimestampTz value, const ZoneReference& zone);
Result<Timestamp> ToTimestamp(Date value);
Result<Timestamp> ToTimestamp(TimestampTz value, const ZoneReference& zone);
Result<TimestampTz> ToTimestampTz(Date value, const ZoneReference& zone);
Result<TimestampTz> ToTimestampTz(Timestamp value, const ZoneReference& zone);
// An infinite value has no time of day.
std::optional<Time> ToTime(Timestamp value);
std::optional<Time> ToTime(TimestampTz value, const ZoneReference& zone);
Result<std::optional<TimeTz>> ToTimeTz(TimestampTz value, const ZoneReference& zone);
// A time without a date has the offset that the zone has today.
Result<TimeTz> ToTimeTz(Time value, const ZoneReference& zone, TimestampTz now);
Result<TimeTz> ToTimeTz(TimeTz value, const ZoneReference& zone, TimestampTz now);
// Returns the zone of AT TIME ZONE INTERVAL '...'.
Result<ZoneReference> ZoneOfInterval(Interval offset);

// Negative years are BC.
Result<Date> MakeDate(int32_t year, int32_t month, int32_t day);
Result<Time> MakeTime(int32_t hour, int32_t minute, double seconds);
Result<Interval> MakeInterval(int64_t months, int64_t days, int64_t minutes, double seconds);
// Returns the zone that make_timestamptz takes, in which a number such as +2 is east of Greenwich.
Result<ZoneReference> ZoneOrOffsetNamed(std::string_view name);
Result<TimestampTz> FromEpochSeconds(double seconds);

}  // namespace tusk::sql::times

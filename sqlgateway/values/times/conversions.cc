#include "sqlgateway/values/times/conversions.h"

#include <cmath>
#include <cstdio>
#include <string>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/input.h"

namespace tusk::sql::times {

CivilTime LocalTimeOf(TimestampTz instant, const ZoneReference& zone) {
  return CivilTimeOf(instant.micros, zone.OffsetAt(FloorDivide(instant.micros, kMicrosPerSecond)));
}

Result<TimestampTz> InstantOf(int64_t days, int64_t micros, const ZoneReference& zone) {
  const int32_t offset_s = zone.OffsetOfLocal(days * (kMicrosPerDay / kMicrosPerSecond) + FloorDivide(micros, kMicrosPerSecond));
  return CheckedTimestampTz(Wide{days} * kMicrosPerDay + micros - offset_s * kMicrosPerSecond);
}

Date ToDate(Timestamp value) {
  if (!value.finite()) return {value.micros < 0 ? -kInfiniteDays : kInfiniteDays};
  return {static_cast<int32_t>(FloorDivide(value.micros, kMicrosPerDay))};
}

Date ToDate(TimestampTz value, const ZoneReference& zone) {
  return value.finite() ? Date{static_cast<int32_t>(LocalTimeOf(value, zone).days)} : ToDate(Timestamp{value.micros});
}

Result<Timestamp> ToTimestamp(Date value) {
  if (!value.finite()) return Timestamp{value.days < 0 ? -kInfiniteMicros : kInfiniteMicros};
  return CheckedTimestamp(Wide{value.days} * kMicrosPerDay);
}

Result<Timestamp> ToTimestamp(TimestampTz value, const ZoneReference& zone) {
  if (!value.finite()) return Timestamp{value.micros};
  return CheckedTimestamp(Wide{value.micros} + zone.OffsetAt(FloorDivide(value.micros, kMicrosPerSecond)) * kMicrosPerSecond);
}

Result<TimestampTz> ToTimestampTz(Date value, const ZoneReference& zone) {
  if (!value.finite()) return TimestampTz{value.days < 0 ? -kInfiniteMicros : kInfiniteMicros};
  return InstantOf(value.days, 0, zone);
}

Result<TimestampTz> ToTimestampTz(Timestamp value, const ZoneReference& zone) {
  if (!value.finite()) return TimestampTz{value.micros};
  return InstantOf(value.micros / kMicrosPerDay, value.micros % kMicrosPerDay, zone);
}

std::optional<Time> ToTime(Timestamp value) {
  return value.finite() ? std::optional(Time{FloorModulo(value.micros, kMicrosPerDay)}) : std::nullopt;
}

std::optional<Time> ToTime(TimestampTz value, const ZoneReference& zone) {
  return value.finite() ? std::optional(Time{LocalTimeOf(value, zone).micros}) : std::nullopt;
}

Result<std::optional<TimeTz>> ToTimeTz(TimestampTz value, const ZoneReference& zone) {
  if (!value.finite()) return std::optional<TimeTz>();
  TUSK_ASSIGN(const TimeTz local, ToTimeTz(TimeTz{FloorModulo(value.micros, kMicrosPerDay), 0}, zone, value));
  return std::optional(local);
}

Result<TimeTz> ToTimeTz(Time value, const ZoneReference& zone, TimestampTz now) {
  return CheckedTimeTz(value.micros,
                       zone.OffsetOfLocal((LocalTimeOf(now, zone).days * kMicrosPerDay + value.micros) / kMicrosPerSecond));
}

Result<TimeTz> ToTimeTz(TimeTz value, const ZoneReference& zone, TimestampTz now) {
  const int64_t offset_s = zone.OffsetAt(FloorDivide(now.micros, kMicrosPerSecond));
  return CheckedTimeTz(FloorModulo(value.micros + (offset_s - value.offset_s) * kMicrosPerSecond, kMicrosPerDay), offset_s);
}

Result<ZoneReference> ZoneOfInterval(Interval offset) {
  if (offset.months != 0 || offset.days != 0)
    return Refuse(sqlstate::kInvalidParameter, "interval time zone must not include months or days");
  const int64_t offset_s = offset.micros / kMicrosPerSecond;
  if (offset_s != static_cast<int32_t>(offset_s)) return OutOfRange("interval time zone");
  return ZoneReference{nullptr, "", static_cast<int32_t>(offset_s)};
}

Result<Date> MakeDate(int32_t year, int32_t month, int32_t day) {
  const CivilDate date{year < 0 ? year + 1 : year, month, day};
  if (year != 0 && month >= 1 && month <= 12 && day >= 1 && day <= DaysInMonth(date.year, month))
    return CheckedDate(DaysOf(date));
  char shown[48];
  std::snprintf(shown, sizeof shown, "%d-%02d-%02d", year, month, day);
  return Refuse(sqlstate::kDatetimeOutOfRange, std::string("date field value out of range: ") + shown);
}

Result<Time> MakeTime(int32_t hour, int32_t minute, double seconds) {
  const double micros = std::rint(seconds * kMicrosPerSecond);
  if (hour >= 0 && hour <= 24 && minute >= 0 && minute <= 59 && micros >= 0 && micros <= kMicrosPerMinute) {
    const Time time{hour * kMicrosPerHour + minute * kMicrosPerMinute + static_cast<int64_t>(micros)};
    if (time.micros <= kMicrosPerDay) return time;
  }
  char shown[64];
  std::snprintf(shown, sizeof shown, "%d:%02d:%02g", hour, minute, seconds);
  return Refuse(sqlstate::kDatetimeOutOfRange, std::string("time field value out of range: ") + shown);
}

Result<Interval> MakeInterval(int64_t months, int64_t days, int64_t minutes, double seconds) {
  if (!(std::abs(seconds) < 1e15)) return OutOfRange("interval");
  return CheckedInterval(months, days,
                         Wide{minutes} * kMicrosPerMinute + static_cast<Wide>(std::rint(seconds * kMicrosPerSecond)));
}

Result<ZoneReference> ZoneOrOffsetNamed(std::string_view name) {
  if (name.empty() || name.find_first_not_of("+-:0123456789") != name.npos) return ZoneReference::Named(name);
  if (name[0] == '+' || name[0] == '-') {
    const auto time = ParseTimeTz("00:00 " + std::string(name), Settings(), [] { return TimestampTz(); });
    if (time.ok()) return ZoneReference{nullptr, "", time->offset_s};
  }
  return Refuse(sqlstate::kInvalidParameter, "invalid numeric time zone \"" + std::string(name) + "\"",
                "Write a sign and at most 15 hours, as in +05:30.");
}

Result<TimestampTz> FromEpochSeconds(double seconds) {
  if (std::isnan(seconds)) return Refuse(sqlstate::kDatetimeOutOfRange, "timestamp cannot be NaN");
  if (std::isinf(seconds)) return TimestampTz{seconds < 0 ? -kInfiniteMicros : kInfiniteMicros};
  if (std::abs(seconds) > 1e15) return OutOfRange("timestamp");
  // PostgreSQL rounds the time since the year 2000.
  constexpr int64_t kYear2000 = kDaysBefore2000 * kMicrosPerDay;
  return CheckedTimestampTz(
      static_cast<Wide>(std::rint((seconds - static_cast<double>(kYear2000 / kMicrosPerSecond)) * kMicrosPerSecond)) + kYear2000);
}

}  // namespace tusk::sql::times

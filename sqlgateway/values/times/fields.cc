#include "sqlgateway/values/times/fields.h"

#include <algorithm>
#include <cmath>
#include <optional>

#include "common/text/ascii.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/times/conversions.h"

namespace tusk::sql::times {
namespace {

constexpr std::string_view kTimestampName = "timestamp without time zone", kTimestampTzName = "timestamp with time zone";

Status UnsupportedUnit(const Field& field, std::string_view type_name) {
  return Refuse(sqlstate::kNotSupported,
                "unit \"" + text::ToLower(field.name) + "\" not supported for type " + std::string(type_name));
}

bool IsClockUnit(Unit unit) { return unit <= Unit::kHour; }
bool IsZoneUnit(Unit unit) { return unit >= Unit::kZone && unit <= Unit::kZoneMinute; }

FieldValue WholeField(int64_t number) { return {number, 0, static_cast<double>(number)}; }
FieldValue SecondsField(int64_t micros) { return {micros, 6, static_cast<double>(micros) / 1e6}; }

FieldValue ClockField(Unit unit, int64_t micros) {
  if (unit == Unit::kHour) return WholeField(micros / kMicrosPerHour);
  if (unit == Unit::kMinute) return WholeField(micros / kMicrosPerMinute % 60);
  micros %= kMicrosPerMinute;
  const auto second = static_cast<double>(micros / kMicrosPerSecond), fraction = static_cast<double>(micros % kMicrosPerSecond);
  if (unit == Unit::kSecond) return {micros, 6, second + fraction / 1e6};
  return unit == Unit::kMillisecond ? FieldValue{micros, 3, second * 1000 + fraction / 1000} : WholeField(micros);
}

FieldValue ZoneField(Unit unit, int32_t offset_s) {
  return WholeField(unit == Unit::kZone ? offset_s : unit == Unit::kZoneHour ? offset_s / 3600 : offset_s / 60 % 60);
}

// There is no year, century or millennium 0.
int64_t OrdinalOfYears(int64_t year, int64_t length) { return FloorDivide(year - 1, length) + (year > 0); }

int64_t CalendarField(Unit unit, int64_t days) {
  const CivilDate date = CivilDateOf(days);
  switch (unit) {
    case Unit::kDay: return date.day;
    case Unit::kWeek: return IsoWeekOf(days).week;
    case Unit::kMonth: return date.month;
    case Unit::kQuarter: return (date.month + 2) / 3;
    case Unit::kYear: return date.year - (date.year <= 0);
    case Unit::kDecade: return FloorDivide(date.year, 10);
    case Unit::kCentury: return OrdinalOfYears(date.year, 100);
    case Unit::kMillennium: return OrdinalOfYears(date.year, 1000);
    case Unit::kDayOfWeek: return Weekday(days);
    case Unit::kIsoDayOfWeek: return IsoWeekday(days);
    case Unit::kDayOfYear: return DayOfYear(days);
    case Unit::kIsoYear: return OrdinalOfYears(IsoWeekOf(days).year, 1);
    case Unit::kJulian: return days + kJulianDayOf1970;
    default: return days * (kMicrosPerDay / kMicrosPerSecond);
  }
}

// Fields that grow with time are infinite, and cyclic ones are NULL.
FieldValue InfiniteField(Unit unit, bool negative) {
  const bool grows = (unit >= Unit::kYear && unit <= Unit::kMillennium) || unit == Unit::kEpoch || unit == Unit::kJulian ||
                     unit == Unit::kIsoYear;
  return {0, 0, !grows ? std::nan("") : negative ? -HUGE_VAL : HUGE_VAL};
}

// The fraction of the day has the decimals of PostgreSQL's numeric division, which keeps 16 significant digits in groups of four.
FieldValue JulianField(int64_t days, int64_t micros) {
  const int scale = micros >= 8'650'000 ? 20 : micros >= 865 ? 24 : 28;
  Wide one = 1;
  for (int i = 0; i < scale; ++i) one *= 10;
  days += kJulianDayOf1970;
  const double seconds = static_cast<double>(micros / kMicrosPerSecond) + static_cast<double>(micros % kMicrosPerSecond) / 1e6;
  return {days * one + (micros * one + kMicrosPerDay / 2) / kMicrosPerDay, scale, static_cast<double>(days) + seconds / 86'400};
}

FieldValue TimestampField(Unit unit, int64_t micros, int32_t offset_s) {
  if (unit == Unit::kEpoch) return SecondsField(micros);
  if (IsZoneUnit(unit)) return ZoneField(unit, offset_s);
  const int64_t shifted = FloorModulo(micros, kMicrosPerDay) + offset_s * kMicrosPerSecond,
                in_day = FloorModulo(shifted, kMicrosPerDay);
  if (IsClockUnit(unit)) return ClockField(unit, in_day);
  const int64_t days = FloorDivide(micros, kMicrosPerDay) + FloorDivide(shifted, kMicrosPerDay);
  return unit == Unit::kJulian ? JulianField(days, in_day) : WholeField(CalendarField(unit, days));
}

int64_t MicrosOfClockUnit(Unit unit) {
  constexpr int64_t kLengths[] = {1, 1000, kMicrosPerSecond, kMicrosPerMinute, kMicrosPerHour};
  return kLengths[static_cast<size_t>(unit)];
}

int64_t FirstDayOf(Unit unit, int64_t days) {
  if (unit == Unit::kDay) return days;
  if (unit == Unit::kWeek) return days + 1 - IsoWeekday(days);
  const CivilDate date = CivilDateOf(days);
  switch (unit) {
    case Unit::kMonth: return days + 1 - date.day;
    case Unit::kQuarter: return DaysOf({date.year, (date.month - 1) / 3 * 3 + 1, 1});
    case Unit::kDecade: return DaysOf({FloorDivide(date.year, 10) * 10, 1, 1});
    case Unit::kCentury: return DaysOf({FloorDivide(date.year - 1, 100) * 100 + 1, 1, 1});
    case Unit::kMillennium: return DaysOf({FloorDivide(date.year - 1, 1000) * 1000 + 1, 1, 1});
    default: return DaysOf({date.year, 1, 1});
  }
}

Status UnknownUnit(std::string_view name) {
  return Refuse(sqlstate::kInvalidParameter, "unit \"" + text::ToLower(name) + "\" not recognized");
}

Status CannotTruncate(const Field& field, std::string_view type_name) {
  return field.unit > Unit::kZoneMinute ? UnknownUnit(field.name) : UnsupportedUnit(field, type_name);
}

}  // namespace

Result<Field> Field::Named(std::string_view name) {
  if (const std::optional<Unit> named = UnitNamed(name)) return Field{*named, name};
  return UnknownUnit(name);
}

std::string FieldValue::ToText() const {
  if (std::isinf(approximate)) return approximate < 0 ? "-Infinity" : "Infinity";
  std::string reversed;
  Wide rest = digits < 0 ? -digits : digits;
  for (int place = -scale; rest != 0 || place <= 0; ++place, rest /= 10) {
    if (place == 0 && scale > 0) reversed += '.';
    reversed += static_cast<char>('0' + static_cast<int>(rest % 10));
  }
  if (digits < 0) reversed += '-';
  return {reversed.rbegin(), reversed.rend()};
}

Result<FieldValue> Extract(const Field& field, Date value, const ZoneReference& /*zone*/) {
  if (IsClockUnit(field.unit) || IsZoneUnit(field.unit)) return UnsupportedUnit(field, "date");
  return value.finite() ? WholeField(CalendarField(field.unit, value.days)) : InfiniteField(field.unit, value.days < 0);
}

Result<FieldValue> Extract(const Field& field, Time value, const ZoneReference& /*zone*/) {
  if (field.unit == Unit::kEpoch) return SecondsField(value.micros);
  if (!IsClockUnit(field.unit)) return UnsupportedUnit(field, "time without time zone");
  return ClockField(field.unit, value.micros);
}

Result<FieldValue> Extract(const Field& field, TimeTz value, const ZoneReference& /*zone*/) {
  if (field.unit == Unit::kEpoch)
    return FieldValue{value.micros - value.offset_s * kMicrosPerSecond, 6,
                      static_cast<double>(value.micros) / 1e6 - value.offset_s};
  if (IsZoneUnit(field.unit)) return ZoneField(field.unit, value.offset_s);
  if (!IsClockUnit(field.unit)) return UnsupportedUnit(field, "time with time zone");
  return ClockField(field.unit, value.micros);
}

Result<FieldValue> Extract(const Field& field, Timestamp value, const ZoneReference& /*zone*/) {
  if (!value.finite()) return InfiniteField(field.unit, value.micros < 0);
  if (IsZoneUnit(field.unit)) return UnsupportedUnit(field, kTimestampName);
  return TimestampField(field.unit, value.micros, 0);
}

Result<FieldValue> Extract(const Field& field, TimestampTz value, const ZoneReference& zone) {
  if (!value.finite()) return InfiniteField(field.unit, value.micros < 0);
  return TimestampField(field.unit, value.micros, zone.OffsetAt(FloorDivide(value.micros, kMicrosPerSecond)));
}

Result<FieldValue> Extract(const Field& field, Interval value, const ZoneReference& /*zone*/) {
  if (IsClockUnit(field.unit)) return ClockField(field.unit, value.micros);
  const int64_t years = value.months / 12, months = value.months % 12;
  switch (field.unit) {
    case Unit::kDay: return WholeField(value.days);
    case Unit::kMonth: return WholeField(months);
    case Unit::kQuarter: return WholeField(months / 3 + 1);
    case Unit::kYear: return WholeField(years);
    case Unit::kDecade: return WholeField(years / 10);
    case Unit::kCentury: return WholeField(years / 100);
    case Unit::kMillennium: return WholeField(years / 1000);
    case Unit::kEpoch: break;
    default: return UnsupportedUnit(field, "interval");
  }
  // A year has 365.25 days, and a month has 30.
  FieldValue epoch = SecondsField(value.micros);
  for (const int64_t seconds : {years * 31'557'600, months * 2'592'000, int64_t{value.days} * 86'400}) {
    epoch.digits += Wide{seconds} * kMicrosPerSecond;
    epoch.approximate += static_cast<double>(seconds);
  }
  return epoch;
}

Result<Timestamp> Truncate(const Field& field, Timestamp value, const ZoneReference& /*zone*/) {
  if (field.unit > Unit::kMillennium) return CannotTruncate(field, kTimestampName);
  if (!value.finite()) return value;
  if (IsClockUnit(field.unit))
    return CheckedTimestamp(Wide{value.micros} - FloorModulo(value.micros, MicrosOfClockUnit(field.unit)));
  return CheckedTimestamp(Wide{FirstDayOf(field.unit, FloorDivide(value.micros, kMicrosPerDay))} * kMicrosPerDay);
}

Result<TimestampTz> Truncate(const Field& field, TimestampTz value, const ZoneReference& zone) {
  if (field.unit > Unit::kMillennium) return CannotTruncate(field, kTimestampTzName);
  if (!value.finite()) return value;
  const CivilTime local = LocalTimeOf(value, zone);
  if (IsClockUnit(field.unit)) return CheckedTimestampTz(Wide{value.micros} - local.micros % MicrosOfClockUnit(field.unit));
  return InstantOf(FirstDayOf(field.unit, local.days), 0, zone);
}

Result<Interval> Truncate(const Field& field, Interval value, const ZoneReference& /*zone*/) {
  if (IsClockUnit(field.unit))
    return Interval{value.months, value.days, value.micros - value.micros % MicrosOfClockUnit(field.unit)};
  const auto whole = [&value](int32_t months) { return Interval{value.months / months * months, 0, 0}; };
  switch (field.unit) {
    case Unit::kDay: return Interval{value.months, value.days, 0};
    case Unit::kMonth: return whole(1);
    case Unit::kQuarter: return whole(3);
    case Unit::kYear: return whole(12);
    case Unit::kDecade: return whole(120);
    case Unit::kCentury: return whole(1200);
    case Unit::kMillennium: return whole(12'000);
    default: return CannotTruncate(field, "interval");
  }
}

}  // namespace tusk::sql::times

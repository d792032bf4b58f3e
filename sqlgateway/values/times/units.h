// The units of intervals, and the fields that extract and date_trunc take.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string_view>

namespace tusk::sql::times {

// The units up to kMillennium are lengths of time, in ascending order.
enum class Unit {
  kMicrosecond,
  kMillisecond,
  kSecond,
  kMinute,
  kHour,
  kDay,
  kWeek,
  kMonth,
  kQuarter,
  kYear,
  kDecade,
  kCentury,
  kMillennium,
  kZone,
  kZoneHour,
  kZoneMinute,
  kEpoch,
  kJulian,
  kDayOfWeek,
  kIsoDayOfWeek,
  kDayOfYear,
  kIsoYear,
};

// Accepts PostgreSQL's spellings in any letter case, such as h, hr, hrs, hour and hours.
std::optional<Unit> UnitNamed(std::string_view name);

}  // namespace tusk::sql::times

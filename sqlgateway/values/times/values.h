// The values of PostgreSQL's date and time types, and the proleptic Gregorian calendar over their whole range.
// Days and microseconds count from 1970-01-01, and infinity is the largest number, both as in the engine.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::times {

inline constexpr int64_t kMicrosPerSecond = 1'000'000, kMicrosPerMinute = 60 * kMicrosPerSecond,
                         kMicrosPerHour = 60 * kMicrosPerMinute, kMicrosPerDay = 24 * kMicrosPerHour;
inline constexpr int64_t kDaysBefore2000 = 10'957, kJulianDayOf1970 = 2'440'588;
inline constexpr int64_t kFirstDay = -kJulianDayOf1970, kLastDay = 2'145'042'905;  // 4714-11-24 BC and 5874897-12-31
inline constexpr int32_t kMaxOffsetSeconds = 16 * 3600 - 1;
inline constexpr int32_t kInfiniteDays = INT32_MAX;
inline constexpr int64_t kInfiniteMicros = INT64_MAX;

struct Date {
  int32_t days = 0;
  bool finite() const { return days > -kInfiniteDays && days < kInfiniteDays; }
};
struct Time {
  int64_t micros = 0;  // up to 24:00:00
};
struct TimeTz {
  int64_t micros = 0;
  int32_t offset_s = 0;  // east of Greenwich
};
struct Timestamp {
  int64_t micros = 0;
  bool finite() const { return micros > -kInfiniteMicros && micros < kInfiniteMicros; }
};
struct TimestampTz {
  int64_t micros = 0;
  bool finite() const { return Timestamp{micros}.finite(); }
};
struct Interval {
  int32_t months = 0, days = 0;
  int64_t micros = 0;
};

// Intermediate results have this type, so that only the final one needs a check of its range.
using Wide = __int128;

constexpr int64_t FloorDivide(int64_t a, int64_t b) { return a / b - (a % b < 0); }
constexpr int64_t FloorModulo(int64_t a, int64_t b) { return a % b + (a % b < 0 ? b : 0); }

// The year 0 is 1 BC.
struct CivilDate {
  int64_t year = 0;
  int month = 1, day = 1;
};
struct CivilTime {
  CivilDate date{};
  int64_t days = 0;    // the same date
  int64_t micros = 0;  // since midnight
};
// The fields of a time of day or a duration. All have the sign of the whole.
struct Clock {
  explicit constexpr Clock(int64_t all)
      : hour(all / kMicrosPerHour),
        minute(all / kMicrosPerMinute % 60),
        second(all / kMicrosPerSecond % 60),
        micros(all % kMicrosPerSecond) {}
  int64_t hour, minute, second, micros;
};
struct IsoWeek {
  int64_t year = 0, week = 0;
};

constexpr bool IsLeapYear(int64_t year) { return year % 4 == 0 && (year % 100 != 0 || year % 400 == 0); }
constexpr int DaysInMonth(int64_t year, int month) { return month == 2 ? 28 + IsLeapYear(year) : 30 + (month + month / 8) % 2; }
// Sunday is 0.
constexpr int Weekday(int64_t days) { return static_cast<int>(FloorModulo(days + 4, 7)); }
// Monday is 1, and Sunday is 7.
constexpr int IsoWeekday(int64_t days) { return static_cast<int>(FloorModulo(days + 3, 7)) + 1; }
// Returns the number that is written before AD or BC.
constexpr int64_t YearOfEra(int64_t year) { return year > 0 ? year : 1 - year; }

int64_t DaysOf(const CivilDate& date);
CivilDate CivilDateOf(int64_t days);
CivilTime CivilTimeOf(int64_t micros, int32_t offset_s = 0);
int64_t DayOfYear(int64_t days);
IsoWeek IsoWeekOf(int64_t days);
int64_t MondayOf(const IsoWeek& week);

inline constexpr std::string_view kWeekdayNames[] = {"Sunday",   "Monday", "Tuesday", "Wednesday",
                                                     "Thursday", "Friday", "Saturday"};

// Returns 22008, "WHAT out of range".
Status OutOfRange(std::string_view what);
// These return that error for a value outside the type's range.
Result<Date> CheckedDate(int64_t days);
Result<Timestamp> CheckedTimestamp(Wide micros);
Result<TimestampTz> CheckedTimestampTz(Wide micros);
Result<TimeTz> CheckedTimeTz(int64_t micros, int64_t offset_s);
Result<Interval> CheckedInterval(Wide months, Wide days, Wide micros);

// These apply a type's modifier, which is PostgreSQL's typmod or -1.
Result<Date> Fit(Date value, int32_t modifier);
Result<Time> Fit(Time value, int32_t modifier);
Result<TimeTz> Fit(TimeTz value, int32_t modifier);
Result<Timestamp> Fit(Timestamp value, int32_t modifier);
Result<TimestampTz> Fit(TimestampTz value, int32_t modifier);
Result<Interval> Fit(Interval value, int32_t modifier);

// The modifier of an interval has a set of these fields in its upper half, and the precision in its lower half.
inline constexpr int kMonthField = 1 << 1, kYearField = 1 << 2, kDayField = 1 << 3, kHourField = 1 << 10, kMinuteField = 1 << 11,
                     kSecondField = 1 << 12, kAllFields = 0x7FFF;
constexpr int IntervalFields(int32_t modifier) { return modifier < 0 ? kAllFields : modifier >> 16; }
// Returns the least significant of the fields.
int LastIntervalField(int32_t modifier);

}  // namespace tusk::sql::times

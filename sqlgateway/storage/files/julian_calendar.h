// Hive before 3.1 and Spark before 3.0 count days in a calendar that is Julian before 1582-10-15. SQL's calendar is Gregorian
// throughout, so the same date has another number there. Days count from 1970-01-01.
//
// Thread: pure functions.
#pragma once

#include <cstdint>

namespace tusk::sql::files {

inline constexpr int64_t kFirstGregorianDay = -141'427;

// Returns the day that has the same year, month and day of the month. A February 29 that only the Julian calendar has becomes
// March 1.
constexpr int64_t RebaseJulianDay(int64_t day) {
  if (day >= kFirstGregorianDay) return day;
  const auto floor_divide = [](int64_t a, int64_t b) { return a / b - (a % b < 0 ? 1 : 0); };
  // Years begin on March 1 here, so that a leap day is the last day of its year. These are the days of March 1 of the year 0.
  constexpr int64_t kJulianOrigin = -719'470, kGregorianOrigin = -719'468;
  const int64_t since_origin = day - kJulianOrigin, year = floor_divide(4 * since_origin + 3, 1461);
  return kGregorianOrigin + since_origin - floor_divide(year, 100) + floor_divide(year, 400);
}

}  // namespace tusk::sql::files

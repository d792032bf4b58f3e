// The fields of a datetime in its zone, and the way back to the instant. This is what datetime.cc and datetime_pattern.cc share.
//
// Errors: kInvalidArgument for an unknown zone, and beyond the year 100,000,000.
// Thread: pure functions.
#pragma once

#include <optional>

#include "common/text/calendar.h"
#include "common/text/scanner.h"
#include "sqlgateway/tools/pig/functions/datetime.h"

namespace tusk::sql::pig {

inline constexpr int64_t kMillisPerDay = 86'400'000;

struct LocalTime {
  text::CivilDate date{};
  int64_t days = 0;    // since 1970
  int64_t millis = 0;  // since midnight
  int32_t offset_s = 0;
  std::string abbreviation{};

  // Returns the field for which `letter` stands in a pattern, if that is a number.
  std::optional<int64_t> Field(char letter) const;
};

Result<LocalTime> LocalTimeOf(const Datetime& time);
// Of a time that occurs twice it returns the first. One that is skipped is an error if `strict`, and otherwise moves forward.
Result<Datetime> InstantOf(int64_t days, int64_t millis, std::string_view zone, bool strict);

// Takes Z or an offset such as +05, +0530 or +05:30, and returns the name of its zone.
std::optional<std::string> TakeOffset(text::Scanner* scanner);
std::string OffsetText(int32_t offset_s);

}  // namespace tusk::sql::pig

// Reads a time as Joda-Time's DateTimeFormat does, whose widths, defaults and ranges differ from those of the JDK.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/java/date_pattern.h"
#include "common/text/scanner.h"

namespace tusk::java {

struct JodaTime {
  int64_t days = 0;    // since 1970, in the zone
  int64_t millis = 0;  // since midnight
  // This is a name, which may be unknown, or an offset that TakeJodaOffsetSeconds reads.
  std::string zone{};
};

// `zone` applies if the text has none. A year of two digits is at most 80 years before `current_year`.
std::optional<JodaTime> ParseJodaTime(const DatePattern& pattern, std::string_view text, std::string_view zone,
                                      int64_t current_year);

// Takes Z or an offset such as +05, +0530 or +05:30.
std::optional<int32_t> TakeJodaOffsetSeconds(text::Scanner* scanner);

}  // namespace tusk::java

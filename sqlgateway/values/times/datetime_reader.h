// Assigns the tokens of a date or time to its fields.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string_view>

#include "sqlgateway/values/times/input.h"

namespace tusk::sql::times {

struct DatetimeFields {
  int infinity = 0;  // 1 or -1 if the value is infinite
  std::optional<int64_t> days{};
  int64_t micros = 0;  // since midnight, up to 24:00:00
  std::optional<ZoneReference> zone{};
};

// With `time_only`, the text must have a time and may have a date. Otherwise it must have a date, or be infinite.
Result<DatetimeFields> ReadDatetime(std::string_view text, bool time_only, std::string_view type_name, const Settings& settings,
                                    const Now& now);

}  // namespace tusk::sql::times

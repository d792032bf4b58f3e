// Reads times as Hive does. A time is a number of microseconds since 1970, without a time zone.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace tusk::sql::hive {

// Reads the text as CAST does: if the time of day is incomplete or invalid, the date alone counts. An offset is skipped.
std::optional<int64_t> ParseTimestamp(std::string_view text);

// Also accepts a time of day without a date.
std::optional<int64_t> ParseTimeOrTimestamp(std::string_view text);
// Accepts only a date with a whole time of day, as unix_timestamp does without a pattern.
std::optional<int64_t> ParseCompleteTimestamp(std::string_view text);

}  // namespace tusk::sql::hive

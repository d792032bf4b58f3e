// Dates and times of the years 1 to 9999, as BigQuery's clients write them. Nothing: it is none. Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

namespace tusk::sql::ingest {

inline constexpr int64_t kFirstDay = -719'162, kLastDay = 2'932'896;  // since 1970

std::optional<int64_t> ParseDate(std::string_view text);  // 2026-1-31: days since 1970
std::optional<int64_t> ParseTime(std::string_view text);  // 7:05[:09[.25]]: microseconds since midnight
// A date, and behind a blank or T a time: microseconds since 1970. With `zone` also Z, UTC or +02[:00] behind it.
std::optional<int64_t> ParseDatetime(std::string_view text, bool zone);

// Year, month, day, hour, minute and second in bits of their own, above 20 bits of microseconds.
std::optional<int64_t> UnpackDatetime(int64_t packed);
std::optional<int64_t> UnpackTime(int64_t packed);

}  // namespace tusk::sql::ingest

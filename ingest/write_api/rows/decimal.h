// Exact numbers. Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tusk::sql::ingest {

struct Decimal {
  __int128 unscaled = 0;
  bool rounded = false;  // half away from zero
  // This is the number of decimals of the text, as PostgreSQL counts them, if the last is a zero. Otherwise it is 0.
  int64_t padded_scale = 0;
};
// -12.5e3, times 10 to the power of `scale`. Nothing: it is no number, or has more than `precision` digits then; that is at most 38.
std::optional<Decimal> ParseDecimal(std::string_view text, int precision, int scale);

inline constexpr size_t kMaxDecimalBytes = 32;
// An integer in two's complement with its lowest byte first, of which so many digits are decimals. At most kMaxDecimalBytes.
std::string DecimalText(std::string_view bytes, int scale);

}  // namespace tusk::sql::ingest

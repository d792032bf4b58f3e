// The bounds of a column in one data file, widened so that they hold whichever engine has written the statistics.
//
// Thread: pure functions.
#pragma once

#include <chrono>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <variant>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

// A text, which is compared by its bytes, or a number. Booleans are 0 and 1, and dates and timestamps are microseconds since 1970.
using Bound = std::variant<long double, std::string>;
static_assert(std::numeric_limits<long double>::digits >= 64, "a bound must hold each 64-bit integer exactly");

// Writers pass decimals through doubles, and a double column may have been a float when its bounds were written. Whoever compares
// a bound of these types must allow for this relative error.
inline constexpr long double kDecimalBoundError = 1e-13L, kFloatBoundError = 1e-6L;

struct ColumnBounds {
  // Both are inclusive. One that is absent is not known.
  std::optional<Bound> low{}, high{};
  bool may_have_null = true, may_have_value = true;
};
ColumnBounds ReadBounds(const DataFile& file, const Field& column);

// Returns the number of rows that a scan of the file gives, or nothing if the log does not say.
std::optional<uint64_t> CountLiveRows(const DataFile& file);

// Reads a timestamp as the engine reports it or as a log has it.
std::optional<std::chrono::sys_time<std::chrono::microseconds>> ParseTimeBound(std::string_view text, bool has_zone);

}  // namespace tusk::sql::tables

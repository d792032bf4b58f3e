#include "ingest/databases/capture/numeric_width.h"

#include <algorithm>
#include <charconv>
#include <utility>

#include "ingest/databases/drivers/rows.h"

namespace tusk::databases::capture {
namespace {

constexpr size_t kMaxNumericPrecision = 1000;

// Each change rewrites the table, and the scale of PostgreSQL's quotients grows in steps of four.
size_t GrownTo(size_t present, int64_t needed) {
  return std::cmp_less_equal(needed, present) ? present : static_cast<size_t>(needed + 3) / 4 * 4;
}

}  // namespace

void NumericWidth::IncludeType(std::string_view type) {
  const std::optional<Digits> stored = NumericDigits(type);
  if (!stored || stored->scale < 0 || stored->scale > stored->precision) return;
  digits_ = std::max(digits_, static_cast<size_t>(stored->precision - stored->scale));
  decimals_ = std::max(decimals_, static_cast<size_t>(stored->scale));
}

bool NumericWidth::IncludeValue(std::string_view value) {
  int exponent = 0;
  if (const size_t mark = value.find_first_of("eE"); mark != value.npos) {
    const std::string_view power = value.substr(mark + (value.substr(mark + 1).starts_with('+') ? 2 : 1));
    if (std::from_chars(power.data(), power.data() + power.size(), exponent).ec != std::errc()) return false;
    value = value.substr(0, mark);
  }
  if (value.find_first_not_of("-+.0123456789") != value.npos) return true;
  const size_t point = std::min(value.find('.'), value.size()), first = std::min(value.find_first_not_of("-+0"), point);
  const size_t digits = GrownTo(digits_, static_cast<int64_t>(point - first) + exponent);
  const size_t decimals =
      GrownTo(decimals_, static_cast<int64_t>(point == value.size() ? 0 : value.find_last_not_of('0') - point) - exponent);
  if (digits + decimals > kMaxNumericPrecision) return false;
  digits_ = digits;
  decimals_ = decimals;
  return true;
}

std::string NumericWidth::Type() const {
  return *this == NumericWidth() ? "numeric"
                                 : "numeric(" + std::to_string(digits_ + decimals_) + "," + std::to_string(decimals_) + ")";
}

}  // namespace tusk::databases::capture

#include "ingest/databases/capture/numeric_width.h"

#include <algorithm>
#include <charconv>
#include <cstdint>
#include <optional>

#include "ingest/databases/drivers/rows.h"

namespace tusk::databases::capture {

void NumericWidth::IncludeType(std::string_view type) {
  is_long_ |= type == kLongNumericType;
  const std::optional<Digits> stored = NumericDigits(type);
  if (!stored) return;
  const int64_t digits = stored->precision - stored->scale, decimals = stored->scale;
  if (digits <= digits_ && decimals <= decimals_) return;
  is_long_ |= digits < digits_ || decimals < decimals_;
  short_type_ = type;
  digits_ = digits;
  decimals_ = decimals;
}

void NumericWidth::IncludeValue(std::string_view value) {
  int exponent = 0;
  if (const size_t mark = value.find_first_of("eE"); mark != value.npos) {
    const std::string_view power = value.substr(mark + (value.substr(mark + 1).starts_with('+') ? 2 : 1));
    if (std::from_chars(power.data(), power.data() + power.size(), exponent).ec != std::errc()) return;
    value = value.substr(0, mark);
  }
  if (value.find_first_not_of("-+.0123456789") != value.npos) return;
  const size_t point = std::min(value.find('.'), value.size()), first = std::min(value.find_first_not_of("-+0"), point);
  const auto decimals = static_cast<int64_t>(point == value.size() ? 0 : value.find_last_not_of('0') - point);
  is_long_ |= static_cast<int64_t>(point - first) + exponent > digits_ || decimals - exponent > decimals_;
}

}  // namespace tusk::databases::capture

// Decimal numbers as people write them: 1,234.5 or 1.234,5, also grouped by spaces or apostrophes. A negative number can have a
// trailing minus, parentheses or U+2212. The digits stay text, so no precision is lost.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>

namespace tusk::text {

struct DecimalNumber {
  bool negative = false;
  // The sign is absent, or a leading + or -.
  bool has_plain_sign = true;
  // The digits before the decimal separator, without group separators.
  std::string integer{};
  std::string_view group_separator{};
  std::string_view fraction{};

  // Returns the number as SQL reads it, such as -1234.5.
  std::string ToString() const;
};

// `decimal_separator` is '.' or ','. Every group after the first must have three digits, so 1.50 is not a number if it is ','.
std::optional<DecimalNumber> ParseDecimalNumber(std::string_view text, char decimal_separator);

}  // namespace tusk::text

// Chooses the type of a column that is a numeric without a precision at the source. Tusk's own holds 21 digits and 17 decimals.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace tusk::databases::capture {

// As a column's type, this stands for a numeric that is stored as a string, so that it holds any value with its own scale. A
// precision would not do, because it would pad every value with zeros.
inline constexpr char kLongNumericType[] = "long numeric";

class NumericWidth {
 public:
  void IncludeType(std::string_view type);
  // This ignores NaN and Infinity, which the column itself accepts or refuses.
  void IncludeValue(std::string_view value);
  std::string Type() const { return is_long_ ? kLongNumericType : short_type_; }
  bool operator==(const NumericWidth&) const = default;

 private:
  bool is_long_ = false;
  // Release 0.2.0 gave a column with long values a precision. It keeps that while its values fit.
  std::string short_type_ = "numeric";
  int64_t digits_ = 21, decimals_ = 17;
};

}  // namespace tusk::databases::capture

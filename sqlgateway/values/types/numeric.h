// A value of PostgreSQL's type numeric: a decimal number of arbitrary precision that remembers its scale, NaN, or an infinity.
//
// Values of up to 38 digits are computed in 128 bits, without allocation.
// Errors: PostgreSQL's, with their SQLSTATE. Sums and products may exceed the type's limits; CheckRange says whether they do.
// Thread: values.
#pragma once

#include <array>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::types {

using Int128 = __int128;
using Uint128 = unsigned __int128;

// The limits of the type, and the number of digits that always fit into an Int128.
inline constexpr int kMaxWholeDigits = 131072, kMaxNumericScale = 16383, kInt128Digits = 38;
// Results that cannot be exact have at least this many significant digits, and at most this scale.
inline constexpr int kMinSignificantDigits = 16, kMaxResultScale = 1000;

inline constexpr std::array<Int128, kInt128Digits + 1> kPowersOfTen = [] {
  std::array<Int128, kInt128Digits + 1> powers{1};
  for (size_t i = 1; i < powers.size(); ++i) powers[i] = powers[i - 1] * 10;
  return powers;
}();
constexpr Int128 TenToThe(int exponent) { return kPowersOfTen[static_cast<size_t>(exponent)]; }
// Returns 0 for zero.
int CountDigits(Uint128 magnitude);

enum class Rounding { kHalfAwayFromZero, kTowardZero, kFloor, kCeiling };

class Numeric {
 public:
  // In ascending order.
  enum class Kind : uint8_t { kMinusInfinity, kFinite, kInfinity, kNan };
  struct Big;  // numeric_big.h

  Numeric() = default;
  // The value unscaled * 10^-scale. The scale is not negative.
  explicit Numeric(Int128 unscaled, int scale = 0) : small_(unscaled), scale_(scale) {}
  explicit Numeric(Kind kind) : small_(kind == Kind::kInfinity ? 1 : kind == Kind::kMinusInfinity ? -1 : 0), kind_(kind) {}
  Numeric(Big unscaled, int scale);
  // The value digits * 10^-scale. A negative scale appends zeros.
  static Numeric FromDigits(bool is_negative, std::string_view digits, int scale);

  Kind kind() const { return kind_; }
  bool is_finite() const { return kind_ == Kind::kFinite; }
  bool is_nan() const { return kind_ == Kind::kNan; }
  bool is_zero() const { return is_finite() && small_ == 0; }
  int sign() const { return (small_ > 0) - (small_ < 0); }
  int scale() const { return scale_; }
  // Whether the value is finite and unscaled() holds its digits.
  bool is_small() const { return is_finite() && big_ == nullptr; }
  Int128 unscaled() const { return small_; }
  const Big* big() const { return big_.get(); }

  // Whether the number of decimals was chosen by a division, a root or the like, and not by the user. Arithmetic passes this on.
  bool is_approximate() const { return is_approximate_; }
  Numeric&& MarkApproximate(bool is = true) && {
    is_approximate_ = is;
    return std::move(*this);
  }

  // The unscaled magnitude in decimal; empty for zero.
  std::string Digits() const;
  int DigitCount() const;
  // The number of digits before the point: 3 for 123.4, 0 for 0.5, -1 for 0.05.
  int Exponent() const { return DigitCount() - scale_; }

 private:
  Int128 small_ = 0;  // only the sign if there is a big_
  std::shared_ptr<const Big> big_;
  int32_t scale_ = 0;
  Kind kind_ = Kind::kFinite;
  bool is_approximate_ = false;
};

Status NumericOverflow();
Status DivisionByZero();
Status CheckRange(const Numeric& value);

// Returns a negative number, zero or a positive number. NaN equals NaN, and is greater than everything else.
int Compare(const Numeric& left, const Numeric& right);

Numeric Negate(const Numeric& value);
Numeric Abs(const Numeric& value);
Numeric Add(const Numeric& left, const Numeric& right);
Numeric Subtract(const Numeric& left, const Numeric& right);
Numeric Multiply(const Numeric& left, const Numeric& right);

// The operator /, the function div and the operator %.
Result<Numeric> Divide(const Numeric& dividend, const Numeric& divisor);
Result<Numeric> DivideToInteger(const Numeric& dividend, const Numeric& divisor);
Result<Numeric> Remainder(const Numeric& dividend, const Numeric& divisor);
// Both are finite, and the divisor is not zero.
Numeric DivideToScale(const Numeric& dividend, const Numeric& divisor, int scale, Rounding rounding);

// Rounds or pads to `scale` decimals. A negative scale rounds to tens, hundreds and so on.
Numeric Rescale(const Numeric& value, int scale, Rounding rounding = Rounding::kHalfAwayFromZero);
// Removes the zeros at the end of the decimals.
Numeric TrimScale(const Numeric& value);
// Rounds as the type numeric(precision, scale) does, and fails if too many digits remain.
Result<Numeric> FitNumeric(const Numeric& value, int precision, int scale);

}  // namespace tusk::sql::types

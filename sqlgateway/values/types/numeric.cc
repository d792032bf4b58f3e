#include "sqlgateway/values/types/numeric.h"

#include <algorithm>
#include <bit>
#include <limits>
#include <utility>

#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/numeric_big.h"

namespace tusk::sql::types {
namespace {

using NumericKind = Numeric::Kind;

constexpr int kDigitsPerWord = 18;

Uint128 MagnitudeOf(Int128 value) { return value < 0 ? -static_cast<Uint128>(value) : static_cast<Uint128>(value); }

// Stores the digits followed by `zeros` zeros, unless they may be more than 38.
bool TryAppendZeros(const Numeric& value, int zeros, Int128* out) {
  if (!value.is_small() || zeros > kInt128Digits) return false;
  if (MagnitudeOf(value.unscaled()) >= static_cast<Uint128>(TenToThe(kInt128Digits - zeros))) return false;
  *out = value.unscaled() * TenToThe(zeros);
  return true;
}

// Whether a quotient that was truncated toward zero, and left a remainder, moves one step away from zero.
bool RoundsAwayFromZero(Rounding rounding, bool is_negative, bool is_at_least_half) {
  switch (rounding) {
    case Rounding::kHalfAwayFromZero: return is_at_least_half;
    case Rounding::kFloor: return is_negative;
    case Rounding::kCeiling: return !is_negative;
    default: return false;
  }
}

Int128 RoundedQuotient(Int128 dividend, Int128 divisor, Rounding rounding) {
  const bool is_negative = (dividend < 0) != (divisor < 0);
  const Uint128 top = MagnitudeOf(dividend), bottom = MagnitudeOf(divisor);
  Uint128 quotient = (top | bottom) >> 64 == 0 ? static_cast<uint64_t>(top) / static_cast<uint64_t>(bottom) : top / bottom;
  const Uint128 rest = top - quotient * bottom;
  if (rest != 0 && RoundsAwayFromZero(rounding, is_negative, rest >= bottom - rest)) ++quotient;
  return static_cast<Int128>(is_negative ? -quotient : quotient);
}

BigInteger RoundedQuotient(const BigInteger& dividend, const BigInteger& divisor, Rounding rounding) {
  const bool is_negative = (dividend.sign() < 0) != (divisor.sign() < 0);
  BigInteger quotient, rest;
  divide_qr(dividend, divisor, quotient, rest);
  if (!rest.is_zero() && RoundsAwayFromZero(rounding, is_negative, abs(rest) * 2 >= abs(divisor)))
    quotient += is_negative ? -1 : 1;
  return quotient;
}

Numeric InfinityWithSign(int sign) { return Numeric(sign > 0 ? NumericKind::kInfinity : NumericKind::kMinusInfinity); }

// The first group of four digits that is not zero, where the groups are counted from the point.
struct LeadingGroup {
  int position = 0;  // 0 is the group just before the point
  Int128 digits = 0;
};

LeadingGroup LeadingGroupOf(const Numeric& value) {
  if (value.is_zero()) return {};
  const int count = value.DigitCount(), exponent = count - value.scale();
  const int position = (exponent - 1) >> 2, surplus = count - (exponent - 4 * position);
  if (!value.is_small()) return {position, static_cast<int>(abs(value.big()->value) / BigPowerOfTen(surplus))};
  const Int128 magnitude = value.unscaled() * value.sign();
  return {position,
          surplus <= 0 ? magnitude * TenToThe(-surplus) : RoundedQuotient(magnitude, TenToThe(surplus), Rounding::kTowardZero)};
}

// PostgreSQL estimates the size of a quotient from the operands' leading groups, and aims at 16 significant digits.
int QuotientScale(const Numeric& dividend, const Numeric& divisor) {
  const LeadingGroup top = LeadingGroupOf(dividend), bottom = LeadingGroupOf(divisor);
  const int position = top.position - bottom.position - (top.digits <= bottom.digits ? 1 : 0);
  return std::min(std::max({kMinSignificantDigits - 4 * position, dividend.scale(), divisor.scale()}), kMaxResultScale);
}

// At least one operand is not finite, or the divisor is zero.
Result<Numeric> SpecialQuotient(const Numeric& dividend, const Numeric& divisor) {
  if (dividend.is_nan() || divisor.is_nan()) return Numeric(NumericKind::kNan);
  if (divisor.is_zero()) return DivisionByZero();
  if (dividend.is_finite()) return Numeric();
  return divisor.is_finite() ? InfinityWithSign(dividend.sign() * divisor.sign()) : Numeric(NumericKind::kNan);
}

bool HasFiniteQuotient(const Numeric& dividend, const Numeric& divisor) {
  return dividend.is_finite() && divisor.is_finite() && !divisor.is_zero();
}

}  // namespace

int CountDigits(Uint128 magnitude) {
  const auto high = static_cast<uint64_t>(magnitude >> 64), low = static_cast<uint64_t>(magnitude);
  const int bits = high != 0 ? 128 - std::countl_zero(high) : 64 - std::countl_zero(low);
  const int at_least = bits * 1233 >> 12;  // 1233 / 4096 is just below log10(2)
  return at_least + (magnitude >= static_cast<Uint128>(TenToThe(at_least)) ? 1 : 0);
}

BigInteger BigPowerOfTen(int exponent) {
  if (exponent <= kInt128Digits) return BigInteger(TenToThe(exponent));
  const BigInteger root = BigPowerOfTen(exponent / 2);
  return root * root * (exponent % 2 == 0 ? 1 : 10);
}

BigInteger UnscaledBig(const Numeric& value, int zeros) {
  BigInteger digits = value.is_small() ? BigInteger(value.unscaled()) : value.big()->value;
  if (zeros > 0) digits *= BigPowerOfTen(zeros);
  return digits;
}

Numeric::Numeric(Big unscaled, int scale) : small_(unscaled.value.sign()), scale_(scale) {
  const BigInteger magnitude = abs(unscaled.value);
  if (magnitude < BigInteger(TenToThe(kInt128Digits))) {
    small_ *= static_cast<Int128>(magnitude);
  } else {
    big_ = std::make_shared<const Big>(std::move(unscaled));
  }
}

Numeric Numeric::FromDigits(bool is_negative, std::string_view digits, int scale) {
  digits.remove_prefix(std::min(digits.find_first_not_of('0'), digits.size()));
  if (digits.empty()) return Numeric(0, std::max(scale, 0));
  const int zeros = std::max(-scale, 0);
  const auto read = [](std::string_view part) {
    Int128 number = 0;
    for (const char digit : part) number = number * 10 + (digit - '0');
    return number;
  };
  if (digits.size() + static_cast<size_t>(zeros) <= kInt128Digits)
    return Numeric(read(digits) * TenToThe(zeros) * (is_negative ? -1 : 1), scale + zeros);
  BigInteger number;
  for (size_t at = 0; at < digits.size(); at += kDigitsPerWord) {
    const std::string_view part = digits.substr(at, kDigitsPerWord);
    number *= static_cast<uint64_t>(kPowersOfTen[part.size()]);
    number += static_cast<uint64_t>(read(part));
  }
  return Numeric(Big{number * BigPowerOfTen(zeros) * (is_negative ? -1 : 1)}, scale + zeros);
}

std::string Numeric::Digits() const {
  if (big_ != nullptr) return abs(big_->value).str();
  Uint128 rest = MagnitudeOf(small_);
  std::string digits(static_cast<size_t>(CountDigits(rest)), '0');
  auto at = digits.rbegin();
  for (; rest >> 64 != 0; rest /= 10) *at++ = static_cast<char>('0' + static_cast<int>(rest % 10));
  for (auto word = static_cast<uint64_t>(rest); word != 0; word /= 10) *at++ = static_cast<char>('0' + word % 10);
  return digits;
}

int Numeric::DigitCount() const {
  if (big_ == nullptr) return CountDigits(MagnitudeOf(small_));
  const BigInteger magnitude = abs(big_->value);
  const int at_least = static_cast<int>(static_cast<double>(msb(magnitude)) * 0.30102999566398120) + 1;
  return at_least + (magnitude >= BigPowerOfTen(at_least) ? 1 : 0);
}

Status NumericOverflow() { return Refuse(sqlstate::kNumberOutOfRange, "value overflows numeric format"); }
Status DivisionByZero() { return Refuse(sqlstate::kDivisionByZero, "division by zero"); }

Status CheckRange(const Numeric& value) {
  const bool fits = value.scale() <= kMaxNumericScale && (value.big() == nullptr || value.Exponent() <= kMaxWholeDigits);
  return fits ? OkStatus() : NumericOverflow();
}

int Compare(const Numeric& left, const Numeric& right) {
  if (!left.is_finite() || !right.is_finite()) return static_cast<int>(left.kind()) - static_cast<int>(right.kind());
  return Subtract(left, right).sign();
}

Numeric Negate(const Numeric& value) {
  if (!value.is_finite()) return value.is_nan() ? value : InfinityWithSign(-value.sign());
  return (value.is_small() ? Numeric(-value.unscaled(), value.scale())
                           : Numeric(Numeric::Big{-value.big()->value}, value.scale()))
      .MarkApproximate(value.is_approximate());
}

Numeric Abs(const Numeric& value) { return value.sign() < 0 ? Negate(value) : value; }

Numeric Add(const Numeric& left, const Numeric& right) {
  if (!left.is_finite() || !right.is_finite()) {
    if (left.is_finite() || right.is_finite()) return left.is_finite() ? right : left;
    return left.kind() == right.kind() ? left : Numeric(NumericKind::kNan);
  }
  const int scale = std::max(left.scale(), right.scale());
  const bool is_approximate = left.is_approximate() || right.is_approximate();
  Int128 a = 0, b = 0, sum = 0;
  if (TryAppendZeros(left, scale - left.scale(), &a) && TryAppendZeros(right, scale - right.scale(), &b) &&
      !__builtin_add_overflow(a, b, &sum) && MagnitudeOf(sum) < static_cast<Uint128>(TenToThe(kInt128Digits))) {
    return Numeric(sum, scale).MarkApproximate(is_approximate);
  }
  return Numeric(Numeric::Big{UnscaledBig(left, scale - left.scale()) + UnscaledBig(right, scale - right.scale())}, scale)
      .MarkApproximate(is_approximate);
}

Numeric Subtract(const Numeric& left, const Numeric& right) { return Add(left, Negate(right)); }

Numeric Multiply(const Numeric& left, const Numeric& right) {
  if (!left.is_finite() || !right.is_finite()) {
    const int sign = left.sign() * right.sign();
    return sign == 0 ? Numeric(NumericKind::kNan) : InfinityWithSign(sign);
  }
  const int scale = left.scale() + right.scale();
  const bool is_small = left.is_small() && right.is_small() && left.DigitCount() + right.DigitCount() <= kInt128Digits;
  Numeric product = is_small ? Numeric(left.unscaled() * right.unscaled(), scale)
                             : Numeric(Numeric::Big{UnscaledBig(left) * UnscaledBig(right)}, scale);
  if (scale > kMaxNumericScale) product = Rescale(product, kMaxNumericScale);
  return std::move(product).MarkApproximate(left.is_approximate() || right.is_approximate());
}

Numeric DivideToScale(const Numeric& dividend, const Numeric& divisor, int scale, Rounding rounding) {
  const int shift = scale + divisor.scale() - dividend.scale();
  const int top_zeros = std::max(shift, 0), bottom_zeros = std::max(-shift, 0);
  Int128 top = 0, bottom = 0;
  if (TryAppendZeros(dividend, top_zeros, &top) && TryAppendZeros(divisor, bottom_zeros, &bottom))
    return Numeric(RoundedQuotient(top, bottom, rounding), scale);
  return Numeric(Numeric::Big{RoundedQuotient(UnscaledBig(dividend, top_zeros), UnscaledBig(divisor, bottom_zeros), rounding)},
                 scale);
}

Result<Numeric> Divide(const Numeric& dividend, const Numeric& divisor) {
  if (!HasFiniteQuotient(dividend, divisor)) return SpecialQuotient(dividend, divisor);
  return DivideToScale(dividend, divisor, QuotientScale(dividend, divisor), Rounding::kHalfAwayFromZero).MarkApproximate();
}

Result<Numeric> DivideToInteger(const Numeric& dividend, const Numeric& divisor) {
  if (!HasFiniteQuotient(dividend, divisor)) return SpecialQuotient(dividend, divisor);
  return DivideToScale(dividend, divisor, 0, Rounding::kTowardZero);
}

Result<Numeric> Remainder(const Numeric& dividend, const Numeric& divisor) {
  if (dividend.is_nan() || divisor.is_nan()) return Numeric(NumericKind::kNan);
  if (divisor.is_zero()) return DivisionByZero();
  if (!dividend.is_finite()) return Numeric(NumericKind::kNan);
  if (!divisor.is_finite()) return dividend;
  return Subtract(dividend, Multiply(DivideToScale(dividend, divisor, 0, Rounding::kTowardZero), divisor));
}

Numeric Rescale(const Numeric& value, int scale, Rounding rounding) {
  if (!value.is_finite()) return value;
  if (scale == value.scale()) return Numeric(value).MarkApproximate(false);
  if (scale >= 0) return DivideToScale(value, Numeric(1), scale, rounding);
  const Numeric unit = Numeric::FromDigits(false, "1", scale);
  return Multiply(DivideToScale(value, unit, 0, rounding), unit);
}

Numeric TrimScale(const Numeric& value) {
  if (!value.is_finite()) return value;
  int scale = value.scale();
  if (!value.is_small()) {
    std::string digits = value.Digits();
    for (; scale > 0 && digits.ends_with('0'); --scale) digits.pop_back();
    return Numeric::FromDigits(value.sign() < 0, digits, scale).MarkApproximate(value.is_approximate());
  }
  // A number is a multiple of 10^n only if it is one of 2^n, which saves most of the divisions.
  Int128 digits = value.unscaled();
  for (const int step : {32, 16, 8, 4, 2, 1}) {
    if (step > scale || (static_cast<uint64_t>(digits) & ((uint64_t{1} << step) - 1)) != 0) continue;
    const Int128 shorter = RoundedQuotient(digits, TenToThe(step), Rounding::kTowardZero);
    if (shorter * TenToThe(step) != digits) continue;
    digits = shorter;
    scale -= step;
  }
  return Numeric(digits, digits == 0 ? 0 : scale).MarkApproximate(value.is_approximate());
}

Result<Numeric> FitNumeric(const Numeric& value, int precision, int scale) {
  if (value.is_nan()) return value;
  const int whole_digits = precision - scale;
  Numeric rounded = Rescale(value, scale);
  if (rounded.is_finite() && (rounded.is_zero() || rounded.Exponent() <= whole_digits)) return rounded;
  const std::string limit = whole_digits == 0 ? "1" : "10^" + std::to_string(whole_digits);
  return ToStatus({std::string(sqlstate::kNumberOutOfRange), "numeric field overflow",
                   "A field with precision " + std::to_string(precision) + ", scale " + std::to_string(scale) +
                       (value.is_finite() ? " must round to an absolute value less than " + limit + "."
                                          : " cannot hold an infinite value.")});
}

}  // namespace tusk::sql::types

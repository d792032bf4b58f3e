#include "sqlgateway/values/types/numeric_math.h"

#include <algorithm>
#include <bit>
#include <cmath>
#include <numbers>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/number_text.h"
#include "sqlgateway/values/types/numeric_big.h"

namespace tusk::sql::types {
namespace {

constexpr std::string_view kInvalidLogarithmArgument = "2201E", kInvalidPowerArgument = "2201F";

// PostgreSQL computes e^x only below this x.
constexpr double kMaxExponentialArgument = 6000;
constexpr int kGuardDigits = 16;

// The transcendental functions compute with binary fixed-point numbers: integers that are scaled by 2^bits.
int BitsForDecimals(int decimals) { return (std::max(decimals, 0) + kGuardDigits) * 10 / 3; }

BigInteger ToFixedPoint(const Numeric& value, int bits) { return (UnscaledBig(value) << bits) / BigPowerOfTen(value.scale()); }

Numeric RatioToScale(BigInteger top, BigInteger bottom, int scale) {
  return DivideToScale(Numeric(Numeric::Big{std::move(top)}, 0), Numeric(Numeric::Big{std::move(bottom)}, 0), scale,
                       Rounding::kHalfAwayFromZero)
      .MarkApproximate();
}

// Halves x until its Taylor series converges quickly, and squares the sum as often. x is not negative.
BigInteger FixedPointExp(const BigInteger& x, int bits) {
  if (x.is_zero()) return BigInteger(1) << bits;
  const int halvings = std::max(static_cast<int>(msb(x)) - bits + static_cast<int>(std::sqrt(bits)), 0);
  const int working = bits + halvings;  // with this many bits, the same integer means x / 2^halvings
  BigInteger term = BigInteger(1) << working, sum = term;
  for (unsigned n = 1; !term.is_zero(); ++n) {
    term = (term * x >> working) / n;
    sum += term;
  }
  for (int i = 0; i < halvings; ++i) sum = sum * sum >> working;
  return sum >> halvings;
}

// Halley's iteration for e^y = x, which triples the correct bits in each step. x is between 1 and 4.
BigInteger FixedPointLnOfMantissa(const BigInteger& x, int bits) {
  constexpr int kStartBits = 48;
  const double start = std::log(std::ldexp(static_cast<double>(static_cast<uint64_t>(x >> (bits - kStartBits))), -kStartBits));
  BigInteger y = BigInteger(static_cast<uint64_t>(std::ldexp(std::max(start, 0.0), kStartBits))) << (bits - kStartBits);
  for (int correct = kStartBits - 2; correct < bits; correct *= 3) {
    const BigInteger power = FixedPointExp(y, bits);
    y += ((x - power) << (bits + 1)) / (x + power);
    if (y.sign() < 0) y = 0;
  }
  return y;
}

BigInteger FixedPointLnOfTwo(int bits) {
  constexpr int kKeptBits = 512;
  static const BigInteger kKept = FixedPointLnOfMantissa(BigInteger(2) << kKeptBits, kKeptBits);
  return bits <= kKeptBits ? kKept >> (kKeptBits - bits) : FixedPointLnOfMantissa(BigInteger(2) << bits, bits);
}

// The value is finite and positive.
BigInteger FixedPointLn(const Numeric& value, int bits) {
  if (Compare(value, Numeric(1)) == 0) return 0;
  const BigInteger top = UnscaledBig(value), bottom = BigPowerOfTen(value.scale());
  const int twos = static_cast<int>(msb(top)) - static_cast<int>(msb(bottom)) - 1, shift = bits - twos;
  const BigInteger mantissa = (shift >= 0 ? top << shift : top >> -shift) / bottom;
  return FixedPointLnOfMantissa(mantissa, bits) + FixedPointLnOfTwo(bits) * twos;
}

Numeric ExpToScale(const BigInteger& x, int bits, int scale) {
  const BigInteger power = FixedPointExp(abs(x), bits), one = BigInteger(1) << bits;
  return x.sign() < 0 ? RatioToScale(one, power, scale) : RatioToScale(power, one, scale);
}

// Values beyond the range of double become zero or infinite.
double EstimateAsDouble(const Numeric& value) {
  const Result<double> estimate = NumericToFloat<double>(value);
  return estimate.ok() ? *estimate : value.sign() * (value.Exponent() > 0 ? HUGE_VAL : 0);
}

// The digits of a value that is not zero, as a number from 0.1 to 1.
double LeadingDigitsOf(const Numeric& value) { return *ParseFloat<double>("0." + value.Digits().substr(0, 17)); }

bool IsNearOne(const Numeric& value) { return Compare(value, Numeric(9, 1)) >= 0 && Compare(value, Numeric(11, 1)) <= 0; }

double EstimateLn(const Numeric& value) {
  if (IsNearOne(value)) return std::log1p(EstimateAsDouble(Subtract(value, Numeric(1))));
  return std::log(LeadingDigitsOf(value)) + value.Exponent() * std::numbers::ln10;
}

// The position of the logarithm's first digit, as PostgreSQL estimates it: 0 for the units.
int LnMagnitude(const Numeric& value) {
  if (!IsNearOne(value)) return static_cast<int>(std::log10(std::fabs(EstimateLn(value))));
  const Numeric distance = Subtract(value, Numeric(1));
  return distance.is_zero() ? 0 : distance.Exponent() - 1;
}

int ScaleForMagnitude(int magnitude, int least_scale) {
  return std::min(std::max(kMinSignificantDigits - magnitude, least_scale), kMaxResultScale);
}

bool IsWholeNumber(const Numeric& value) { return !value.is_finite() || TrimScale(value).scale() == 0; }
bool IsOddNumber(const Numeric& value) { return value.is_finite() && !Remainder(value, Numeric(2))->is_zero(); }

// Squares and multiplies, and drops digits only when there are more than the result needs. The base is positive.
Result<Numeric> IntegerPower(const Numeric& base, int32_t exponent, int scale) {
  const double magnitude = EstimateLn(base) * exponent * std::numbers::log10e;
  if (magnitude > kMaxWholeDigits + 1) return NumericOverflow();
  if (magnitude < -scale - 2) return Numeric(0, scale);
  const int kept_digits = static_cast<int>(magnitude) + scale + 2 * kGuardDigits;
  BigInteger digits = 1;
  int64_t decimals = 0;
  const auto shorten = [&] {
    const int surplus = static_cast<int>(static_cast<double>(msb(digits)) * 0.30103) - kept_digits;
    if (surplus <= 0) return;
    digits /= BigPowerOfTen(surplus);
    decimals -= surplus;
  };
  const BigInteger factor = UnscaledBig(base);
  const auto count = static_cast<uint64_t>(std::abs(int64_t{exponent}));
  for (uint64_t bit = std::bit_floor(count); bit != 0; bit >>= 1) {
    digits *= digits;
    decimals *= 2;
    if ((count & bit) != 0) {
      digits *= factor;
      decimals += base.scale();
    }
    shorten();
  }
  BigInteger top = digits * BigPowerOfTen(static_cast<int>(std::max<int64_t>(-decimals, 0)));
  BigInteger bottom = BigPowerOfTen(static_cast<int>(std::max<int64_t>(decimals, 0)));
  if (exponent < 0) top.swap(bottom);
  return RatioToScale(std::move(top), std::move(bottom), scale);
}

// The base is positive.
Result<Numeric> RealPower(const Numeric& base, const Numeric& exponent) {
  const int exponent_digits = std::max(exponent.Exponent(), 0);
  const bool is_one = Compare(base, Numeric(1)) == 0;
  // The product of the logarithm and the exponent can be moderate even if both are beyond the range of double.
  double estimate = EstimateLn(base) * EstimateAsDouble(exponent);
  if (is_one) {
    estimate = 0;
  } else if (IsNearOne(base) && LnMagnitude(base) < -2 * kGuardDigits) {
    estimate = EstimateAsDouble(Multiply(Subtract(base, Numeric(1)), exponent));
  }
  if (estimate >= kMaxExponentialArgument) return NumericOverflow();
  if (estimate <= -kMaxExponentialArgument) return Numeric(0, kMaxResultScale);
  const int magnitude = static_cast<int>(estimate * std::numbers::log10e);
  const int scale = ScaleForMagnitude(magnitude, std::max(base.scale(), exponent.scale()));
  if (is_one) return Rescale(base, scale);
  const int bits = BitsForDecimals(scale + std::max(magnitude, 0) + exponent_digits);
  return ExpToScale(FixedPointLn(base, bits) * UnscaledBig(exponent) / BigPowerOfTen(exponent.scale()), bits, scale);
}

// At least one operand is infinite, and neither is NaN. The results are those of POSIX's pow.
Numeric InfinitePower(const Numeric& base, const Numeric& exponent) {
  const int size = Compare(Abs(base), Numeric(1));
  if (size == 0 || exponent.is_zero()) return Numeric(1);
  if ((size > 0) != (exponent.sign() > 0)) return Numeric();
  return Numeric(base.sign() < 0 && IsOddNumber(exponent) ? Numeric::Kind::kMinusInfinity : Numeric::Kind::kInfinity);
}

}  // namespace

Status CheckSquareRoot(int sign) {
  return sign < 0 ? Refuse(kInvalidPowerArgument, "cannot take square root of a negative number") : OkStatus();
}

Status CheckLogarithm(int sign) {
  if (sign > 0) return OkStatus();
  return Refuse(kInvalidLogarithmArgument,
                sign == 0 ? "cannot take logarithm of zero" : "cannot take logarithm of a negative number");
}

Status CheckPower(int base_sign, int exponent_sign, bool is_integer_exponent) {
  if (base_sign == 0 && exponent_sign < 0) return Refuse(kInvalidPowerArgument, "zero raised to a negative power is undefined");
  if (base_sign < 0 && !is_integer_exponent)
    return Refuse(kInvalidPowerArgument, "a negative number raised to a non-integer power yields a complex result");
  return OkStatus();
}

Numeric SquareRootToScale(const Numeric& value, int scale) {
  // The integer root has one more decimal than the result, which decides the rounding.
  const Numeric square = Rescale(value, 2 * (scale + 1), Rounding::kTowardZero);
  if (!square.is_small()) return Rescale(Numeric(Numeric::Big{sqrt(square.big()->value)}, scale + 1), scale).MarkApproximate();
  auto root = static_cast<Int128>(std::sqrt(static_cast<long double>(square.unscaled())));
  while (root * root > square.unscaled()) --root;
  while ((root + 1) * (root + 1) <= square.unscaled()) ++root;
  return Rescale(Numeric(root, scale + 1), scale).MarkApproximate();
}

Result<Numeric> SquareRoot(const Numeric& value) {
  TUSK_TRY(CheckSquareRoot(value.sign()));
  if (!value.is_finite()) return value;
  const int groups_of_four = value.is_zero() ? 1 : ((value.Exponent() - 1) >> 2) + 1;
  return SquareRootToScale(value, ScaleForMagnitude(2 * groups_of_four - 1, value.scale()));
}

Result<Numeric> Exponential(const Numeric& value) {
  if (!value.is_finite()) return value.sign() < 0 ? Numeric() : value;
  const double estimate = EstimateAsDouble(value);
  if (estimate >= kMaxExponentialArgument) return NumericOverflow();
  if (estimate <= -kMaxExponentialArgument) return Numeric(0, kMaxResultScale);
  const int magnitude = static_cast<int>(estimate * std::numbers::log10e), scale = ScaleForMagnitude(magnitude, value.scale());
  const int bits = BitsForDecimals(scale + std::max(magnitude, 0));
  return ExpToScale(ToFixedPoint(value, bits), bits, scale);
}

Result<Numeric> NaturalLogarithm(const Numeric& value) {
  if (value.is_nan()) return value;
  TUSK_TRY(CheckLogarithm(value.sign()));
  if (!value.is_finite()) return value;
  const int scale = ScaleForMagnitude(LnMagnitude(value), value.scale()), bits = BitsForDecimals(scale);
  return RatioToScale(FixedPointLn(value, bits), BigInteger(1) << bits, scale);
}

Result<Numeric> Logarithm(const Numeric& base, const Numeric& value) {
  if (base.is_nan() || value.is_nan()) return Numeric(Numeric::Kind::kNan);
  TUSK_TRY(CheckLogarithm(base.sign()));
  TUSK_TRY(CheckLogarithm(value.sign()));
  if (!base.is_finite()) return value.is_finite() ? Numeric() : Numeric(Numeric::Kind::kNan);
  if (!value.is_finite()) return value;
  if (Compare(base, Numeric(1)) == 0) return DivisionByZero();
  const int base_magnitude = LnMagnitude(base), magnitude = LnMagnitude(value) - base_magnitude;
  const int scale = ScaleForMagnitude(magnitude, std::max(base.scale(), value.scale()));
  const int bits = BitsForDecimals(scale + std::max(magnitude, 0) + std::max(-base_magnitude, 0));
  return RatioToScale(FixedPointLn(value, bits), FixedPointLn(base, bits), scale);
}

Result<Numeric> Power(const Numeric& base, const Numeric& exponent) {
  if (base.is_nan() || exponent.is_nan())
    return exponent.is_zero() || Compare(base, Numeric(1)) == 0 ? Numeric(1) : Numeric(Numeric::Kind::kNan);
  const bool is_whole = IsWholeNumber(exponent);
  TUSK_TRY(CheckPower(base.sign(), exponent.sign(), is_whole));
  if (!base.is_finite() || !exponent.is_finite()) return InfinitePower(base, exponent);
  const Result<int32_t> count = NumericToInteger<int32_t>(exponent);
  const bool is_count = is_whole && count.ok();
  const int count_scale = ScaleForMagnitude(0, base.scale());
  if (base.is_zero()) return Rescale(Numeric(exponent.is_zero() ? 1 : 0), is_count ? count_scale : kMinSignificantDigits);
  TUSK_ASSIGN(const Numeric power, is_count ? IntegerPower(Abs(base), *count, count_scale) : RealPower(Abs(base), exponent));
  return base.sign() < 0 && IsOddNumber(exponent) ? Negate(power) : power;
}

Result<Numeric> Factorial(int64_t number) {
  constexpr int64_t kLargestThatFits = 32177;
  if (number < 0) return Refuse(sqlstate::kNumberOutOfRange, "factorial of a negative number is undefined");
  if (number > kLargestThatFits) return NumericOverflow();
  BigInteger product = 1;
  for (; number > 1; --number) product *= number;
  return Numeric(Numeric::Big{std::move(product)}, 0);
}

Numeric GreatestCommonDivisor(const Numeric& left, const Numeric& right) {
  if (!left.is_finite() || !right.is_finite()) return Numeric(Numeric::Kind::kNan);
  const int scale = std::max(left.scale(), right.scale());
  BigInteger a = abs(UnscaledBig(left, scale - left.scale())), b = abs(UnscaledBig(right, scale - right.scale()));
  while (!b.is_zero()) {
    a %= b;
    a.swap(b);
  }
  return Numeric(Numeric::Big{std::move(a)}, scale);
}

Numeric LeastCommonMultiple(const Numeric& left, const Numeric& right) {
  const Numeric divisor = GreatestCommonDivisor(left, right);
  if (divisor.sign() == 0) return divisor;
  return Rescale(Abs(Multiply(DivideToScale(left, divisor, 0, Rounding::kTowardZero), right)), divisor.scale());
}

}  // namespace tusk::sql::types

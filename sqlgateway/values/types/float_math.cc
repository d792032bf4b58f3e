#include "sqlgateway/values/types/float_math.h"

#include <algorithm>
#include <numbers>

#include "common/base/try.h"
#include "sqlgateway/values/protocol/sql_error.h"
#include "sqlgateway/values/types/numeric_math.h"

namespace tusk::sql::types {
namespace {

constexpr std::string_view kInvalidBucketArgument = "2201G";
constexpr double kRadiansPerDegree = std::numbers::pi / 180;

int SignOfFloat(double value) { return (value > 0) - (value < 0); }

// Returns the result if the argument is in the function's domain. NaN is in every domain.
Result<double> WithinDomain(bool is_outside, double result) {
  if (is_outside) return Refuse(sqlstate::kNumberOutOfRange, "input is out of range");
  return result;
}

Result<double> CheckedLogarithm(double value, double result) {
  if (!std::isnan(value)) TUSK_TRY(CheckLogarithm(SignOfFloat(value)));
  return result;
}

// The functions in degrees are exact where their results are simple fractions, such as sind(30). To that end, they divide by
// the C library's own result for that angle. This keeps the compiler from computing such a result with more precision.
double AtRunTime(double value) {
  const volatile double copy = value;
  return copy;
}

double SineUpTo30(double degrees) {
  return std::sin(degrees * kRadiansPerDegree) / std::sin(AtRunTime(30) * kRadiansPerDegree) / 2;
}
double CosineUpTo60(double degrees) {
  return 1 - (1 - std::cos(degrees * kRadiansPerDegree)) / (1 - std::cos(AtRunTime(60) * kRadiansPerDegree)) / 2;
}

struct UnitCirclePoint {
  double sine, cosine;
};

UnitCirclePoint PointAtDegrees(double degrees) {
  degrees = std::fmod(degrees, 360);
  double sine_sign = degrees < 0 ? -1 : 1, cosine_sign = 1;
  degrees = degrees < 0 ? -degrees : degrees;
  if (degrees > 180) {
    degrees = 360 - degrees;
    sine_sign = -sine_sign;
  }
  if (degrees > 90) {
    degrees = 180 - degrees;
    cosine_sign = -1;
  }
  return {sine_sign * (degrees <= 30 ? SineUpTo30(degrees) : CosineUpTo60(90 - degrees)),
          cosine_sign * (degrees <= 60 ? CosineUpTo60(degrees) : SineUpTo30(90 - degrees))};
}

// Adding zero turns a negative zero into a positive one.
double TangentInDegrees(double degrees) {
  const UnitCirclePoint point = PointAtDegrees(degrees), diagonal = PointAtDegrees(45);
  return point.sine / point.cosine / (diagonal.sine / diagonal.cosine) + 0.0;
}
double CotangentInDegrees(double degrees) {
  const UnitCirclePoint point = PointAtDegrees(degrees), diagonal = PointAtDegrees(45);
  return point.cosine / point.sine / (diagonal.cosine / diagonal.sine) + 0.0;
}

double ArcSineUpToHalf(double ratio) { return std::asin(ratio) / std::asin(AtRunTime(0.5)) * 30; }
double ArcCosineFromHalf(double ratio) { return std::acos(ratio) / std::acos(AtRunTime(0.5)) * 60; }
double ArcSineInDegrees(double ratio) {
  if (ratio < 0) return -ArcSineInDegrees(-ratio);
  return ratio <= 0.5 ? ArcSineUpToHalf(ratio) : 90 - ArcCosineFromHalf(ratio);
}
double ArcCosineInDegrees(double ratio) { return ratio > 0.5 ? ArcCosineFromHalf(ratio) : 90 - ArcSineInDegrees(ratio); }
double EighthsToDegrees(double radians) { return radians / std::atan(AtRunTime(1)) * 45; }

using FloatResult = Result<double>;
constexpr FloatFunction kFloatFunctions[] = {
    {"sign", [](double x) -> FloatResult { return static_cast<double>(SignOfFloat(x)); }},
    {"sqrt",
     [](double x) -> FloatResult {
       TUSK_TRY(CheckSquareRoot(SignOfFloat(x)));
       return std::sqrt(x);
     }},
    {"cbrt", [](double x) -> FloatResult { return std::cbrt(x); }},
    {"exp", [](double x) { return CheckFloat(std::exp(x), std::isinf(x), std::isinf(x)); }},
    {"ln", [](double x) { return CheckedLogarithm(x, std::log(x)); }},
    {"log10", [](double x) { return CheckedLogarithm(x, std::log10(x)); }},
    {"degrees", [](double x) { return DivideFloats(x, kRadiansPerDegree); }},
    {"radians", [](double x) { return MultiplyFloats(x, kRadiansPerDegree); }},
    {"sin", [](double x) { return WithinDomain(std::isinf(x), std::sin(x)); }},
    {"cos", [](double x) { return WithinDomain(std::isinf(x), std::cos(x)); }},
    {"tan", [](double x) { return WithinDomain(std::isinf(x), std::tan(x)); }},
    {"cot", [](double x) { return WithinDomain(std::isinf(x), 1 / std::tan(x)); }},
    {"asin", [](double x) { return WithinDomain(std::fabs(x) > 1, std::asin(x)); }},
    {"acos", [](double x) { return WithinDomain(std::fabs(x) > 1, std::acos(x)); }},
    {"atan", [](double x) -> FloatResult { return std::atan(x); }},
    {"sind", [](double x) { return WithinDomain(std::isinf(x), PointAtDegrees(x).sine); }},
    {"cosd", [](double x) { return WithinDomain(std::isinf(x), PointAtDegrees(x).cosine); }},
    {"tand", [](double x) { return WithinDomain(std::isinf(x), TangentInDegrees(x)); }},
    {"cotd", [](double x) { return WithinDomain(std::isinf(x), CotangentInDegrees(x)); }},
    {"asind", [](double x) { return WithinDomain(std::fabs(x) > 1, ArcSineInDegrees(x)); }},
    {"acosd", [](double x) { return WithinDomain(std::fabs(x) > 1, ArcCosineInDegrees(x)); }},
    {"atand", [](double x) -> FloatResult { return EighthsToDegrees(std::atan(x)); }},
    {"sinh", [](double x) -> FloatResult { return std::sinh(x); }},
    {"cosh", [](double x) -> FloatResult { return std::cosh(x); }},
    {"tanh", [](double x) -> FloatResult { return std::tanh(x); }},
    {"asinh", [](double x) -> FloatResult { return std::asinh(x); }},
    {"acosh", [](double x) { return WithinDomain(x < 1, std::acosh(x)); }},
    {"atanh", [](double x) { return WithinDomain(std::fabs(x) > 1, std::atanh(x)); }},
};

Status CheckBuckets(int32_t count, bool has_nan, bool are_bounds_finite, bool are_bounds_equal) {
  if (count <= 0) return Refuse(kInvalidBucketArgument, "count must be greater than zero");
  if (has_nan) return Refuse(kInvalidBucketArgument, "operand, lower bound, and upper bound cannot be NaN");
  if (!are_bounds_finite) return Refuse(kInvalidBucketArgument, "lower and upper bounds must be finite");
  if (are_bounds_equal) return Refuse(kInvalidBucketArgument, "lower bound cannot equal upper bound");
  return OkStatus();
}

}  // namespace

Status FloatOverflow() { return Refuse(sqlstate::kNumberOutOfRange, "value out of range: overflow"); }
Status FloatUnderflow() { return Refuse(sqlstate::kNumberOutOfRange, "value out of range: underflow"); }

Result<float> NarrowFloat(double value) { return CheckFloat(static_cast<float>(value), std::isinf(value), value == 0); }

Result<double> FloatPower(double base, double exponent) {
  if (!std::isnan(base) && !std::isnan(exponent))
    TUSK_TRY(CheckPower(SignOfFloat(base), SignOfFloat(exponent), std::floor(exponent) == exponent));
  const bool has_infinity = std::isinf(base) || std::isinf(exponent);
  return CheckFloat(std::pow(base, exponent), has_infinity, has_infinity || base == 0);
}

std::span<const FloatFunction> FloatFunctions() { return kFloatFunctions; }

double ArcTangentInDegrees(double y, double x) { return EighthsToDegrees(std::atan2(y, x)); }

Result<int32_t> FloatBucket(double value, double low, double high, int32_t count) {
  TUSK_TRY(CheckBuckets(count, std::isnan(value) || std::isnan(low) || std::isnan(high), !std::isinf(low) && !std::isinf(high),
                        low == high));
  if (low > high) return FloatBucket(-value, -low, -high, count);
  if (value < low) return 0;
  if (value >= high) return FloatToInteger<int32_t>(count + 1.0);
  double position = count * (value - low) / (high - low);
  if (!std::isfinite(position) || std::isinf(high - low)) position = count * ((value / 2 - low / 2) / (high / 2 - low / 2));
  return FloatToInteger<int32_t>(std::floor(position + 1));
}

Result<int32_t> NumericBucket(const Numeric& value, const Numeric& low, const Numeric& high, int32_t count) {
  TUSK_TRY(CheckBuckets(count, value.is_nan() || low.is_nan() || high.is_nan(), low.is_finite() && high.is_finite(),
                        Compare(low, high) == 0));
  if (Compare(low, high) > 0) return NumericBucket(Negate(value), Negate(low), Negate(high), count);
  if (Compare(value, low) < 0) return 0;
  const Numeric before = Compare(value, high) >= 0 ? Numeric(count)
                                                   : DivideToScale(Multiply(Subtract(value, low), Numeric(count)),
                                                                   Subtract(high, low), 0, Rounding::kFloor);
  return NumericToInteger<int32_t>(Add(before, Numeric(1)));
}

}  // namespace tusk::sql::types

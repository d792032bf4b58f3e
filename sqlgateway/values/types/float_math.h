// PostgreSQL's operators and functions of floating-point numbers and of integers, where they differ from those of C.
//
// Errors: PostgreSQL's, with their SQLSTATE. Thread: pure functions.
#pragma once

#include <cmath>
#include <cstdint>
#include <limits>
#include <span>

#include "common/base/result.h"
#include "sqlgateway/values/types/number_text.h"

namespace tusk::sql::types {

Status FloatOverflow();
Status FloatUnderflow();

// An infinity or a zero is an error unless the operands explain it.
template <class Float>
Result<Float> CheckFloat(Float result, bool may_be_infinite, bool may_be_zero) {
  if (std::isinf(result) && !may_be_infinite) [[unlikely]]
    return FloatOverflow();
  if (result == 0 && !may_be_zero) [[unlikely]]
    return FloatUnderflow();
  return result;
}

template <class Float>
Result<Float> AddFloats(Float a, Float b) {
  return CheckFloat<Float>(a + b, std::isinf(a) || std::isinf(b), true);
}
template <class Float>
Result<Float> SubtractFloats(Float a, Float b) {
  return CheckFloat<Float>(a - b, std::isinf(a) || std::isinf(b), true);
}
template <class Float>
Result<Float> MultiplyFloats(Float a, Float b) {
  return CheckFloat<Float>(a * b, std::isinf(a) || std::isinf(b), a == 0 || b == 0);
}
template <class Float>
Result<Float> DivideFloats(Float a, Float b) {
  if (b == 0 && !std::isnan(a)) return DivisionByZero();
  return CheckFloat<Float>(a / b, std::isinf(a), a == 0 || std::isinf(b));
}

Result<float> NarrowFloat(double value);

// Halves go to the even neighbor.
template <class Integer>
Result<Integer> FloatToInteger(double value) {
  constexpr auto kLowest = static_cast<double>(std::numeric_limits<Integer>::min());
  const double whole = std::nearbyint(value);
  if (!(whole >= kLowest && whole < -kLowest)) return IntegerOutOfRange<Integer>();
  return static_cast<Integer>(whole);
}

Result<double> FloatPower(double base, double exponent);

// The functions of one argument, by their names in SQL.
struct FloatFunction {
  const char* name;
  Result<double> (*call)(double);
};
std::span<const FloatFunction> FloatFunctions();
double ArcTangentInDegrees(double y, double x);

Result<int32_t> FloatBucket(double value, double low, double high, int32_t count);
Result<int32_t> NumericBucket(const Numeric& value, const Numeric& low, const Numeric& high, int32_t count);

}  // namespace tusk::sql::types

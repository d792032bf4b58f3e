// PostgreSQL's mathematical functions of numeric values. Each result has the scale that PostgreSQL 15 gives it.
//
// Errors: PostgreSQL's, with their SQLSTATE. Thread: pure functions.
#pragma once

#include <cstdint>

#include "common/base/result.h"
#include "sqlgateway/values/types/numeric.h"

namespace tusk::sql::types {

Result<Numeric> SquareRoot(const Numeric& value);
// The value is finite and not negative.
Numeric SquareRootToScale(const Numeric& value, int scale);
Result<Numeric> Exponential(const Numeric& value);
Result<Numeric> NaturalLogarithm(const Numeric& value);
Result<Numeric> Logarithm(const Numeric& base, const Numeric& value);
Result<Numeric> Power(const Numeric& base, const Numeric& exponent);

Result<Numeric> Factorial(int64_t number);
Numeric GreatestCommonDivisor(const Numeric& left, const Numeric& right);
Numeric LeastCommonMultiple(const Numeric& left, const Numeric& right);

// The checks that these functions share with those of floating-point numbers. A sign is -1, 0 or 1.
Status CheckSquareRoot(int sign);
Status CheckLogarithm(int sign);
Status CheckPower(int base_sign, int exponent_sign, bool is_integer_exponent);

}  // namespace tusk::sql::types

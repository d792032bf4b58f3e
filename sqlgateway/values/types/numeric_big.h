// The integers behind large numeric values. Only the arithmetic includes this header, because Boost's is slow to compile.
//
// Thread: values.
#pragma once

#include <boost/multiprecision/cpp_int.hpp>

#include "sqlgateway/values/types/numeric.h"

namespace tusk::sql::types {

// Up to 512 bits need no allocation.
using BigInteger = boost::multiprecision::number<boost::multiprecision::cpp_int_backend<512, 0>, boost::multiprecision::et_off>;

struct Numeric::Big {
  BigInteger value;
};

BigInteger BigPowerOfTen(int exponent);
// Returns the finite value's digits, followed by `zeros` zeros.
BigInteger UnscaledBig(const Numeric& value, int zeros = 0);

}  // namespace tusk::sql::types

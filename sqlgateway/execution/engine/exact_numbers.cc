#include "sqlgateway/execution/engine/exact_numbers.h"

#include <algorithm>

#include <duckdb/common/exception.hpp>
#include <duckdb/common/types/decimal.hpp>

namespace tusk::sql::engine {

using duckdb::DecimalType;
using duckdb::hugeint_t;
using duckdb::LogicalType;
using duckdb::LogicalTypeId;

__int128 Native(hugeint_t value) { return static_cast<__int128>(value.upper) << 64 | value.lower; }
hugeint_t Huge(__int128 value) {
  hugeint_t huge;
  huge.lower = static_cast<uint64_t>(value);
  huge.upper = static_cast<int64_t>(value >> 64);
  return huge;
}
__int128 PowerOfTen(int exponent) {
  __int128 power = 1;
  while (exponent-- > 0) power *= 10;
  return power;
}

void TooLarge() { throw duckdb::OutOfRangeException("value overflows numeric format"); }

hugeint_t Fitting(const Wide& value) {
  static const Wide kMax = Wide(1) * 10000000000000000000ull * 10000000000000000000ull;
  if (value >= kMax || value <= -kMax) TooLarge();
  return Huge(static_cast<__int128>(value));
}

hugeint_t Quotient(__int128 dividend, int shift, __int128 divisor) {
  constexpr __int128 kHalf = static_cast<__int128>(1) << 125;
  __int128 scaled;
  if (shift <= 37 && divisor < kHalf && divisor > -kHalf && !__builtin_mul_overflow(dividend, PowerOfTen(shift), &scaled))
    return Huge(Rounded(scaled, divisor));
  Wide wide(dividend);
  for (int i = 0; i < shift; ++i) wide *= 10;
  return Fitting(Rounded(wide, Wide(divisor)));
}

LogicalType AsDecimal(const LogicalType& type) {
  uint8_t width = kExactWidth, scale = 0;
  if (!type.GetDecimalProperties(width, scale)) return LogicalType::DECIMAL(kExactWidth, 0);
  return LogicalType::DECIMAL(width, scale);
}
LogicalType PlainNumeric() { return LogicalType::DECIMAL(kExactWidth, kPlainDigits); }

// One decimal less lets an average of BIGINT be as large as they are. A sum has 38 digits by its type, but hardly 19 in truth.
LogicalType QuotientType(int whole_digits) {
  return LogicalType::DECIMAL(kExactWidth, whole_digits == 19 ? kQuotientDigits - 1 : kQuotientDigits);
}

bool IsQuotient(const LogicalType& type) {
  return type.id() == LogicalTypeId::DECIMAL && DecimalType::GetWidth(type) == kExactWidth &&
         (DecimalType::GetScale(type) == kQuotientDigits || DecimalType::GetScale(type) == kQuotientDigits - 1);
}

bool IsPlainNumeric(const LogicalType& type) { return type == PlainNumeric(); }

}  // namespace tusk::sql::engine

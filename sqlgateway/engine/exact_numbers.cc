#include "sqlgateway/engine/exact_numbers.h"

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

void AppendQuotient(hugeint_t value, uint8_t scale, std::string* out) {
  const __int128 native = Native(value), magnitude = native < 0 ? -native : native;
  // The place of the first of PostgreSQL's digits, which are those to the base of 10,000; 0 is the last one in front of the point.
  int place = -1;
  const __int128 one = PowerOfTen(scale);
  for (__int128 bound = one; bound <= magnitude; bound *= 10000) {
    if (bound < magnitude) ++place;
    if (bound > magnitude / 10000) break;
  }
  if (magnitude > 0 && magnitude < one) {
    for (__int128 bound = one / 10000; bound > magnitude; bound /= 10000) --place;
  }
  const int decimals = std::clamp(16 - 4 * place, 0, static_cast<int>(scale));
  *out +=
      duckdb::Decimal::ToString(Huge(Rounded(native, PowerOfTen(scale - decimals))), kExactWidth, static_cast<uint8_t>(decimals));
}

bool IsPlainNumeric(const LogicalType& type) { return type == PlainNumeric(); }

void AppendPlainNumeric(hugeint_t value, std::string* out) {
  *out += duckdb::Decimal::ToString(value, kExactWidth, kPlainDigits);
  out->resize(out->find_last_not_of('0') + 1);
  if (out->ends_with('.')) out->pop_back();
}

}  // namespace tusk::sql::engine

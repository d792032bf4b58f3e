// PostgreSQL's exact numbers as DuckDB's DECIMAL(38, ...): quotients, and numeric without a precision.
//
// Source: PostgreSQL 15, numeric.c, select_div_scale. Thread: pure functions.
#pragma once

#include <boost/multiprecision/cpp_int.hpp>
#include <cstdint>
#include <string>

#include <duckdb/common/hugeint.hpp>
#include <duckdb/common/types.hpp>

namespace tusk::sql::engine {

inline constexpr uint8_t kQuotientDigits = 20, kPlainDigits = 17, kExactWidth = 38;
using Wide = boost::multiprecision::int256_t;

__int128 Native(duckdb::hugeint_t value);
duckdb::hugeint_t Huge(__int128 value);
__int128 PowerOfTen(int exponent);

// Halves away from zero.
template <class Number>
Number Rounded(const Number& dividend, const Number& divisor) {
  const Number quotient = dividend / divisor, rest = dividend % divisor;
  const Number twice = (rest < 0 ? Number(-rest) : rest) * 2, whole = divisor < 0 ? Number(-divisor) : divisor;
  if (twice < whole) return quotient;
  return (dividend < 0) == (divisor < 0) ? Number(quotient + 1) : Number(quotient - 1);
}

[[noreturn]] void TooLarge();
duckdb::hugeint_t Fitting(const Wide& value);                                // raises an error if it does not fit
duckdb::hugeint_t Quotient(__int128 dividend, int shift, __int128 divisor);  // dividend * 10^shift / divisor

duckdb::LogicalType AsDecimal(const duckdb::LogicalType& type);
duckdb::LogicalType QuotientType(int whole_digits);

// Whether values of the type come from a division, so that they have PostgreSQL's number of decimals: 16 to 20 for usual ones.
bool IsQuotient(const duckdb::LogicalType& type);

// PostgreSQL's numeric without a precision, whose values have as many decimals as they were written with: here without zeros at the end.
duckdb::LogicalType PlainNumeric();
bool IsPlainNumeric(const duckdb::LogicalType& type);

}  // namespace tusk::sql::engine

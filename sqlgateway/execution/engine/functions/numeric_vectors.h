// The engine's forms of PostgreSQL's type numeric, and how to read and write them.
//
// - DECIMAL(p,s) holds values that all have the scale s. It is the fast form, and that of columns of numeric(p,s).
// - DECIMAL(38,17) is the stored form of numeric without a precision. Its values have no zeros at the end of their decimals.
// - TUSK_NUMERIC is the unbounded form. It holds any value with its own scale, packed as types/numeric_bytes.h describes.
//
// Each function chooses the form of its result when it is bound. None may choose DECIMAL(38,17) for a result with 17 decimals.
// Thread: any.
#pragma once

#include <cstdint>
#include <span>

#include <duckdb/common/types/data_chunk.hpp>
#include "common/base/result.h"
#include "sqlgateway/execution/engine/codecs/codec.h"
#include "sqlgateway/values/types/numeric.h"

namespace tusk::sql::engine {

inline constexpr int kMaxDecimalWidth = 38, kStoredNumericScale = 17;

inline types::Int128 ToInt128(const duckdb::hugeint_t& value) {
  return static_cast<types::Int128>(static_cast<types::Uint128>(value.upper) << 64 | value.lower);
}
inline duckdb::hugeint_t ToHugeint(types::Int128 value) {
  return {static_cast<int64_t>(value >> 64), static_cast<uint64_t>(value)};
}

const duckdb::LogicalType& UnboundedNumeric();
bool IsUnboundedNumeric(const duckdb::LogicalType& type);
duckdb::LogicalType StoredNumeric();
bool IsStoredNumeric(const duckdb::LogicalType& type);
// Whether the type is a DECIMAL whose values have its scale.
bool IsFixedNumeric(const duckdb::LogicalType& type);
// Returns the DECIMAL with these numbers of digits before and after the point, or the unbounded form if there is none.
duckdb::LogicalType NumericTypeFor(int whole_digits, int scale);

// Reads values of any of the three forms, and signed integers.
class NumericReader {
 public:
  explicit NumericReader(const duckdb::LogicalType& type);
  static bool Reads(const duckdb::LogicalType& type);
  types::Numeric Read(duckdb::const_data_ptr_t data, size_t index) const;

 private:
  duckdb::PhysicalType physical_;
  int scale_ = 0;
  bool is_stored_ = false;
};

// Writes values as any of the three forms, as integers, as floating-point numbers or as text. It rounds as PostgreSQL's casts do.
// The stored form takes only values that it holds exactly, and approximate ones, which it rounds and counts.
class NumericWriter {
 public:
  explicit NumericWriter(const duckdb::LogicalType& type);
  Status Write(const types::Numeric& value, const ValueOut& out) const;

 private:
  Status WriteDecimal(const types::Numeric& value, const ValueOut& out) const;

  duckdb::LogicalTypeId id_;
  duckdb::PhysicalType physical_;
  int width_ = 0, scale_ = 0;
};

// Returns the value as the stored form holds it, but with its own scale unless that rounds it.
Result<types::Numeric> KeepNumeric(const types::Numeric& value);

// Raises an error for bytes that are not a value of the unbounded form.
types::Numeric UnpackOrRaise(const duckdb::string_t& bytes);
// The value is not NULL.
types::Numeric NumericOfValue(const duckdb::Value& value);
// Returns the narrowest DECIMAL that holds the value with its scale, or else the unbounded form.
duckdb::Value NarrowestValue(const types::Numeric& value);

// Calls `call` with the values of each row in which none is NULL. There are at most four columns.
using NumericCall = Result<types::Numeric> (*)(std::span<const types::Numeric> arguments);
void MapNumerics(duckdb::DataChunk& in, duckdb::Vector& out, NumericCall call);

}  // namespace tusk::sql::engine

// The text and binary forms of booleans and numbers, as PostgreSQL 15 reads and writes them, and conversions between numbers.
//
// Errors: PostgreSQL's, with their SQLSTATE. Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/types/numeric.h"

namespace tusk::sql::types {

Result<bool> ParseBool(std::string_view text);
Result<uint32_t> ParseOid(std::string_view text);

// For int16_t, int32_t and int64_t.
template <class Integer>
Result<Integer> ParseInteger(std::string_view text);
// The error for a result that does not fit: "integer out of range".
template <class Integer>
Status IntegerOutOfRange();
template <class Integer>
Result<Integer> NumericToInteger(const Numeric& value);

// For float and double.
template <class Float>
Result<Float> ParseFloat(std::string_view text);
// With a positive `extra_digits`, which is the setting extra_float_digits, writes the fewest digits that identify the value.
template <class Float>
void AppendFloatText(Float value, int extra_digits, std::string* out);
template <class Float>
Result<Float> NumericToFloat(const Numeric& value);
// Keeps the digits that the type guarantees: 6 for float, 15 for double.
template <class Float>
Numeric FloatToNumeric(Float value);

Result<Numeric> ParseNumeric(std::string_view text);
void AppendNumericText(const Numeric& value, std::string* out);
std::string NumericToText(const Numeric& value);
Result<Numeric> ReceiveNumeric(std::string_view bytes);
void SendNumeric(const Numeric& value, std::string* out);

}  // namespace tusk::sql::types

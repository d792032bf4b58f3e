// Infers the type of a column that nobody has declared. The type must hold every value without loss: 007 and 192.168.100.200 are
// text, and a number with more digits than a double has is numeric.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string_view>

#include "common/text/value_format.h"

namespace tusk::text {

enum class ValueType : uint8_t {
  kNull,  // There is no value yet.
  kBoolean,
  kInteger,
  kLongInteger,  // It fits 64 bits, but not a double.
  kFloat,
  kNumeric,
  kDate,
  kTimestamp,
  kTimestampTz,
  kTime,
  kText,
};

// Returns the narrowest type that holds the values of both types.
ValueType Widen(ValueType a, ValueType b);

struct TypeEvidence {
  ValueType type = ValueType::kNull;
  // Values such as (212), 555 123 and 1e5 are numbers only in the company of other numbers.
  bool is_certain = false;
  // +4912345 is a telephone number even among plain digits, unless a value such as -3, +3 or 2.5 shows that these are quantities.
  bool may_be_telephone = false, is_quantity = false;

  void Add(TypeEvidence other) {
    type = Widen(type, other.type);
    is_certain |= other.is_certain;
    may_be_telephone |= other.may_be_telephone;
    is_quantity |= other.is_quantity;
  }
  ValueType Decide() const { return is_certain && (is_quantity || !may_be_telephone) ? type : ValueType::kText; }
};

// `value` is trimmed. A value that is ambiguous in `spelling` still counts as a number or date, so that reading it is an error.
TypeEvidence TypeOfValue(std::string_view value, Spelling spelling);

// Whether a column that was inferred as `column` from a sample would have got the same type with this value in the sample.
bool FitsInferredType(std::string_view value, Spelling spelling, ValueType column);

}  // namespace tusk::text

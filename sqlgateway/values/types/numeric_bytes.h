// Numeric values as byte strings that sort as the values do. This form exists only while a query runs, and is never stored.
//
// A value is a key followed by two bytes for its scale. Equal values have equal keys, whatever their scales. The key is a byte for
// the sign and the exponent (three more for extreme exponents), and then the digits in groups of 21, each group in nine bytes whose
// last bit says whether another follows. Negative values have these bytes inverted. So 21 digits take 12 bytes, which DuckDB keeps inline.
// Thread: pure functions.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <string_view>

#include "sqlgateway/values/types/numeric.h"

namespace tusk::sql::types {

inline constexpr size_t kShortNumericBytes = 12, kNumericScaleBytes = 2;

// Writes kShortNumericBytes bytes and returns true if the value has that form, as nearly all have.
bool PackShortNumeric(const Numeric& value, char* out);
// The value must be within the type's range.
std::string PackNumeric(const Numeric& value);
// Returns nothing if the bytes do not begin with a packed value. Bytes after the value are ignored.
std::optional<Numeric> UnpackNumeric(std::string_view bytes);

}  // namespace tusk::sql::types

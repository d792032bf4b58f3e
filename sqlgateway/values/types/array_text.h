// The text and binary forms of arrays, such as {{1,2},{NULL,4}}, apart from the forms of their elements.
//
// Source: PostgreSQL 15, section 8.15.6.
// Errors: 22P02 and 22P03, and 0A000 for a lower bound other than 1.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::types {

inline constexpr size_t kMaxArrayDimensions = 6;

struct ArrayElements {
  bool operator==(const ArrayElements&) const = default;

  // The length of each dimension. An empty array has no dimensions.
  std::vector<size_t> lengths{};
  // The last subscript varies fastest.
  std::vector<std::optional<std::string>> elements{};
};

Result<ArrayElements> ParseArrayText(std::string_view text);
// Returns the number of dimensions of an array literal, or 0 if it is empty or malformed.
size_t ArrayDimensions(std::string_view text);
// Puts quotes around the element that begins at `begin` and ends with `out`, if it needs them.
void QuoteArrayElement(size_t begin, std::string* out);

// Errors: also 42804, if the bytes name another type than `element_oid`.
Result<ArrayElements> ParseArrayBinary(std::string_view bytes, uint32_t element_oid);
// Returns the number of dimensions that the binary form declares, or 0 if it is cut off.
size_t BinaryArrayDimensions(std::string_view bytes);
// Each element follows the header as a length, which is -1 for NULL, and its bytes.
void AppendArrayHeader(const std::vector<size_t>& lengths, bool has_null, uint32_t element_oid, std::string* out);

// Returns 54000, the error for more than kMaxArrayDimensions.
Status TooManyDimensions(size_t dimensions);
// Returns 0A000, the error for an array that does not start at subscript 1.
Status UnsupportedLowerBound(int64_t bound);

}  // namespace tusk::sql::types

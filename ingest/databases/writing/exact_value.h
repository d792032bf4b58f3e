// Decides whether a column of another database stores a value exactly. Databases round decimals and times, and drop offsets and
// trailing spaces, without a word, so this is checked before a value is sent. Overflows are left to the database, which reports them.
//
// Errors: kInvalidArgument, with the column, its type and the value.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::databases {

enum class ValueKind : uint8_t {
  kOther,
  kText,
  kBinary,
  kInteger,
  kDecimal,
  kFloat,
  kDouble,
  kDate,
  kTime,
  kTimestamp,
  // Intervals and money, of whose text only the digits after a decimal point are checked.
  kFractional,
};

struct TargetColumn {
  // The type is in the database's own words.
  std::string name{}, type{};
  ValueKind kind = ValueKind::kOther;
  // The most digits after the decimal point, of a number or of the seconds.
  std::optional<int> scale{};
  // The most characters of a text, or the exact number of bytes of a binary value. It is 0 if there is no such limit.
  uint64_t length = 0;
  bool has_zone = false, is_nullable = true;
  // The other members then describe the elements.
  bool is_array = false;
  // It is written only if it is named, as a generated column is.
  bool is_implicit = false;
  // This says why values of the type cannot be checked. Such a column is refused.
  std::string refusal{};
};

// Returns the text to send, which points into `value` or `scratch`. `value` is in PostgreSQL's text form. A number may have an
// exponent, a boolean counts as 0 or 1, and a timestamp without an offset is in UTC.
Result<std::string_view> ExactValue(const TargetColumn& column, std::string_view value, std::string& scratch);

// Returns the error for a value that does not fit, such as: "1.255" does not fit column "price" of type numeric(10,2): REASON.
Status DoesNotFit(const TargetColumn& column, std::string_view value, const std::string& reason);

}  // namespace tusk::databases

// Splits JSON (RFC 8259) into its parts without converting them, so that a number keeps all of its digits. NaN, Infinity and
// -Infinity count as numbers, because Python and Spark write them.
//
// Errors: kInvalidArgument.
// Thread: pure functions. Owner: values point into the parsed text.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::text {

inline constexpr Code kIncompleteJson = Code::kCorruption;

enum class JsonKind : uint8_t { kNull, kBoolean, kNumber, kString, kArray, kObject };

struct JsonText {
  JsonKind kind = JsonKind::kNull;
  // The value as it is written. A string includes its quotes.
  std::string_view text{};
};

// A member of an object, or an element of an array, whose key is then null.
struct JsonMember {
  JsonText key{}, value{};
};

// Checks the value with which `text` begins. If it is an object or an array and `members` is not null, its parts are appended.
// Returns kIncompleteJson if the text ends before the value does.
Result<JsonText> ParseJsonValue(std::string_view text, std::vector<JsonMember>* members = nullptr);

// Returns the content of a string, or the text of any other value. The result points into `value` or `buffer`.
Result<std::string_view> JsonContent(const JsonText& value, std::string* buffer);

}  // namespace tusk::text

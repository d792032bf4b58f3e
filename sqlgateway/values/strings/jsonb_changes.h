// The operators and functions that return a changed copy of a jsonb value (PostgreSQL's manual, section 9.16.1).
//
// Arguments and results are in normal form.
// Errors: PostgreSQL's, with their SQLSTATE.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/strings/json_document.h"
#include "sqlgateway/values/strings/json_functions.h"

namespace tusk::sql::strings {

Result<std::string> ConcatJsonb(const JsonNode& left, const JsonNode& right);
// Removes the members of an object that have one of the keys, or the equal strings of an array.
Result<std::string> DeleteJsonbKeys(const JsonNode& root, TextElements keys);
Result<std::string> DeleteJsonbElement(const JsonNode& root, int32_t index);

enum class JsonbChange {
  kDelete,
  kReplace,
  // Replaces the value, or adds it if only the last step of the path is missing.
  kSet,
  kInsertBefore,
  kInsertAfter,
  // Assigns to a subscript, which creates all missing steps and fills arrays up with null.
  kAssign,
};
Result<std::string> ChangeJsonb(const JsonNode& root, TextElements path, JsonbChange change, std::string_view value);

}  // namespace tusk::sql::strings

// The normal form, the order and the containment of jsonb values (PostgreSQL's manual, section 8.14).
//
// A jsonb value is held as the text that PostgreSQL prints for it: keys are unique and sorted by length and then by bytes, numbers have
// no exponent, and each comma and colon is followed by one space. Each part of such a text is itself in normal form.
//
// Errors: those of JsonDocument, and SQLSTATE 22003 for a number beyond the range of numeric.
// Thread: pure functions.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/strings/json_document.h"

namespace tusk::sql::strings {

Result<std::string> NormalizeJsonb(std::string_view json);

// The remaining functions take values in normal form.

// Returns bytes that compare as the value does. Values that differ only in trailing zeros of numbers have the same key.
std::string JsonbSortKey(const JsonNode& root);
// Implements the operator @>.
bool JsonbContains(const JsonNode& root, const JsonNode& part);
// Implements the operator ?.
bool JsonbHasKey(const JsonNode& root, std::string_view key);
std::string PrettyJsonb(const JsonNode& root);

}  // namespace tusk::sql::strings

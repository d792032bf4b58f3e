// The functions that json and jsonb have in common (PostgreSQL's manual, section 9.16.1).
//
// Errors: PostgreSQL's, with their SQLSTATE.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/strings/json_document.h"

namespace tusk::sql::strings {

// The elements of a text[], such as the keys and indexes of a path.
using TextElements = std::span<const std::optional<std::string_view>>;

// These return null if there is no such value. Of equal keys, the last one counts. A negative index counts from the end.
const JsonNode* FindJsonMember(const JsonNode& node, std::string_view key);
const JsonNode* FindJsonElement(const JsonNode& node, int64_t index);
const JsonNode* FindJsonPath(const JsonNode& node, TextElements path);

// Reads a step of a path as the index of an array element.
std::optional<int32_t> ParseJsonIndex(std::string_view step);

// Returns the value as the operator ->> does: a string without its quotes, and nothing for null.
std::optional<std::string> JsonValueAsText(const JsonNode* node);
std::string_view JsonTypeName(const JsonNode& node);
// Fails unless the node is an array, or an object, as `kind` says. `action` completes the message "cannot ... a scalar".
Status ExpectJsonKind(const JsonNode& node, JsonNode::Kind kind, std::string_view action);

// Returns the value without white space, and without the members of objects whose values are null.
std::string StripJsonNulls(const JsonNode& node);
// Implements json_object, whose values are all strings.
Result<std::string> JsonObjectOfTexts(TextElements keys, TextElements values);

}  // namespace tusk::sql::strings

// Converts between JSON and the text forms of other types, for to_json, json_to_record and their relatives.
//
// Errors: PostgreSQL's, with their SQLSTATE.
// Thread: pure functions.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "common/base/result.h"
#include "sqlgateway/values/strings/json_document.h"
#include "sqlgateway/values/strings/json_functions.h"
#include "sqlgateway/values/types/type.h"

namespace tusk::sql::strings {

// Implements to_json for a value that is given in its text form. `is_pretty` breaks the line between the outermost parts.
Result<std::string> JsonOfValue(std::optional<std::string_view> text, const types::Type& type, bool is_pretty = false);

// The values take the types in turn, again and again. The aggregates json_agg and json_object_agg space their results differently
// from json_build_array and json_build_object. The values of an object are its keys and their values in turn.
Result<std::string> JsonArrayOfValues(TextElements values, std::span<const types::Type> value_types, bool is_aggregate);
Result<std::string> JsonObjectOfValues(TextElements values, std::span<const types::Type> value_types, bool is_aggregate);

// Returns the text form of a record whose fields are the members of a JSON object that have their names. Fields without a member
// keep their values in `base`, which is the text form of such a record, or are NULL.
Result<std::string> RecordOfJson(const JsonNode& object, const types::Type& record, std::optional<std::string_view> base);

}  // namespace tusk::sql::strings

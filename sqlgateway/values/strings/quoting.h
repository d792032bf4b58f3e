// PostgreSQL's functions that write or read SQL's own notation: format, parse_ident and unistr.
//
// Errors: PostgreSQL's, with their SQLSTATE.
// Thread: pure functions.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::strings {

// The arguments are the text forms of the values.
Result<std::string> Format(std::string_view format, std::span<const std::optional<std::string_view>> arguments);

// Splits a qualified name. Unless `is_strict` is set, other text may follow the name.
Result<std::vector<std::string>> ParseIdentifier(std::string_view text, bool is_strict);

// Replaces the escapes \XXXX, \+XXXXXX, \uXXXX and \UXXXXXXXX by their characters.
Result<std::string> Unistr(std::string_view text);

}  // namespace tusk::sql::strings

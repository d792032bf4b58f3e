// Conversions between character sets by PostgreSQL's names for them, for convert(), convert_from() and convert_to().
//
// Errors: SQLSTATE 22023 for an unknown name, 22021 for invalid bytes, and 22P05 for a character that the target lacks.
// Thread: any.
#pragma once

#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::strings {

// Supports UTF8, SQL_ASCII and the single-byte character sets. The East Asian ones are refused by name.
Result<std::string> ConvertCharacterSet(std::string_view bytes, std::string_view source, std::string_view target);

}  // namespace tusk::sql::strings

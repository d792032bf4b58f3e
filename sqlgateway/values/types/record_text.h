// The text form of records, such as (1,,"a b"), apart from the forms of their fields.
//
// Source: PostgreSQL 15, section 8.16.6.
// Errors: 22P02.
// Thread: pure functions.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::types {

// Returns exactly `count` fields.
Result<std::vector<std::optional<std::string>>> ParseRecordText(std::string_view text, size_t count);
// Puts quotes around the field that begins at `begin` and ends with `out`, if it needs them.
void QuoteRecordField(size_t begin, std::string* out);

}  // namespace tusk::sql::types

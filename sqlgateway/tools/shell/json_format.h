// Values of PostgreSQL as JSON: numbers and booleans as such, with all their digits; json as it is; arrays as arrays; all else as text.
//
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "sqlgateway/tools/shell/row_format.h"

namespace tusk::sql::shell {

bool IsJsonNumber(std::string_view text);
void AppendJsonValue(uint32_t type, std::string_view text, std::string* out);

// The keys of a row's object, quoted; columns of the same name get different ones: "n", "n_2".
std::vector<std::string> JsonKeysOf(const std::vector<Column>& columns);

}  // namespace tusk::sql::shell

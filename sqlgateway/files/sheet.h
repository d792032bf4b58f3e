// Tables as people type them and spreadsheets save them become plain CSV: commas between the columns, a point in numbers, dates as 2026-12-31.
//
// What is understood: ; tab and | as separators, "sep=;" above all, titles above the header, empty rows, separators at the end of each row, blanks behind
// separators, mixed line ends; numbers as 1.234,5 or 1,234.5, with the minus behind, in brackets or as U+2212; dates as 31.12.2026, 31/12/2026 or 12/31/2026. A
// column is changed only if all its values can be read in the same way.
//
// Errors: kInvalidArgument: two ways are as good, and give other values: the message names line, value and option.
// Thread: pure function.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql::files {

// Nothing: `text`, which is UTF-8, is plain already, or no such table. `always`: also a plain one is written anew, if it has other separators.
Result<std::optional<std::string>> CleanSheet(std::string_view text);

// The one that most rows agree about; 0: this is no table.
char SeparatorOf(std::string_view text);

}  // namespace tusk::sql::files

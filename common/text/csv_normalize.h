// Rewrites CSV as spreadsheets save it into plain CSV, with commas, decimal points and ISO dates. It needs no schema.
//
// It removes a "sep=" line, titles above the header, blank records, trailing delimiters and spaces after delimiters, and unifies
// line endings. A column is rewritten only if one format of value_format.h fits all its values.
//
// Errors: kInvalidArgument if two readings fit equally well and give different values. The message names the line and the value.
// Thread: pure function.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::text {

// Returns the end of an error message, which tells the user how to set an option such as "decimal_separator = ','".
using OptionAdvice = std::function<std::string(std::string_view option)>;

// `text` is a whole file in UTF-8. Returns nullopt if it is already plain, or is not CSV.
// `text_columns` are the indexes of columns that are declared as text. Their values are never rewritten.
Result<std::optional<std::string>> NormalizeCsv(std::string_view text, const OptionAdvice& advice,
                                                std::span<const size_t> text_columns = {});

}  // namespace tusk::text

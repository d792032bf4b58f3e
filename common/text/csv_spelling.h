// Decides how each column of a CSV file spells its numbers and dates. The first of these that applies decides:
//
// 1. What the user has stated.
// 2. The first value of the column that fits only one spelling, such as 2,50 or 31/12/2026.
// 3. The other columns, if they all agree.
// 4. For numbers, the convention: 1,234 is a fraction between semicolons, and 1.234 is one between other delimiters.
//
// Otherwise the spelling stays unknown, and an ambiguous value is an error when it is read.
// A column is unsigned unless it has a value such as -3 or +3.
//
// Thread: pure functions.
#pragma once

#include <optional>
#include <span>
#include <string_view>
#include <vector>

#include "common/text/csv_layout.h"
#include "common/text/value_format.h"

namespace tusk::text {

// `kinds` has an entry for each field of a row, which is nullopt unless the field's column is declared. The result has as many.
std::vector<Spelling> DetectSpellings(std::string_view sample, const CsvLayout& layout,
                                      std::span<const std::optional<ValueKind>> kinds, Spelling stated);

}  // namespace tusk::text

// Matches the fields of a CSV file to declared columns.
//
// They are matched by name if the header names all columns, or if all of its names are columns. They are matched by position if there
// is no header, or if no name stands at another position than its column. Any other header is an error.
//
// Errors: 22P04.
// Thread: pure functions.
#pragma once

#include <optional>
#include <span>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/text/csv_layout.h"
#include "sqlgateway/storage/files/file_options.h"

namespace tusk::sql::files {

// For each field of a row, the index of its column, or nullopt if it has none.
using FieldColumns = std::vector<std::optional<size_t>>;

// Returns the names that the fields get if no columns are declared. They are unique in any letter case.
std::vector<std::string> FieldNames(const text::CsvLayout& layout);

Result<FieldColumns> MatchFields(const text::CsvLayout& layout, std::span<const text::DeclaredColumn> declared, ColumnMatch rule);

}  // namespace tusk::sql::files

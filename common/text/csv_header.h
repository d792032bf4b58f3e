// Finds the header of CSV below any title rows: by the names of known columns if there are any, and otherwise by the values below it.
//
// Thread: pure functions.
#pragma once

#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/text/csv_record.h"

namespace tusk::text {

struct CsvHeader {
  CsvDialect dialect{};
  // The offset at which the data begins.
  size_t end = 0;
  std::vector<std::string> names{};
  bool has_space_after_delimiter = false;
};

// Finds the record and the dialect that name the most known columns. Records above it must be too narrow to be data.
// Returns nullopt if none of the first records names a known column.
std::optional<CsvHeader> FindHeaderByNames(std::string_view text, const std::function<bool(std::string_view)>& is_column);

// Returns the index of a record of names that stands above a column of numbers or dates, and below titles of one field only.
// `records` must not contain blank ones.
std::optional<size_t> FindHeaderByValues(std::span<const CsvRecord> records);

// Returns the trimmed fields of a column, without the empty ones.
std::vector<std::string_view> ColumnValues(std::span<const CsvRecord> records, size_t column);

}  // namespace tusk::text

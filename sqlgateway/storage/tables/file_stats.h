// What the log knows about the rows of a data file, for leaving files out and for estimates. Thread: pure functions.
//
// Source: the Delta transaction log protocol, "Per-file Statistics". They are bounds for a comparison as PostgreSQL does it, with NaN above all numbers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/storage/tables/snapshot.h"

namespace tusk::sql::tables {

struct ColumnStats {
  std::optional<std::string> low, high;  // no value lies below, or above; texts that a cast to the column's type reads
  std::optional<uint64_t> nulls;
  bool operator==(const ColumnStats&) const = default;
};
struct FileStats {
  std::optional<uint64_t> rows;  // of the file, with those that a deletion vector hides
  std::vector<ColumnStats> columns;
  // Whether the bounds may be those of deleted rows.
  bool has_wide_bounds = false;
};

// Of these columns, in their order; what is not known is left out, damaged statistics say nothing. Columns that lie in others have none.
FileStats ReadStats(const DataFile& file, const std::vector<Field>& columns);

// As a log has it; texts, numbers and dates have bounds there.
std::string StatsText(const FileStats& stats, const std::vector<Field>& columns);

}  // namespace tusk::sql::tables

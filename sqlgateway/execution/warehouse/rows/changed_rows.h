// Stores the changes that a statement makes to the rows of a table.
//
// Data files never change. A file that loses rows is replaced by one with the remaining rows or, if the table has chosen
// deletion vectors, stays with a vector that hides them. New and updated rows go into new files.
//
// Thread: one.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

// The file and the number of the old row, which are NULL for an inserted row; and the kind: 'u', 'd' or 'i'.
inline constexpr std::string_view kOldFileColumn = "tusk_old_file", kOldRowColumn = "tusk_old_row", kKindColumn = "tusk_kind";
// The names of these columns for one table. They get a suffix if it has a column with one of them, and need no quotes.
struct ChangeColumns {
  std::string file, row, kind;
};
ChangeColumns ChangeColumnsOf(const Target& target);
// Returns the condition that joins stored rows, under the alias old, with their changes, under the alias new.
std::string IsChangeOfOldRow(const Target& target);

struct ChangedRows {
  // A FROM item with the three columns above and the new values of the table's columns. It names no old row twice.
  std::string rows{};
  // For the table's history.
  const char* operation = "";
  bool depends_on_all_rows = false;
  // This is set if the tasks of a job can read `rows`.
  WriteRunner runner{};
  // If the transaction will change more rows, a file keeps a deletion vector however few rows it has left. Otherwise those would
  // join the new rows, which each further change would then write again.
  bool expects_more = false;
};

// Writes the files, records them in the transaction, and returns the number of changed rows.
Result<uint64_t> StoreChangedRows(Context& context, const Target& target, const ChangedRows& changes);

// Gives a change that removes and adds files the change files that its table's feed needs, unless it has them. They hold the
// difference between the old and the new rows, as deletions and insertions.
Status CompleteChangeFeed(Context& context, tables::Change* change);

}  // namespace tusk::sql::warehouse

// Hides rows of a table's data files by writing new deletion vectors.
//
// Durability: the vectors are on disk when HideRows returns, and become part of the table with its commit.
// Thread: one.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/storage/tables/deletion_vector.h"

namespace tusk::sql::warehouse {

// Returns the value that the column tusk_file has for the file's rows. `source` is that of BorrowedTables.
std::string UrlOfFile(const Target& target, const tables::DataFile& file, const std::string& source = "dfs://");

// Returns the number of rows that the file's deletion vector hides.
Result<uint64_t> HiddenRowsOf(const tables::DataFile& file);
Result<tables::RowRanges> ReadHiddenRows(dfs::FileSystem& files, const Target& target, const tables::DataFile& file);

// Returns the files with deletion vectors that also hide the old rows of `changed_rows`, a FROM item as in changed_rows.h.
// The statistics of each file must have its number of rows.
Result<std::vector<tables::DataFile>> HideRows(Context& context, const Target& target, const std::vector<tables::DataFile>& files,
                                               const std::string& changed_rows);

}  // namespace tusk::sql::warehouse

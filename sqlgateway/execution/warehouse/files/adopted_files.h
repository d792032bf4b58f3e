// Makes Parquet files that are already in the directory of a new table its data files, without rewriting them.
//
// Other engines read the files by the table's schema, and convert nothing. So each column of each file must have the name and the
// type of a column of the table.
//
// Errors: 0A000 if the files would have to be rewritten, and those of a partition value that does not fit its column.
// Thread: one.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/storage/files/file_listing.h"

namespace tusk::sql::warehouse {

// The files are below the table's directory, and their paths have a value for each partition column. The result is for AddChange.
Result<Written> AdoptParquetFiles(Context& context, const Target& target, const std::vector<files::ListedFile>& listed);

// Returns the error for a conversion that needs a copy.
Status RefuseInPlace(const std::string& reason, const std::string& alternative = {});

}  // namespace tusk::sql::warehouse

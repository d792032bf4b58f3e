// Reads the splits of a source concurrently.
//
// Thread: one for each split, all of which have ended when a function returns.
#pragma once

#include "ingest/databases/drivers/postgres_connection.h"
#include "ingest/databases/import/source.h"

namespace tusk::databases {

inline constexpr size_t kImportBatchBytes = 256 << 10;

// Counts rows as done. It fails once another split has failed.
using ReportRows = std::function<Status(uint64_t rows)>;

// Calls `copy` with the index of each split. Returns the number of reported rows, or the first error.
Result<uint64_t> CopySplits(size_t splits, const std::function<Status(size_t index, const ReportRows& report)>& copy);

// Loads all rows through the SQL gateway. `target` is a table with a list of columns. If `constant` is not empty, it is the value
// of one more column.
Result<uint64_t> LoadRows(const ImportOptions& options, const Source& source, PostgresConnection& gateway,
                          const std::string& target, const std::string& constant);

}  // namespace tusk::databases

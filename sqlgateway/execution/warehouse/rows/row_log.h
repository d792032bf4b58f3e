// Flushes a table's row log. Rows that `tusk ingest` has acknowledged are stored there until they are flushed to data files, by
// that server in the background or by an earlier reader of the table. A statement therefore sees them at once, without the server.
//
// One commit adds the files and records how far the log is flushed. If two processes flush the same rows, only one commits.
// Errors: those of the file system and the engine. Thread: that of the operation.
#pragma once

#include <functional>
#include <string>

#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/storage/rowlog/segment.h"

namespace tusk::sql::warehouse {

// Flushes the rows that are visible up to `end`, and returns the table as it is afterwards.
// If the user may not write to the table, this waits for another process to flush them.
Result<tables::SnapshotPtr> FlushRowLog(Context& context, const std::string& folder, rowlog::Position end);

// For Catalog::UseRowLogs. CatchUp calls `flush` if the row log of the table, or of the table whose dead letters it holds, has
// unflushed rows. It returns whether the table must be read again.
using FlushFunction = std::function<Status(const std::string& folder, rowlog::Position end)>;
Result<bool> CatchUp(catalog::Catalog& catalog, const std::string& folder, tables::SnapshotPtr table, const FlushFunction& flush);

// Returns the dead-letter table, which is dropped, renamed and given away with `table`, if the user can read one.
std::optional<catalog::Relation> DeadLettersOf(Context& context, const catalog::Relation& table);

// Returns false if the row log has rows that `table` lacks. Otherwise, no writer can add any without a commit to the table.
Result<bool> FenceFlushedRowLog(dfs::FileSystem& files, const std::string& folder, const tables::Snapshot& table);

// Precedes a commit that adds columns or checks which ingested rows may violate. It ensures that there are no unflushed rows,
// and that new ones need a commit which conflicts with this one. Errors: 55006.
Status FenceRowLogForAlter(dfs::FileSystem& files, const tables::Change& change);

}  // namespace tusk::sql::warehouse

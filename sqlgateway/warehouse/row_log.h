// Rows that `tusk ingest` has acknowledged lie in the table's row log until somebody moves them into data files: that server in the background, or
// whoever wants to read the table before. So a statement finds them at once, and needs neither the server nor a second way to read rows.
//
// One commit adds the files and says how far the log is moved. Of two that move the same rows, one commits; the other finds its work done.
// Errors: as of the file system and the engine. Thread: that of the operation.
#pragma once

#include <functional>
#include <string>

#include "sqlgateway/rowlog/segment.h"
#include "sqlgateway/warehouse/context.h"

namespace tusk::sql::warehouse {

// What the row log has made visible up to `end`, with the rights of the context's user. The table as it is then.
// Where only others may write the table, this waits for them.
Result<tables::SnapshotPtr> FlushRowLog(Context& context, const std::string& folder, rowlog::Position end);

// For Catalog::UseRowLogs: `flush` is asked where the row log of a table, or of the one whose dead letters it has, is not moved to its end.
using FlushFunction = std::function<Status(const std::string& folder, rowlog::Position end)>;
Result<bool> CatchUp(catalog::Catalog& catalog, const std::string& folder, tables::SnapshotPtr table, const FlushFunction& flush);

// The table of its dead letters, which is dropped, renamed and given away with it. Nothing: none that this user can read.
std::optional<catalog::Relation> DeadLettersOf(Context& context, const catalog::Relation& table);

// Before a commit that gives a table columns or checks which its old rows need not fit: no such row is on its way, and none can come without a commit that
// this one collides with. 55006.
Status FenceRowLogForAlter(dfs::FileSystem& files, const tables::Change& change);

}  // namespace tusk::sql::warehouse

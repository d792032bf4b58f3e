// Commits a transaction: its changes of rows, names and privileges.
//
// Errors: 40001 after a conflict, and 08007 if the outcome is unknown.
// Thread: that of the operation.
#pragma once

#include "sqlgateway/execution/warehouse/context.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

// The table property for ON COMMIT of a temporary table. Its value is "drop" or "delete rows".
inline constexpr const char* kOnCommit = "tusk.on_commit";

// Makes all changes of the transaction visible, or none. `context.id` identifies the commit, as in tables::Commit.
// `file_moves` are renames of files outside of the warehouse, which happen in the same step.
Status Commit(Context& context, const std::vector<dfs::RenameStep>& file_moves = {});

// Returns the transaction's changes of rows for tables::Commit, for a writer that records its progress with them. The first is
// that of `marked`, which has the mark even if its rows stay as they are. The context must outlive the commit.
Result<std::vector<tables::Change>> ChangesWithMark(Context& context, const Target& marked, tables::Transaction mark);

}  // namespace tusk::sql::warehouse

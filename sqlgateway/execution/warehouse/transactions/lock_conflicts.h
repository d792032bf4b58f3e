// Detects two transactions that PostgreSQL's table locks would have kept apart: one alters or truncates a table that the other uses.
//
// If the former commits first, the latter sees that in the table. Otherwise the latter counts as the earlier transaction, unless it
// has changed a table that the former had already read. To show that, each commit records the tables that it has used.
// Errors: 40001, and those of the file system. Thread: that of the operation.
#pragma once

#include <vector>

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

// A transaction that changes nothing goes on with the rows that it has had (former_tables.h), unless `fails_readers`.
Status CheckLocksAfterStatement(Context& context, bool fails_readers);
Status CheckLocksBeforeCommit(Context& context, bool fails_readers);
// Repeats the last check, and adds the conditions under which its result holds. `changes` are those of the commit.
Status CheckLocksInStep(Context& context, const std::vector<tables::Change>& changes, dfs::AtomicChange* step);

void RecordUsedTables(Context& context, std::vector<tables::Change>* changes);

}  // namespace tusk::sql::warehouse

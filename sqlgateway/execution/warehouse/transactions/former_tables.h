// Gives a transaction the tables that its names had, after another transaction has swapped, dropped, altered or truncated them.
//
// PostgreSQL would make the other transaction wait. Here a transaction that has changed nothing goes on as if it had, and reads
// all tables as they were just before that commit: with READ COMMITTED, it gets a snapshot at that point. It can no longer commit
// changes. A table that has lost its name is found by its inode. A commit that gives the name to another table records on that
// table which one it replaces, and when.
//
// The methods of NameResolver that use this are in former_tables.cc.
// Thread: that of the NameResolver.
#pragma once

#include <optional>
#include <string>

#include "dfs/protocol/atomic_change.h"
#include "sqlgateway/storage/tables/replay.h"

namespace tusk::sql::warehouse {

class NameResolver;

// Returns the error 40001 for a table that the transaction has used.
Status Overtaken(const std::string& folder);

// Returns 40001 if the statement has missed a file because one of its tables was dropped, renamed or swapped while it ran.
std::optional<Status> ExplainByMovedTable(NameResolver& names, const Status& failure);

bool MayChangeGeneration(const tables::CommitEntry& entry);

// Records on the table at `successor` that it takes `place` from the one with this inode.
dfs::AttributeChange RecordPredecessor(const std::string& successor, const std::string& place, dfs::InodeId predecessor);

}  // namespace tusk::sql::warehouse

// The optimistic form of PostgreSQL's exclusive table locks, which keeps a transaction that rebuilds a table from losing rows.
//
// ALTER TABLE and DROP lock a table, but nobody waits. If the transaction both reads and retires the table, it fails when another
// one has changed rows after the lock and a read. Without a read, the other transaction simply counts as the earlier one.
// Errors: 40001, and those of the file system. Thread: that of the operation.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sqlgateway/execution/warehouse/context.h"

namespace tusk::sql::warehouse {

// kRetire is for a table that is renamed or dropped.
enum class LockPurpose : uint8_t { kAlter, kRetire };
// Also locks the table's partitions. Other relations are ignored.
Status LockTable(Context& context, const catalog::Relation& relation, LockPurpose purpose);
Status RetireTablesOfSchema(Context& context, const std::string& schema);
// Rows that arrive after a TRUNCATE survive it, so it retires only a table that was locked before.
void NoteTruncation(Context& context, const std::string& folder);

// Makes the commit fail if another transaction changes the rows that this one has checked.
void LockCheckedRows(Context& context, const catalog::Relation& table, const tables::Snapshot& checked);

// Checks the retired tables, and makes the commit of `changes` fail if their rows change before it.
Status GuardRetiredTables(Context& context, std::vector<tables::Change>* changes);

// Fails unless the change can be put on top of the commits after `version`, up to its base.
Status CheckCommitsSince(dfs::FileSystem& files, int64_t version, const tables::Change& change);
// Finds the conflicts that Transaction::See cannot.
Status CheckLogAllowsRebase(dfs::FileSystem& files, const TableChange& change, const tables::SnapshotPtr& newer);

// Returns the newest version of the table with the change, even in REPEATABLE READ, whose snapshot stays as it is.
Result<tables::SnapshotPtr> NewestWithChange(Context& context, const TableChange& change);

}  // namespace tusk::sql::warehouse

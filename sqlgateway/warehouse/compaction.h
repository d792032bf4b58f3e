// Many small statements leave many small files. Those of one transaction are joined before its commit, those of a table by the gateway when nobody waits
// (gateway/upkeep.h), and all of them by VACUUM.
//
// Thread: one.
#pragma once

#include "sqlgateway/warehouse/write_rows.h"

namespace tusk::sql::warehouse {

// In the transaction at hand; the files have the same partition.
Status CompactFiles(Context& context, const Target& target, const std::vector<tables::DataFile>& files,
                    const std::string& operation);

// A transaction of many small statements, such as a batch of INSERTs, leaves one file a table and partition, not one a statement.
// Before a commit; answers the paths of files that nobody needs once it has succeeded. Until then another worker may have to repeat it with them.
Result<std::vector<std::string>> CompactAddedFiles(Context& context);

// Of a table, unless it says autovacuum_enabled = false: groups of files that are worth to be joined by themselves. Each has many, so that a table gets
// one commit for it after many of others.
std::vector<std::vector<tables::DataFile>> CompactionCandidates(const tables::Snapshot& table);
// Whether the change, which has been committed, may have left such files; looks at one version in so many.
bool MayNeedCompaction(const TableChange& change);

}  // namespace tusk::sql::warehouse

// Compacts the small files that small statements leave. Those of one transaction are compacted before its commit, those of a
// table in the background (gateway/compactor.h and the ingest server), and all of them by VACUUM.
//
// Thread: one.
#pragma once

#include "sqlgateway/execution/warehouse/rows/write_rows.h"

namespace tusk::sql::warehouse {

// Rewrites files of one partition as a single file, in the open transaction.
Status CompactFiles(Context& context, const Target& target, const std::vector<tables::DataFile>& files,
                    const std::string& operation);

// Compacts the files that the transaction has added, so that a batch of INSERTs leaves one file for each table and partition.
// Returns the replaced paths. They may be deleted only after the commit, because another worker may have to repeat it.
Result<std::vector<std::string>> CompactAddedFiles(Context& context);

bool HasAutovacuum(const tables::Metadata& metadata);
// Returns the groups of files that are worth compacting, or none if the table has autovacuum_enabled = false.
// Each group has many files, so that compaction adds few commits.
std::vector<std::vector<tables::DataFile>> CompactionCandidates(const tables::Snapshot& table);
// Whether a committed change may have left such groups. To save time, only every eighth version is examined.
bool MayNeedCompaction(const TableChange& change);

}  // namespace tusk::sql::warehouse

#include "sqlgateway/execution/warehouse/transactions/table_locks.h"

#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "sqlgateway/storage/tables/conflict.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/log_reader.h"

namespace tusk::sql::warehouse {
namespace {

Status LockFolder(Context& context, const std::string& folder, LockPurpose purpose) {
  TableUse& use = context.transaction.uses()[folder];
  // As in PostgreSQL, what was committed before the lock is no conflict. A transaction with one snapshot can never see it, though.
  if (!use.is_locked && use.version >= 0 && context.transaction.state().snapshot_ms == 0) {
    const auto newest = context.catalog.CaughtUp(folder);
    if (newest.status().code() == Code::kNotFound) return OkStatus();
    TUSK_TRY(newest.status());
    context.transaction.NoteRead(folder, **newest);
  }
  use.is_locked = true;
  use.is_retired |= purpose == LockPurpose::kRetire;
  return OkStatus();
}

Status GuardRetiredTable(Context& context, const std::string& folder, const TableUse& use, std::vector<tables::Change>* changes) {
  const std::shared_ptr<dfs::FileSystem> files = context.catalog.FilesOfTable(folder);
  const auto newest = context.catalog.Snapshot(folder);
  if (newest.status().code() != Code::kNotFound) TUSK_TRY(newest.status());
  if (!newest.ok() || (*newest)->metadata.id != use.table_id)
    return ConcurrentUpdate("Somebody has dropped or renamed " + folder + ".");
  // Its rows follow from other tables, and a continuous view changes them all the time.
  if (MaterializedViewOf((*newest)->metadata)) return OkStatus();
  const tables::Change check{
      .folder = folder, .base = *newest, .added = {}, .removed = {}, .depends_on_all_rows = true, .only_checks = true};
  TUSK_TRY(CheckCommitsSince(*files, use.version, check));
  TUSK_ASSIGN(const bool is_fenced, FenceFlushedRowLog(*files, folder, **newest));
  if (!is_fenced) return ConcurrentUpdate("`tusk ingest` has added rows to " + folder + " since this transaction read it.");
  auto change = std::ranges::find(*changes, folder, &tables::Change::folder);
  if (change == changes->end()) change = changes->insert(change, check);
  change->depends_on_all_rows = true;
  change->excludes_applications = true;
  return OkStatus();
}

}  // namespace

Status LockTable(Context& context, const catalog::Relation& relation, LockPurpose purpose) {
  if (!context.transaction.state().has_queried || !relation.is_table() || relation.schema == catalog::kTemporary)
    return OkStatus();
  const TableUse before = context.transaction.uses()[relation.folder];
  if (purpose == LockPurpose::kRetire ? before.is_retired : before.is_locked) return OkStatus();
  TUSK_TRY(LockFolder(context, relation.folder, purpose));
  // A damaged table can still be dropped.
  const auto table = context.names.SnapshotEvenUnreadable(relation);
  if (!table.ok()) return OkStatus();
  // Other commits name the tables that they have used by this id (lock_conflicts.h), so it is needed even if no row is read.
  if (before.table_id.empty()) context.transaction.uses()[relation.folder].table_id = (*table)->metadata.id;
  for (const AttachedPartition& attached : AttachedPartitionsOf((*table)->metadata)) {
    TUSK_ASSIGN(const auto partition, context.names.FindEvenUnreadable(attached.table));
    if (partition) TUSK_TRY(LockTable(context, *partition, purpose));
  }
  return OkStatus();
}

Status RetireTablesOfSchema(Context& context, const std::string& schema) {
  const std::string prefix = context.catalog.FolderOf(schema) + "/";
  for (const auto& [folder, use] : context.transaction.uses()) {
    if (folder.starts_with(prefix)) TUSK_TRY(LockFolder(context, folder, LockPurpose::kRetire));
  }
  return OkStatus();
}

void NoteTruncation(Context& context, const std::string& folder) {
  const auto use = context.transaction.uses().find(folder);
  if (use == context.transaction.uses().end()) return;
  use->second.is_truncated = true;
  use->second.is_retired |= use->second.is_locked;
}

void LockCheckedRows(Context& context, const catalog::Relation& table, const tables::Snapshot& checked) {
  const TableChange* const change = context.transaction.Find(table.folder);
  if (table.schema == catalog::kTemporary || (change != nullptr && change->base < 0)) return;
  TableUse& use = context.transaction.uses()[table.folder];
  if (use.is_retired && use.version >= 0) return;
  use.table_id = checked.metadata.id;
  use.version = change != nullptr ? change->base : checked.version;
  use.is_locked = true;
  use.is_retired = true;
}

Status GuardRetiredTables(Context& context, std::vector<tables::Change>* changes) {
  for (const auto& [folder, use] : context.transaction.uses()) {
    // A DELETE after the lock would take rows with it that the transaction's earlier copy lacks.
    const auto change = std::ranges::find(*changes, folder, &tables::Change::folder);
    const bool removes_rows = use.is_locked && change != changes->end() && !change->removed.empty();
    if ((use.is_retired || removes_rows) && use.version >= 0) TUSK_TRY(GuardRetiredTable(context, folder, use, changes));
  }
  return OkStatus();
}

Result<tables::SnapshotPtr> NewestWithChange(Context& context, const TableChange& change) {
  const auto newest = context.catalog.Snapshot(change.folder);
  if (newest.status().code() == Code::kNotFound)
    return ConcurrentUpdate("Somebody has dropped or renamed " + change.folder + ".");
  TUSK_TRY(newest.status());
  Transaction rebased = context.transaction;
  TUSK_ASSIGN(tables::SnapshotPtr seen, rebased.See(change.folder, *newest));
  if (change.NeedsLogToRebase()) TUSK_TRY(CheckLogAllowsRebase(*context.catalog.FilesOfTable(change.folder), change, *newest));
  return seen;
}

Status CheckLogAllowsRebase(dfs::FileSystem& files, const TableChange& change, const tables::SnapshotPtr& newer) {
  const tables::Change rebased{.folder = change.folder,
                               .base = newer,
                               .added = {},
                               .removed = {},
                               .metadata = change.metadata,
                               .depends_on_all_rows = change.depends_on_all_rows};
  return CheckCommitsSince(files, change.base, rebased);
}

Status CheckCommitsSince(dfs::FileSystem& files, int64_t version, const tables::Change& change) {
  for (int64_t next = version + 1; next <= change.base->version; ++next) {
    const auto entry = tables::ReadCommitFile(files, change.folder, tables::CommitName(next));
    if (entry.status().code() == Code::kNotFound)
      return ConcurrentUpdate(change.folder + " has changed beyond what its log keeps.");
    TUSK_TRY(entry.status());
    if (const Status fits = tables::CheckRebase(change, *entry); !fits.ok()) return ConcurrentUpdate(fits.message());
  }
  return OkStatus();
}

}  // namespace tusk::sql::warehouse

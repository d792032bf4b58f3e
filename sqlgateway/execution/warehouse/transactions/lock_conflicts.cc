#include "sqlgateway/execution/warehouse/transactions/lock_conflicts.h"

#include <algorithm>
#include <set>
#include <string>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/log_reader.h"

namespace tusk::sql::warehouse {
namespace {

// Keeps the log entries of a transaction with thousands of tables small.
constexpr size_t kMaxRecordedTables = 100;

Status CheckOvertakenTables(Context& context, bool fails_readers) {
  for (auto& [folder, use] : context.transaction.uses()) {
    if (!use.is_overtaken) continue;
    if (fails_readers || context.transaction.HasLastingChanges())
      return ConcurrentUpdate("Somebody has altered or truncated " + folder + ", which this transaction has used.");
    if (use.has_warned) continue;
    use.has_warned = true;
    context.notices.push_back({"01000", "another transaction has altered or truncated " + folder + " during this one",
                               "PostgreSQL would have made one of them wait, or shown an earlier snapshot an empty table.",
                               "End this transaction before you change anything."});
  }
  return OkStatus();
}

Status CheckWritersOfReadTable(Context& context, const std::string& folder, int64_t read_version, int64_t newest_version) {
  for (int64_t version = read_version + 1; version <= newest_version; ++version) {
    const auto entry = tables::ReadCommitFile(context.catalog.files(), folder, tables::CommitName(version));
    if (entry.status().code() == Code::kNotFound) return ConcurrentUpdate(folder + " has changed beyond what its log keeps.");
    TUSK_TRY(entry.status());
    for (const auto& [locked, use] : context.transaction.uses()) {
      if (!use.IsExclusive() || use.table_id.empty() || entry->info.used_tables.find(use.table_id) == std::string::npos) continue;
      return ConcurrentUpdate("Somebody has used " + locked + ", which this transaction alters or truncates, and has changed " +
                              folder + ", which it has read.");
    }
  }
  return OkStatus();
}

}  // namespace

Status CheckLocksAfterStatement(Context& context, bool fails_readers) {
  TUSK_TRY(CheckOvertakenTables(context, fails_readers));
  if (context.transaction.state().snapshot_ms == 0) return OkStatus();
  // ALTER TABLE has checked only the rows of the snapshot.
  for (const TableChange& change : context.transaction.tables()) {
    if (change.base >= 0 && change.metadata && context.names.seen().contains(change.folder))
      TUSK_TRY(NewestWithChange(context, change).status());
  }
  return OkStatus();
}

Status CheckLocksBeforeCommit(Context& context, bool fails_readers) {
  for (const auto& [folder, use] : context.transaction.uses()) {
    if (use.generation == 0) continue;
    const auto newest = context.catalog.Snapshot(folder);
    if (IsReadFailure(newest.status()) && (fails_readers || context.transaction.HasLastingChanges())) return newest.status();
    // The table is gone, or was read with the rights of a view's owner.
    if (!newest.ok()) continue;
    context.transaction.NoteGeneration(folder, **newest);
    if (use.version_under_lock >= 0)
      TUSK_TRY(CheckWritersOfReadTable(context, folder, use.version_under_lock, (*newest)->version));
  }
  return CheckOvertakenTables(context, fails_readers);
}

void RecordUsedTables(Context& context, std::vector<tables::Change>* changes) {
  std::set<std::string> ids;
  const auto add = [&ids](const std::string& id) {
    if (!id.empty() && ids.size() < kMaxRecordedTables) ids.insert(id);
  };
  for (const auto& [folder, use] : context.transaction.uses()) add(use.table_id);
  for (const auto& [folder, table] : context.names.seen()) add(table->metadata.id);
  for (tables::Change& change : *changes) {
    if (!change.base || change.rearranges) continue;
    for (const std::string& id : ids) {
      if (id != change.base->metadata.id) change.used_tables += (change.used_tables.empty() ? "" : ",") + id;
    }
  }
}

}  // namespace tusk::sql::warehouse

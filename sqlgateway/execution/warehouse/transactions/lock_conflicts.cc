#include "sqlgateway/execution/warehouse/transactions/lock_conflicts.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <string>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/transactions/former_tables.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/storage/tables/log_names.h"
#include "sqlgateway/storage/tables/log_reader.h"

namespace tusk::sql::warehouse {
namespace {

// Keeps the log entries of a transaction with thousands of tables small.
constexpr size_t kMaxRecordedTables = 100;

// Returns the directory of a table that was altered or truncated after the transaction had used it, or an empty text.
std::string OvertakenTable(Transaction& transaction) {
  const auto overtaken = std::ranges::find_if(transaction.uses(), [](const auto& use) { return use.second.is_overtaken; });
  return overtaken == transaction.uses().end() ? transaction.state().frozen_by : overtaken->first;
}

Status CheckOvertakenTables(Context& context, bool fails_readers) {
  const std::string folder = OvertakenTable(context.transaction);
  if (folder.empty()) return OkStatus();
  if (fails_readers || context.transaction.HasLastingChanges()) return Overtaken(folder);
  TransactionState& state = context.transaction.state();
  if (state.snapshot_ms == 0 || std::exchange(state.has_warned, true)) return OkStatus();
  // With READ COMMITTED, the user does not expect old rows.
  context.notices.push_back({state.frozen_by.empty() ? "00000" : "01000",
                             "another transaction has altered or truncated " + folder + " during this one",
                             "This transaction goes on reading all tables as they were before.",
                             "End it to see newer rows, and before you change anything."});
  return OkStatus();
}

Status CheckWritersOfReadTable(Context& context, const std::string& folder, int64_t read_version, int64_t newest_version) {
  for (int64_t version = read_version + 1; version <= newest_version; ++version) {
    const auto entry = tables::ReadCommitFile(*context.catalog.FilesOfTable(folder), folder, tables::CommitName(version));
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

Status CheckUsedTables(Context& context, bool fails_readers, dfs::AtomicChange* step) {
  for (auto& [folder, use] : context.transaction.uses()) {
    if (use.generation == 0) continue;
    const auto newest = context.catalog.Snapshot(folder);
    if (IsReadFailure(newest.status())) return newest.status();
    if (newest.status().code() == Code::kAborted && context.transaction.lenders().contains(folder)) return Overtaken(folder);
    // The table is gone, or was read with the rights of a view's owner.
    if (!newest.ok()) continue;
    context.transaction.NoteGeneration(folder, **newest);
    if (use.version_under_lock >= 0) {
      TUSK_TRY(CheckWritersOfReadTable(context, folder, use.version_under_lock, (*newest)->version));
      use.version_under_lock = (*newest)->version;
    }
    std::ranges::move(tables::IsNewestVersion(folder, (*newest)->version, (*newest)->log_inode),
                      std::back_inserter(step->conditions));
  }
  return CheckOvertakenTables(context, fails_readers);
}

// A statement outside a transaction block has read its sources at one moment, so it can count as earlier than a TRUNCATE of one
// of them. That is wrong only if the truncating transaction has used the statement's target without its new rows.
Status CheckSourceOfStatement(Context& context, const std::string& folder, const tables::Snapshot& read,
                              const std::vector<tables::Change>& changes, dfs::AtomicChange* step) {
  const auto newest = context.catalog.Snapshot(folder);
  if (IsReadFailure(newest.status())) return newest.status();
  if (!newest.ok() || (*newest)->metadata.id != read.metadata.id) return OkStatus();
  std::ranges::move(tables::IsNewestVersion(folder, (*newest)->version, (*newest)->log_inode),
                    std::back_inserter(step->conditions));
  if (GenerationOfTable(**newest) == GenerationOfTable(read)) return OkStatus();
  for (int64_t version = read.version + 1; version <= (*newest)->version; ++version) {
    const auto entry = tables::ReadCommitFile(*context.catalog.FilesOfTable(folder), folder, tables::CommitName(version));
    if (entry.status().code() == Code::kNotFound) return Overtaken(folder);
    TUSK_TRY(entry.status());
    const auto is_used = [&entry](const tables::Change& change) {
      return change.base && entry->info.used_tables.find(change.base->metadata.id) != std::string::npos;
    };
    if (MayChangeGeneration(*entry) && std::ranges::any_of(changes, is_used)) return Overtaken(folder);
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
  if (!fails_readers && !context.transaction.HasLastingChanges()) return OkStatus();
  dfs::AtomicChange unused;
  return CheckUsedTables(context, fails_readers, &unused);
}

Status CheckLocksInStep(Context& context, const std::vector<tables::Change>& changes, dfs::AtomicChange* step) {
  if (!context.transaction.HasLastingChanges()) return OkStatus();
  if (context.transaction.state().has_queried) return CheckUsedTables(context, false, step);
  if (!context.is_statement || std::ranges::none_of(changes, [](const tables::Change& change) { return change.base != nullptr; }))
    return OkStatus();
  for (const auto& [folder, read] : context.names.seen()) {
    if (std::ranges::count(changes, folder, &tables::Change::folder) == 0)
      TUSK_TRY(CheckSourceOfStatement(context, folder, *read, changes, step));
  }
  return OkStatus();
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

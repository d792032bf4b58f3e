// REPEATABLE READ: the transaction reads every table as it was at one moment. See tables/point_in_time.h.
#include <algorithm>
#include <memory>
#include <utility>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/names/name_resolver.h"
#include "sqlgateway/execution/warehouse/transactions/former_tables.h"
#include "sqlgateway/storage/tables/point_in_time.h"

namespace tusk::sql::warehouse {
namespace {

// A commit that took very long may have been published after the transaction read one of its tables without it.
Status CheckDoubtfulVersions(const catalog::Catalog& catalog, const TransactionState& state) {
  for (const auto& [folder, version] : state.doubtful_versions) {
    const auto now = tables::ReadVersionAt(*catalog.FilesOfTable(folder), folder, version, state.snapshot_ms);
    if (IsReadFailure(now.status())) return now.status();
    if (!now.ok() || now->version == version) continue;
    return ConcurrentUpdate("A commit to " + folder + " that began before this transaction has ended after the table was read.");
  }
  return OkStatus();
}

}  // namespace

Result<tables::SnapshotPtr> NameResolver::AtTransactionSnapshot(const std::string& folder, Ingested ingested) {
  TransactionState& state = transaction_.state();
  if (std::exchange(pinned_ms_, state.snapshot_ms) != state.snapshot_ms) pinned_.clear();
  // This also checks the reader's privileges, and notices a table that has been replaced.
  TUSK_ASSIGN(const tables::SnapshotPtr newest, catalog_.Snapshot(folder));
  if (ingested == Ingested::kAll && state.may_retake_snapshot) {
    // Ingested rows become part of a version when they are flushed, so the first statement begins again after that.
    TUSK_ASSIGN(const tables::SnapshotPtr flushed, catalog_.CaughtUp(folder));
    if (flushed->transactions != newest->transactions) {
      state.snapshot_ms = 0;
      moved_ = true;
      return Refuse(sqlstate::kSerialization, "a table has changed while the statement began");
    }
  }
  if (ingested == Ingested::kAll) transaction_.NoteGeneration(folder, *newest);
  if (const auto known = pinned_.find(folder); known != pinned_.end() && known->second->metadata.id == newest->metadata.id)
    return known->second;

  TUSK_ASSIGN(const tables::VersionAtMoment found,
              tables::ReadVersionAt(*catalog_.FilesOfTable(folder), folder, newest->version, state.snapshot_ms));
  TUSK_TRY(CheckDoubtfulVersions(catalog_, state));
  const std::pair doubtful(folder, found.version);
  if (found.unpublished_ms != 0 && std::ranges::count(state.doubtful_versions, doubtful) == 0)
    state.doubtful_versions.push_back(doubtful);
  // The entries of other engines have earlier times than their commits, so the snapshot could lack rows that have been read.
  const auto use = transaction_.uses().find(folder);
  if (!state.frozen_by.empty() && use != transaction_.uses().end() && use->second.version > found.version)
    return Overtaken(state.frozen_by);
  tables::SnapshotPtr snapshot = newest;
  if (found.version != newest->version) {
    TUSK_ASSIGN(snapshot, tables::AtVersion(*catalog_.FilesOfTable(folder), folder, catalog_.format(),
                                            std::max<int64_t>(found.version, 0)));
  }
  if (found.version < 0) {
    // As in PostgreSQL, a table that was created later exists, but has no rows.
    auto empty = std::make_shared<tables::Snapshot>(*snapshot);
    empty->files.clear();
    snapshot = std::move(empty);
  }
  // Another session may have the same moment, and must find the doubt by itself.
  if (found.unpublished_ms == 0) pinned_[folder] = snapshot;
  return snapshot;
}

}  // namespace tusk::sql::warehouse

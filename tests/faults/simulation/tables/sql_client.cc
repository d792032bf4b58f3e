#include "tests/faults/simulation/tables/sql_client.h"

#include "common/base/try.h"
#include "sqlgateway/storage/tables/point_in_time.h"
#include "tests/faults/simulation/kernel/simulated_time.h"

namespace tusk::sim {

namespace tables = sql::tables;

Status SqlClient::Step() {
  const std::string table = kAllTables.at(run_.random.Below(kAllTables.size()));
  switch (run_.random.Below(14)) {
    case 0: return Compact(table);
    case 1:
    case 2:
    case 3: return tables_.Vacuum(table);
    case 4:
    case 5: return Read(table);
    case 6: return ReadAtOneMoment();
    case 7: return ReadDfsSnapshot();
    case 8: return MoveInForeignFile(table);
    default: return Transact();
  }
}

// Sessions keep their transactions open, and their queries take time.
void SqlClient::Linger() {
  if (run_.random.OneIn(3)) Scheduler::Get().Sleep(static_cast<Nanos>(run_.random.Below(3 * kSecond)));
}

// In each of its tables, it adds a file, and may replace one as UPDATE does.
Status SqlClient::Transact() {
  const uint64_t chosen = 1 + run_.random.Below(4);
  std::vector<tables::Change> changes;
  RowsByTable added, removed;
  for (const std::string table : {kLeftTable, kRightTable}) {
    if (chosen == (table == kLeftTable ? 1 : 2)) continue;
    TUSK_ASSIGN(const tables::SnapshotPtr base, tables_.Latest(table));
    tables::Change& change = changes.emplace_back();
    change.folder = StoredTables::FolderOf(table);
    change.base = base;
    if (!base->files.empty() && run_.random.OneIn(2)) {
      const tables::DataFile& old = base->files[run_.random.Below(base->files.size())];
      TUSK_ASSIGN(removed[table], tables_.ReadFiles(change.folder, {old}));
      change.removed = {old.path};
    }
    added[table] = run_.history.NewRows(1 + run_.random.Below(3));
    TUSK_ASSIGN(change.added.emplace_back(), tables_.WriteFile(table, added[table]));
  }
  Linger();
  const RowHistory::TransactionNumber number = run_.history.Begin(added, removed);
  const std::string id = "transaction " + std::to_string(number);
  Status committed = tables_.Commit(changes, id);
  // A job repeats its commit if it has no answer, or has lost it in a crash. That needs a log that still has the first one.
  const bool may_repeat = committed.code() != Code::kAborted && run_.log_retention > kDay;
  if (may_repeat && run_.random.OneIn(committed.ok() ? 8 : 2)) committed = tables_.Commit(changes, id);
  if (committed.code() == Code::kAborted) run_.history.Refuse(number);
  TUSK_TRY(committed);
  run_.history.Acknowledge(number);
  promised_();
  return OkStatus();
}

Status SqlClient::Compact(const std::string& table) {
  TUSK_ASSIGN(const tables::SnapshotPtr base, tables_.Latest(table));
  if (base->files.empty()) return OkStatus();
  tables::Change change{.folder = StoredTables::FolderOf(table), .base = base, .added = {}, .removed = {}, .rearranges = true};
  TUSK_ASSIGN(const Rows rows, tables_.ReadFiles(change.folder, base->files));
  for (const tables::DataFile& file : base->files) change.removed.push_back(file.path);
  TUSK_ASSIGN(change.added.emplace_back(), tables_.WriteFile(table, rows));
  Linger();
  return tables_.Commit({change}, change.added.front().path);
}

Status SqlClient::Read(const std::string& table) {
  const uint64_t since = run_.history.BeginRead();
  TUSK_ASSIGN(const tables::SnapshotPtr snapshot, tables_.CaughtUp(table));
  Linger();
  TUSK_ASSIGN(const Rows rows, tables_.ReadFiles(StoredTables::FolderOf(table), snapshot->files));
  run_.history.Check({{table, rows}}, since);
  return OkStatus();
}

// REPEATABLE READ.
Status SqlClient::ReadAtOneMoment() {
  const uint64_t since = run_.history.BeginRead();
  TUSK_ASSIGN(const int64_t moment_ms, tables::TakeMoment(tables_.fs(), "/moment-" + std::to_string(since)));
  RowsByTable view;
  for (const std::string table : {kLeftTable, kRightTable}) {
    const std::string folder = StoredTables::FolderOf(table);
    Linger();
    TUSK_ASSIGN(const tables::SnapshotPtr newest, tables_.Latest(table));
    TUSK_ASSIGN(const tables::VersionAtMoment found, tables::ReadVersionAt(tables_.fs(), folder, newest->version, moment_ms));
    if (found.unpublished_ms != 0) return OkStatus();  // The answer is not final.
    TUSK_ASSIGN(const tables::SnapshotPtr snapshot, tables::AtVersion(tables_.fs(), folder, tables_.format(), found.version));
    TUSK_ASSIGN(view[table], tables_.ReadFiles(folder, snapshot->files));
  }
  run_.history.Check(view, since);
  return OkStatus();
}

// This is what a backup copies.
Status SqlClient::ReadDfsSnapshot() {
  const uint64_t since = run_.history.BeginRead();
  const std::string name = "backup-" + std::to_string(since);
  TUSK_ASSIGN(const std::string root, tables_.fs().CreateSnapshot(kWarehouse, name));
  Linger();
  RowsByTable view;
  for (const std::string table : {kLeftTable, kRightTable}) {
    TUSK_ASSIGN(const tables::SnapshotPtr snapshot, tables::Latest(tables_.fs(), root + "/" + table, tables_.format()));
    TUSK_ASSIGN(view[table], tables_.ReadFiles(root + "/" + table, snapshot->files));
  }
  run_.history.Check(view, since);
  return tables_.fs().DeleteSnapshot(kWarehouse, name);
}

Status SqlClient::MoveInForeignFile(const std::string& table) {
  const std::string outside = "/export-" + std::to_string(run_.random()) + ".parquet";
  const int64_t written_ms = (WallNow() - static_cast<Nanos>(run_.random.Below(60 * kDay))) / kMilli;
  TUSK_TRY(dfs::WriteWholeFile(tables_.fs(), outside, "rows", {}));
  TUSK_TRY(tables_.fs().SetTimes(outside, written_ms, written_ms));
  TUSK_TRY(tables_.fs().Rename(outside, StoredTables::FolderOf(table) + outside));
  run_.foreign_files.insert(StoredTables::FolderOf(table) + outside);
  return OkStatus();
}

}  // namespace tusk::sim

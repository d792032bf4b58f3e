#include "tests/faults/simulation/tables/final_check.h"

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/tables/data_file_names.h"
#include "tests/faults/simulation/kernel/simulated_time.h"
#include "tests/faults/simulation/tables/backup_operator.h"
#include "tests/faults/simulation/tables/loss_drill.h"
#include "tests/faults/simulation/world.h"

namespace tusk::sim {
namespace {

constexpr Nanos kPatienceForTables = 300 * kSecond;

// The NameNode would do this after an hour. Until then, it repairs no replica of such a file.
Status CloseAbandonedFiles(dfs::FileSystem& fs, const std::string& directory) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> entries, fs.List(directory));
  for (const dfs::FileStatus& entry : entries) {
    if (entry.is_directory) TUSK_TRY(CloseAbandonedFiles(fs, entry.path));
    if (!entry.under_construction) continue;
    TUSK_ASSIGN(const bool closed, fs.RecoverLease(entry.path));
    if (!closed) return Unavailable("the lease of " + entry.path + " is being recovered");
  }
  return OkStatus();
}

Status CheckAllRows(StoredTables& tables) {
  TUSK_TRY(tables.CreateMissing());
  const uint64_t since = tables.run().history.BeginRead();
  RowsByTable view;
  for (const std::string table : kAllTables) {
    TUSK_ASSIGN(const sql::tables::SnapshotPtr snapshot, tables.CaughtUp(table));
    TUSK_ASSIGN(view[table], tables.ReadFiles(StoredTables::FolderOf(table), snapshot->files));
  }
  tables.run().history.Check(view, since);
  return OkStatus();
}

// Every version but the last has expired by now, so exactly its files and the users' own must remain.
Status CheckVacuum(StoredTables& tables) {
  RowHistory& history = tables.run().history;
  for (const std::string table : kAllTables) {
    TUSK_TRY(tables.Vacuum(table));
    TUSK_ASSIGN(const sql::tables::SnapshotPtr snapshot, tables.Latest(table));
    TUSK_ASSIGN(const std::vector<dfs::FileStatus> files, tables.fs().List(StoredTables::FolderOf(table)));
    for (const dfs::FileStatus& file : files) {
      const bool is_live = std::ranges::count(snapshot->files, dfs::PathName(file.path), &sql::tables::DataFile::path) > 0;
      if (!is_live && sql::tables::IsNamedByTusk(file.path)) history.Break("the vacuum has left " + file.path);
    }
  }
  for (const std::string& path : tables.run().foreign_files) {
    TUSK_ASSIGN(const bool exists, tables.fs().Exists(path));
    if (!exists) history.Break("the user's file " + path + " was deleted");
  }
  return OkStatus();
}

void RepeatUntilDone(RowHistory& history, const std::function<Status()>& step) {
  const Nanos deadline = Scheduler::Get().now() + kPatienceForTables;
  while (history.broken().empty()) {
    const Status done = step();
    if (done.ok()) return;
    if (Scheduler::Get().now() > deadline) history.Break("although all is healed: " + done.ToString());
    Scheduler::Get().Sleep(kSecond);
  }
}

// This deletes everything, so it comes after the checks of the tables.
void CheckBackups(StoredTables& tables) {
  TableRun& run = tables.run();
  // The verifier owns the file system, and outlives this call.
  BackupOperator backups({std::shared_ptr<void>(), &tables.fs()}, tables);
  std::vector<BackupOperator::BackupId> kept;
  RepeatUntilDone(run.history, [&]() -> Status {
    TUSK_ASSIGN(kept, backups.ListKept());
    return OkStatus();
  });
  if (!run.backup_since.empty() && (kept.empty() || kept.back() < run.backup_since.rbegin()->first))
    run.history.Break("the newest backup has expired");
  if (kept.empty()) return;
  const BackupOperator::BackupId whole = kept[run.random.Below(kept.size())];
  for (const BackupOperator::BackupId id : kept) {
    if (id != whole) RepeatUntilDone(run.history, [&] { return backups.CheckByPath(id); });
  }
  RepeatUntilDone(run.history, [&] { return backups.MoveRepositoryToDisk(); });
  RepeatUntilDone(run.history, [&] { return backups.DeleteAllFiles(); });
  RepeatUntilDone(run.history, [&] { return backups.CheckAsWholeCluster(whole); });
}

// The cluster is left without files, so that no lost block remains.
void CheckBackupsOfLostFiles(StoredTables& tables, const RunPlan& plan) {
  TableRun& run = tables.run();
  BackupOperator backups({std::shared_ptr<void>(), &tables.fs()}, tables);
  RepeatUntilDone(run.history, [&] { return backups.DeleteAllFiles(); });
  if (!run.history.broken().empty()) return;
  const Status kept = RunLossDrill(tables.fs(), plan, run.random);
  if (!kept.ok()) run.history.Break("with lost files: " + kept.ToString());
  RepeatUntilDone(run.history, [&] { return backups.DeleteAllFiles(); });
}

}  // namespace

std::string CheckTablesAtEnd(dfs::FileSystem& fs, const RunPlan& plan, TableRun& run) {
  StoredTables tables(fs, run);
  // A segment whose writer has died may be unreadable until it is closed.
  static_cast<void>(CheckAllRows(tables));
  RepeatUntilDone(run.history, [&] { return CloseAbandonedFiles(fs, "/"); });
  RepeatUntilDone(run.history, [&] { return CheckAllRows(tables); });
  const Nanos later = ClockOffset(World::kFirstNameNode) + 8 * kDay;
  for (int node = World::kFirstNameNode; node <= World::kVerifier; ++node) SetClockOffset(node, later);
  RepeatUntilDone(run.history, [&] { return CheckVacuum(tables); });
  RepeatUntilDone(run.history, [&] { return CheckAllRows(tables); });
  CheckBackups(tables);
  CheckBackupsOfLostFiles(tables, plan);
  return run.history.broken();
}

}  // namespace tusk::sim

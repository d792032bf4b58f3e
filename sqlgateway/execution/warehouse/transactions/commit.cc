// Commit: log entries, new, dropped and renamed tables and views, in one step of the NameNode.
//
// What is new has been made where no name leads; what is dropped goes to such a place, and is deleted there. So whoever is killed when: others see all of a
// transaction or nothing.
#include "sqlgateway/execution/warehouse/transactions/commit.h"

#include <algorithm>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/files/compaction.h"
#include "sqlgateway/execution/warehouse/names/dropped_objects.h"
#include "sqlgateway/execution/warehouse/rows/changed_rows.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "sqlgateway/execution/warehouse/rows/unique_keys.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/execution/warehouse/transactions/commit_rights.h"
#include "sqlgateway/execution/warehouse/transactions/commit_step.h"
#include "sqlgateway/execution/warehouse/transactions/lock_conflicts.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"

namespace tusk::sql::warehouse {
namespace {

constexpr std::string_view kUnknownOutcome = "08007";

Result<std::vector<tables::Change>> ChangesOf(Context& context) {
  std::vector<tables::Change> changes;
  for (const TableChange& change : context.transaction.tables()) {
    tables::Change one{change.folder,
                       change.base_snapshot,
                       change.added,
                       change.removed,
                       change.metadata,
                       change.protocol,
                       change.operation,
                       change.statement,
                       change.depends_on_all_rows,
                       change.operation == "OPTIMIZE"};
    if (change.replaces_rows && change.base >= 0) one.transactions = {{kReplacedRowsMark, change.base + 1}};
    one.sources = change.sources;
    one.readded = change.readded;
    one.change_files = change.change_files;
    for (const auto& [path, vector] : change.locked) one.kept.insert(path);
    one.only_checks = change.OnlyLocks();
    if (context.HasBackgroundFile()) one.await_files = [&context] { return context.AwaitDataFile(); };
    if (!one.base && change.base >= 0) {
      auto base =
          tables::AtVersion(*context.catalog.FilesOfTable(change.folder), change.folder, context.catalog.format(), change.base);
      if (base.status().code() == Code::kNotFound) return ConcurrentUpdate(base.status().message());
      TUSK_ASSIGN(one.base, std::move(base));
    }
    if (one.base && one.base->metadata.id != change.table_id)
      return ConcurrentUpdate("Somebody has replaced " + change.folder + ".");
    if (!one.only_checks) {
      TUSK_TRY(FenceRowLogForAlter(context.catalog.files(), one));
      TUSK_TRY(CompleteChangeFeed(context, &one));
      GuardKeys(context, &one);
    }
    changes.push_back(std::move(one));
  }
  return changes;
}

// ON COMMIT of temporary tables. One whose rows go is empty when a transaction begins, so all that it has are the transaction's own.
Status EndTemporaryRows(Context& context) {
  dfs::FileSystem& files = context.catalog.files();
  std::vector<TableChange> changes;
  for (const TableChange& change : context.transaction.tables()) {
    if (change.schema == catalog::kTemporary) changes.push_back(change);
  }
  for (const TableChange& change : changes) {
    std::optional<tables::Metadata> metadata = change.metadata;
    if (!metadata) {
      TUSK_ASSIGN(const auto snapshot, context.catalog.Snapshot(change.folder));
      metadata = snapshot->metadata;
    }
    const std::string what = metadata->configuration[kOnCommit];
    if (what.empty()) continue;
    for (const tables::DataFile& file : change.added)
      (void)files.Delete(change.folder + "/" + file.path, false, dfs::Trash::kSkip).ok();
    if (what == "drop") {
      for (const tables::Field& field : metadata->fields) DropSequence(context.transaction, change.schema, field);
      context.transaction.Forget(change.folder);
    } else {
      context.transaction.Find(change.folder)->added.clear();
    }
  }
  return OkStatus();
}

// Returns where the object is in the trash, or an empty text.
// A move to the trash creates directories there, which a full quota refuses. That must not keep a user from dropping a table.
Result<std::string> DeleteDropped(Context& context, const std::string& place, const std::string& former_place, int64_t time_ms) {
  const Result<dfs::Removal> trashed = context.catalog.files().Delete(place, true, dfs::Trash::kUse);
  // Without the mark, UNDROP refuses to choose among objects of one name.
  if (trashed.ok() && !trashed->trash.empty())
    (void)MarkAsDropped(context.catalog.files(), trashed->trash, former_place, time_ms).ok();
  if (trashed.ok()) return trashed->trash;
  if (trashed.status().code() != Code::kQuotaExceeded) return trashed.status();
  context.Notice("the dropped files bypass the trash, because its quota is full");
  TUSK_TRY(context.catalog.files().Delete(place, true, dfs::Trash::kSkip).status());
  return std::string();
}

// As the trash does, this appends the time if the name is taken. If that fails too, UNDROP still finds the hidden name.
void RestoreNameInTrash(dfs::FileSystem& files, const std::string& trashed, const std::string& former_place, int64_t time_ms) {
  const std::string named = dfs::JoinDfsPath(dfs::PathParent(trashed), dfs::PathName(former_place));
  if (files.Rename(trashed, named, dfs::Existing::kRefuse).code() == Code::kAlreadyExists)
    (void)files.Rename(trashed, named + std::to_string(time_ms), dfs::Existing::kRefuse).ok();
}

// Under its own name in the trash, a schema would take in the tables that are dropped later from another one of that name.
bool DropsOneRelation(const Transaction& transaction, const Moves& moves) {
  return moves.steps.size() == 1 && moves.dropped.size() == 1 && !transaction.names().front().name.empty();
}

// What stays is in nobody's way.
void DeleteUnnamed(Context& context, const Moves& moves, int64_t time_ms) {
  for (const std::string& place : moves.dropped) {
    const std::string& former_place = std::ranges::find(moves.steps, place, &dfs::RenameStep::to)->from;
    const Result<std::string> trashed = DeleteDropped(context, place, former_place, time_ms);
    if (trashed.status().code() == Code::kPermissionDenied) (void)context.names.access().TrashAsGateway(place).ok();
    if (trashed.ok() && !trashed->empty() && DropsOneRelation(context.transaction, moves))
      RestoreNameInTrash(context.catalog.files(), *trashed, former_place, time_ms);
  }
  for (const std::string& place : moves.replaced)
    (void)moves.FilesOf(place, context.catalog.files()).Delete(place, true, dfs::Trash::kSkip).ok();
}

SqlError UnfinishedPrivileges(const Status& status) {
  const bool has_foreign_file = status.code() == Code::kPermissionDenied;
  return {"01000", "the privileges have not been changed completely: " + status.message(), "",
          has_foreign_file
              ? "A superuser can return all files to their owner with ALTER TABLE ... OWNER TO. Then run the statement again."
              : "Run the statement again."};
}

bool IsTargetTaken(const Status& status, const dfs::RenameStep& step) {
  return status.reason() == Reason::kTargetExists && status.subject() == step.to;
}

Status CommitError(const Status& status, const Moves& moves) {
  if (DecodeSqlError(status.message())) return status;
  for (const dfs::RenameStep& step : moves.steps) {
    if (IsTargetTaken(status, step))
      return Refuse(sqlstate::kDuplicateTable, "relation \"" + step.to.substr(step.to.rfind('/') + 1) + "\" already exists");
  }
  switch (status.code()) {
    case Code::kAborted:
    case Code::kNotFound:  // somebody has dropped or renamed it
      return ConcurrentUpdate(status.message());
    case Code::kAlreadyExists: return Refuse(sqlstate::kDuplicateTable, status.message());
    case Code::kUnavailable:
    case Code::kDeadlineExceeded:
      return ToStatus({std::string(kUnknownOutcome), "the file system has not answered whether the transaction is committed",
                       status.message(), "Look whether its changes are there before you run it again."});
    default: return status;
  }
}

}  // namespace

Status Commit(Context& context, const std::vector<dfs::RenameStep>& file_moves) {
  Transaction& transaction = context.transaction;
  if (transaction.empty() && file_moves.empty()) return transaction.Clear(), OkStatus();
  TUSK_TRY(EndTemporaryRows(context));
  // A transaction that changes nothing has read what was true at its time.
  if (file_moves.empty() && transaction.names().empty() && transaction.rights().empty() && transaction.remote_catalog().empty() &&
      std::ranges::all_of(transaction.tables(), &TableChange::OnlyLocks))
    return transaction.Clear(), OkStatus();
  TUSK_TRY(VerifyKeys(context));
  TUSK_ASSIGN(auto changes, ChangesOf(context));
  RecordUsedTables(context, &changes);
  TUSK_TRY(GuardRetiredTables(context, &changes));
  CommitStep step(context, changes, file_moves);
  const Moves& moves = step.moves();
  if (const Status prepared = step.Prepare(); !prepared.ok()) {
    step.Discard();
    return prepared.code() == Code::kNotFound ? CommitError(prepared, moves) : prepared;
  }
  if (context.committing) context.committing();
  // The gateway's user owns those files, so this is a step of its own. It comes first, because new tables may need new servers.
  if (!transaction.remote_catalog().empty()) TUSK_TRY(context.store_remote_catalog());
  const int64_t now_ms = Clock::System().WallMillis();
  const bool changes_only_privileges = changes.empty() && moves.steps.empty();
  if (changes_only_privileges && !step.changes_privileges()) return transaction.Clear(), OkStatus();
  const bool only_drops = changes.empty() && DropsOneRelation(transaction, moves);
  const tables::PlanStep plan = [&]() -> Result<dfs::AtomicChange> {
    TUSK_ASSIGN(dfs::AtomicChange planned, step.Plan());
    planned.fails_in_safe_mode = only_drops;
    return planned;
  };
  const Result<tables::Committed> committed =
      CommitWithRights(context, changes, plan, moves.steps.empty() && !step.changes_privileges(), moves.of_gateway);
  context.names.ForgetMarks();
  // A NameNode whose disk is nearly full takes nothing but deletions, so nothing can conflict with this one.
  if (only_drops && committed.status().code() == Code::kSafeMode) {
    TUSK_TRY(DeleteDropped(context, moves.steps[0].from, moves.steps[0].from, now_ms).status());
    return transaction.Clear(), OkStatus();
  }
  if (!committed.ok()) {
    const auto is_taken = [&](const dfs::RenameStep& move) { return IsTargetTaken(committed.status(), move); };
    const Status error = CommitError(
        std::ranges::any_of(file_moves, is_taken) ? Aborted(committed.status().message()) : committed.status(), moves);
    if (FromStatus(error).code == sqlstate::kSerialization) step.Discard();
    return error;
  }
  if (const Status& unfinished = committed->outcome.unfinished; !unfinished.ok()) {
    const SqlError warning = UnfinishedPrivileges(unfinished);
    context.notices.push_back(warning);
    // A client must not take a failed REVOKE for done, but an error would deny the rows or names that have been committed.
    if (changes_only_privileges) return ToStatus({FromStatus(unfinished).code, warning.message, "", warning.hint});
  }
  DeleteUnnamed(context, moves, now_ms);
  for (const TableChange& table : transaction.tables()) {
    if (context.needs_compaction && MayNeedCompaction(table)) context.needs_compaction(table);
  }
  transaction.Clear();
  return OkStatus();
}

Result<std::vector<tables::Change>> ChangesWithMark(Context& context, const Target& marked, tables::Transaction mark) {
  TUSK_TRY(VerifyKeys(context));
  TUSK_ASSIGN(std::vector<tables::Change> changes, ChangesOf(context));
  const std::string& folder = marked.relation.folder;
  if (std::ranges::count(changes, folder, &tables::Change::folder) == 0)
    changes.push_back({.folder = folder, .base = marked.snapshot, .added = {}, .removed = {}, .operation = "STREAMING UPDATE"});
  std::iter_swap(changes.begin(), std::ranges::find(changes, folder, &tables::Change::folder));
  changes.front().transactions = {std::move(mark)};
  return changes;
}

}  // namespace tusk::sql::warehouse

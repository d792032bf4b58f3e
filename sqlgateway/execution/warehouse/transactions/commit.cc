// Commit: log entries, new, dropped and renamed tables and views, in one step of the NameNode.
//
// What is new has been made where no name leads; what is dropped goes to such a place, and is deleted there. So whoever is killed when: others see all of a
// transaction or nothing.
#include "sqlgateway/execution/warehouse/transactions/commit.h"

#include <algorithm>
#include <utility>

#include <set>
#include "common/base/clock.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/compaction.h"
#include "sqlgateway/execution/warehouse/names/dropped_objects.h"
#include "sqlgateway/execution/warehouse/names/renamed_references.h"
#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"
#include "sqlgateway/execution/warehouse/rows/changed_rows.h"
#include "sqlgateway/execution/warehouse/rows/row_log.h"
#include "sqlgateway/execution/warehouse/rows/unique_keys.h"
#include "sqlgateway/execution/warehouse/sequences.h"
#include "sqlgateway/execution/warehouse/transactions/lock_conflicts.h"
#include "sqlgateway/execution/warehouse/transactions/table_locks.h"
#include "sqlgateway/storage/catalog/file_names.h"

namespace tusk::sql::warehouse {
namespace {

constexpr std::string_view kUnknownOutcome = "08007";

struct Moves {
  std::vector<dfs::RenameStep> steps;
  std::vector<std::string> dropped, replaced;  // where they lie then
};

// Returns the path at which the file is stored now that has the path `place` after the moves.
std::string PathBeforeMoves(const Moves& moves, std::string place) {
  for (size_t i = moves.steps.size(); i-- > 0;) {
    if (moves.steps[i].to == place) place = moves.steps[i].from;
  }
  return place;
}

// New tables come last: their names were free when the transaction had done all the rest.
Result<Moves> MovesOf(Context& context) {
  using Kind = NameChange::Kind;
  Moves moves;
  std::set<std::string> rebased;
  for (NameChange& change : std::vector(context.transaction.names())) {
    const std::string place = context.catalog.FolderOf(change.schema, change.name);
    if (rebased.contains(place)) continue;
    const std::string hidden =
        change.name.empty() ? NewHiddenPath(context.catalog.warehouse()) : context.names.PathForNew(change.schema);
    if (change.kind == Kind::kCreateSchema) {
      TUSK_TRY(context.catalog.files().Mkdirs(hidden, false));
      moves.steps.push_back({hidden, place});
      continue;
    }
    const std::string predecessor = PathBeforeMoves(moves, place);
    if (change.replaced_oid != 0 && predecessor == place) {
      TUSK_ASSIGN(const auto stored, context.catalog.Find(change.schema, change.name));
      if (stored ? stored->oid != change.replaced_oid : change.replace) {
        TUSK_ASSIGN(const std::optional<std::string> definition, RebaseDefinition(context, change, stored));
        rebased.insert(place);
        if (!definition) continue;
        change.definition = *definition;
      }
    }
    if (change.kind == Kind::kRename) {
      moves.steps.push_back({place, context.catalog.FolderOf(change.new_schema, change.new_name)});
      continue;
    }
    if (change.kind == Kind::kDrop || change.kind == Kind::kDropSchema || change.replace) {
      // The name at the end lets a user find a dropped table in the trash.
      moves.steps.push_back({place, hidden + "-" + catalog::FileNameOf(change.name.empty() ? change.schema : change.name)});
      (change.replace ? moves.replaced : moves.dropped).push_back(moves.steps.back().to);
    }
    if (change.kind == Kind::kDefine) {
      moves.steps.push_back({context.names.PathForNew(change.schema), place});
      // Nobody else writes it, whatever the schema says of what comes into it: see privilege_changes.h.
      TUSK_TRY(dfs::WriteWholeFile(context.catalog.files(), moves.steps.back().from, change.definition,
                                   {.create_parents = false, .durable = true, .mode = dfs::NewMode{0644, 0644}}));
      TUSK_TRY(context.catalog.SignDefinition(moves.steps.back().from, context.user));
      if (change.replace) TUSK_TRY(CopyPrivileges(context.catalog.files(), predecessor, moves.steps.back().from));
    }
  }
  for (const TableChange& table : context.transaction.tables()) {
    if (IsHiddenPath(table.folder)) moves.steps.push_back({table.folder, context.catalog.FolderOf(table.schema, table.name)});
  }
  return moves;
}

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
    one.readded = change.readded;
    one.change_files = change.change_files;
    for (const auto& [path, vector] : change.locked) one.kept.insert(path);
    one.only_checks = change.OnlyLocks();
    if (context.HasBackgroundFile()) one.await_files = [&context] { return context.AwaitDataFile(); };
    if (!one.base && change.base >= 0) {
      auto base = tables::AtVersion(context.catalog.files(), change.folder, context.catalog.format(), change.base);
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

using DeferredPrivilegeChange = std::pair<std::string, PrivilegeChange>;

// What the transaction makes gets its rights before it gets its name. The others, which follow the commit, come back with their places.
Result<std::vector<DeferredPrivilegeChange>> ApplyPrivilegesOfNewObjects(Context& context, const Moves& moves) {
  dfs::FileSystem& files = context.catalog.files();
  std::vector<DeferredPrivilegeChange> later;
  for (const PrivilegeChange& change : context.transaction.rights()) {
    const std::string place = context.catalog.FolderOf(change.schema, change.name);
    const std::string stored = PathBeforeMoves(moves, place);
    if (!IsHiddenPath(stored)) {
      later.emplace_back(place, change);
    } else {
      if (context.transaction.Find(stored) != nullptr) TUSK_TRY(files.Mkdirs(stored));  // a table without rows yet
      if (context.transaction.Find(change.folder) != nullptr) TUSK_TRY(files.Mkdirs(change.folder));
      TUSK_TRY(ApplyPrivilegeChange(files, stored, change));
    }
  }
  return later;
}

// A move to the trash creates directories there, which a full quota refuses. That must not keep a user from dropping a table.
Status DeleteDropped(Context& context, const std::string& place, const std::string& former_place, int64_t time_ms) {
  const Result<dfs::Removal> trashed = context.catalog.files().Delete(place, true, dfs::Trash::kUse);
  // Without the mark, UNDROP refuses to choose among objects of one name.
  if (trashed.ok() && !trashed->trash.empty())
    (void)MarkAsDropped(context.catalog.files(), trashed->trash, former_place, time_ms).ok();
  if (trashed.status().code() != Code::kQuotaExceeded) return trashed.status();
  context.Notice("the dropped files bypass the trash, because its quota is full");
  return context.catalog.files().Delete(place, true, dfs::Trash::kSkip).status();
}

bool IsTargetTaken(const Status& status, const dfs::RenameStep& step) {
  return status.reason() == Reason::kTargetExists && status.subject() == step.to;
}

Status CommitError(const Status& status, const Moves& moves) {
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
  if (transaction.empty() && file_moves.empty()) return OkStatus();
  TUSK_TRY(EndTemporaryRows(context));
  // A transaction that changes nothing has read what was true at its time.
  if (file_moves.empty() && transaction.names().empty() && transaction.rights().empty() && transaction.remote_catalog().empty() &&
      std::ranges::all_of(transaction.tables(), &TableChange::OnlyLocks))
    return transaction.Clear(), OkStatus();
  dfs::FileSystem& files = context.catalog.files();
  TUSK_TRY(VerifyKeys(context));
  TUSK_ASSIGN(auto changes, ChangesOf(context));
  RecordUsedTables(context, &changes);
  TUSK_TRY(GuardRetiredTables(context, &changes));
  TUSK_ASSIGN(Moves moves, MovesOf(context));
  moves.steps.insert(moves.steps.end(), file_moves.begin(), file_moves.end());
  TUSK_ASSIGN(const std::vector<DeferredPrivilegeChange> later, ApplyPrivilegesOfNewObjects(context, moves));
  if (context.committing) context.committing();
  // The gateway's user owns those files, so this is a step of its own. It comes first, because new tables may need new servers.
  if (!transaction.remote_catalog().empty()) TUSK_TRY(context.store_remote_catalog());
  const int64_t now_ms = Clock::System().WallMillis();
  // Under its own name in the trash, a schema would take in the tables that are dropped later from another one of that name.
  if (changes.empty() && moves.steps.size() == 1 && moves.dropped.size() == 1 && later.empty() &&
      !transaction.names().front().name.empty()) {
    // One step by itself, and the trash has it under its own name.
    const Status deleted = DeleteDropped(context, moves.steps[0].from, moves.steps[0].from, now_ms);
    if (deleted.ok()) transaction.Clear();
    if (deleted.code() != Code::kPermissionDenied) return deleted;
  }
  const Status committed =
      changes.empty() ? (moves.steps.empty() ? OkStatus() : files.RenameAll(moves.steps))
                      : tables::Commit(files, changes, context.id, context.user, context.catalog.format(), moves.steps).status();
  context.names.ForgetMarks();
  const auto is_taken = [&](const dfs::RenameStep& step) { return IsTargetTaken(committed, step); };
  if (std::ranges::any_of(file_moves, is_taken)) return CommitError(Aborted(committed.message()), moves);
  if (!committed.ok()) return CommitError(committed, moves);
  Status incomplete;
  for (const auto& [place, change] : later) {
    const Status changed = ApplyPrivilegeChange(files, place, change);
    if (changed.ok()) continue;
    const bool has_foreign_file = changed.code() == Code::kPermissionDenied;
    const SqlError error{"01000", "the privileges on " + place + " have not been changed completely: " + changed.message(), "",
                         has_foreign_file ? "A superuser can return all files to their owner with ALTER TABLE ... OWNER TO. Then "
                                            "run the statement again."
                                          : "Run the statement again."};
    context.notices.push_back(error);
    if (incomplete.ok()) incomplete = ToStatus({FromStatus(changed).code, error.message, "", error.hint});
  }
  // A client must not take a failed REVOKE for done, but an error would deny the rows or names that have been committed.
  if (changes.empty() && moves.steps.empty()) TUSK_TRY(incomplete);
  // One that stays is in nobody's way.
  for (const std::string& place : moves.dropped) {
    const Status deleted =
        DeleteDropped(context, place, std::ranges::find(moves.steps, place, &dfs::RenameStep::to)->from, now_ms);
    if (deleted.code() == Code::kPermissionDenied) (void)context.names.access().TrashAsGateway(place).ok();
  }
  for (const std::string& place : moves.replaced) (void)files.Delete(place, true, dfs::Trash::kSkip).ok();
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

#include <algorithm>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/client/expiry_time.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/names/indexed_dependencies.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/execution/warehouse/rows/unflushed_rows.h"
#include "sqlgateway/language/dialect/wait_syntax.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/operations/autovacuum.h"
#include "sqlgateway/server/worker/operations/materialized_views.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/operations/optimize.h"
#include "sqlgateway/server/worker/operations/undo.h"
#include "sqlgateway/storage/catalog/file_names.h"
#include "sqlgateway/storage/catalog/passwords.h"
#include "sqlgateway/storage/tables/vacuum.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::worker {
namespace {

constexpr int64_t kWeekMillis = int64_t{7} * 24 * 3600 * 1000;

// Deleting comes before compaction, because it needs no space and may free some.
Status VacuumTable(Work& work, const dialect::Name& name) {
  TUSK_ASSIGN(const catalog::Relation table, work.names.GetTable(name));
  TUSK_TRY(work.names.Snapshot(table).status());
  TUSK_TRY(tables::Vacuum(work.catalog.files(), table.folder, work.catalog.format(), {.deletes_foreign_files = true}).status());
  const auto target = warehouse::OpenTarget(work, name);
  const Status compacted = target.ok() ? CompactSmallFiles(work, *target, target->snapshot->files) : target.status();
  if (!warehouse::IsOutOfSpace(compacted)) return compacted;
  work.Notice("the small files of \"" + name.name + "\" are not compacted: " + FromStatus(compacted).message);
  return OkStatus();
}

// Returns the directories in which sequences keep their positions and tables their passwords, spelled as a listing of the warehouse spells them.
// It fails if any definition cannot be read, because the directory of an unknown sequence would be taken for left over.
Result<std::set<std::string>> FoldersOfDefinitions(Work& work) {
  const warehouse::SearchRights rights(work.names);
  std::set<std::string> folders;
  TUSK_ASSIGN(const auto schemas, work.catalog.files().List(work.catalog.warehouse()));
  for (const dfs::FileStatus& schema : schemas) {
    const std::string name = catalog::NameOfFile(dfs::PathName(schema.path));
    if (!catalog::CheckName(name).ok() || (!schema.is_directory && schema.symlink.empty())) continue;
    TUSK_ASSIGN(const auto relations, work.catalog.Relations(name, catalog::Unreadable::kNamed));
    for (const catalog::Relation& relation : relations) {
      if (!relation.is_table() && !relation.definition)
        return Status(Code::kPermissionDenied, "the definition of " + name + "." + relation.name + " cannot be read");
      if (relation.Is(catalog::Definition::Kind::kSequence))
        folders.insert(dfs::JoinDfsPath(dfs::PathParent(schema.path), dfs::PathName(relation.definition->location)));
      if (relation.definition)
        folders.insert(catalog::PasswordFolderOf(std::string(dfs::PathParent(schema.path)), *relation.definition));
    }
  }
  return folders;
}

// Of transactions and sessions whose process was killed. One that is still open may use such a place, so they stay as long as data files that no log names.
Status DeleteHiddenPlaces(Work& work) {
  dfs::FileSystem& files = work.catalog.files();
  TUSK_ASSIGN(const int64_t now_ms, dfs::ExpiryTime(files, work.catalog.warehouse(), Clock::System().WallMillis()));
  const int64_t before_ms = now_ms - kWeekMillis;
  for (const catalog::Schema& schema : work.names.Schemas()) {
    TUSK_ASSIGN(const auto entries, files.List(work.catalog.FolderOf(schema.name)));
    for (const dfs::FileStatus& entry : entries) {
      if (warehouse::IsHiddenPath(entry.path) && entry.modified_ms < before_ms)
        TUSK_TRY(files.Delete(entry.path, true, dfs::Trash::kSkip).status());
    }
  }
  const auto named = FoldersOfDefinitions(work);
  if (!named.ok()) {
    work.Notice("what killed sessions have left in " + work.catalog.warehouse() + " stays: " + named.status().message());
    return OkStatus();
  }
  TUSK_ASSIGN(const auto entries, files.List(work.catalog.warehouse()));
  for (const dfs::FileStatus& entry : entries) {
    const bool hidden = warehouse::IsHiddenPath(entry.path) && entry.modified_ms < before_ms;
    // These go to the trash: a sequence may have been renamed during the listings, and a session may be idle rather than dead.
    if (hidden || catalog::IsLeftOver(entry, *named, now_ms))
      (void)files.Delete(entry.path, true, dfs::Trash::kUse).ok();  // or another user's
  }
  return OkStatus();
}

}  // namespace

bool IsAutoCompaction(const dialect::Maintain& maintain) {
  return std::ranges::any_of(maintain.options, [](const auto& option) { return option.first == link::kAutoCompactionOption; });
}

// Statistics are written with each file, so ANALYZE finds its work done.
Result<Outcome> Run(Work& work, const dialect::Maintain& maintain) {
  if (!maintain.vacuum) {
    for (const dialect::Name& name : maintain.tables) TUSK_TRY(work.names.Get(name).status());
    return Outcome{"ANALYZE"};
  }
  if (dialect::IsWait(maintain)) return WaitForViews(work, maintain.tables);
  if (const auto undo = dialect::UndoOf(maintain)) return RunUndo(work, *undo);
  const std::optional<dialect::Optimize> optimize = dialect::OptimizeOf(maintain);
  // Its commit says that all rows stay, which holds for nothing else.
  if (work.state.transaction != 'I' || !work.transaction.empty())
    return Refuse(sqlstate::kActiveTransaction,
                  std::string(optimize ? "OPTIMIZE" : "VACUUM") + " cannot run inside a transaction block");
  if (optimize) return RunOptimize(work, *optimize);
  if (IsAutoCompaction(maintain)) {
    TUSK_TRY(RunAutovacuum(work, maintain));
    return Outcome{"VACUUM"};
  }
  std::vector<dialect::Name> names = maintain.tables;
  if (names.empty()) {
    for (const catalog::Relation& relation : work.names.All()) {
      if (relation.is_table()) names.push_back({relation.schema, relation.name});
    }
  }
  TUSK_TRY(KeepOwnTables(work, &names));
  for (const dialect::Name& name : names) {
    const Status done = VacuumTable(work, name);
    if (done.ok()) continue;
    // Without a list of tables, VACUUM skips directories that are no tables and tables that it cannot clean.
    if (IsReadFailure(done)) return done;
    const SqlError error = FromStatus(done);
    if (!maintain.tables.empty() || error.code == sqlstate::kCancelled) return done;
    if (error.code != sqlstate::kUndefinedTable)
      work.notices.push_back({"01000", "skipping \"" + name.name + "\": " + error.message});
  }
  if (maintain.tables.empty()) TUSK_TRY(DeleteHiddenPlaces(work));
  return Outcome{"VACUUM"};
}

}  // namespace tusk::sql::worker

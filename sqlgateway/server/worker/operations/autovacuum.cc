#include "sqlgateway/server/worker/operations/autovacuum.h"

#include <glog/logging.h>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/files/compaction.h"
#include "sqlgateway/execution/warehouse/names/table_lookup.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/storage/tables/vacuum.h"

namespace tusk::sql::worker {
namespace {

// A compaction fails an open transaction that changes rows of the same files, so a busy gateway waits for this many.
constexpr size_t kFilesWorthAConflict = 100;

// Other engines and tables may use the files of a table that has a location of its own.
Result<tables::Vacuumed> DeleteExpiredFiles(Work& work, const catalog::Relation& table, const tables::Snapshot& snapshot,
                                            bool dry_run) {
  if (table.definition || !warehouse::HasAutovacuum(snapshot.metadata)) return tables::Vacuumed();
  return tables::Vacuum(work.catalog.files(), table.folder, work.catalog.format(), {.dry_run = dry_run});
}

Result<bool> NeedsVacuum(Work& work, const catalog::Relation& table) {
  TUSK_ASSIGN(const tables::SnapshotPtr snapshot, tables::Latest(work.catalog.files(), table.folder, work.catalog.format()));
  if (!warehouse::CompactionCandidates(*snapshot).empty()) return true;
  TUSK_ASSIGN(const tables::Vacuumed expired, DeleteExpiredFiles(work, table, *snapshot, true));
  return !expired.paths.empty();
}

Status SurveyTables(Work& work) {
  for (const catalog::Relation& table : work.names.All()) {
    if (!table.is_table() || table.definition || !RequireOwner(work, table).ok()) continue;
    const Result<bool> needs = NeedsVacuum(work, table);
    if (IsReadFailure(needs.status())) return needs.status();
    LOG_IF(WARNING, !needs.ok() && needs.status().code() != Code::kNotFound)
        << "cannot vacuum " << table.folder << ": " << needs.status();
    if (!needs.ok() || !*needs) continue;
    warehouse::TableChange named;
    named.schema = table.schema;
    named.name = table.name;
    work.needs_compaction(named);
  }
  return OkStatus();
}

// The gateway has chosen the user by a directory that somebody may have replaced since. The anchor stays until the next statement,
// so it also covers the commit.
Status ConfineToTable(Work& work, const catalog::Relation& table) {
  const auto files_of = [&](const std::string& user) -> Result<std::shared_ptr<dfs::FileSystem>> {
    if (user != work.state.user) return warehouse::PermissionDenied(work.names.access().Of(table));
    return work.catalog.shared_files();
  };
  TUSK_ASSIGN(const auto owner, warehouse::FindTableOwner(work.catalog.files(), "", files_of, table.folder));
  work.engine.UseFiles(owner.files);
  work.catalog.UseFiles(owner.files);
  return OkStatus();
}

}  // namespace

Status RunAutovacuum(Work& work, const dialect::Maintain& maintain) {
  if (maintain.tables.empty()) return SurveyTables(work);
  const bool is_due = maintain.options.front().second == "due";
  std::vector<dialect::Name> names = maintain.tables;
  TUSK_TRY(KeepOwnTables(work, &names));
  for (const dialect::Name& name : names) {
    TUSK_ASSIGN(const catalog::Relation table, work.names.GetTable(name));
    TUSK_TRY(ConfineToTable(work, table));
    if (is_due) {
      TUSK_ASSIGN(const tables::SnapshotPtr snapshot, work.names.Snapshot(table));
      TUSK_TRY(DeleteExpiredFiles(work, table, *snapshot, false));
    }
    TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenTarget(work, name));
    for (const auto& files : warehouse::CompactionCandidates(*target.snapshot)) {
      if (!is_due || files.size() >= kFilesWorthAConflict) TUSK_TRY(warehouse::CompactFiles(work, target, files, "OPTIMIZE"));
    }
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker

#include "sqlgateway/server/worker/truncate_full.h"

#include <algorithm>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/properties/table_properties.h"
#include "sqlgateway/execution/warehouse/rows/unflushed_rows.h"
#include "sqlgateway/storage/rowlog/visible_rows.h"
#include "sqlgateway/storage/tables/commit_text.h"
#include "sqlgateway/storage/tables/log_names.h"

namespace tusk::sql::worker {
namespace {

// The NameNode renames at most 1000 paths in one step. The largest files go; VACUUM deletes the others later.
constexpr size_t kMaxEvictedFiles = 999;

// Removes every data file, and skips the rows of the row log by marking them as flushed.
Result<tables::Change> RemovalOfAllRows(Work& work, const std::string& folder) {
  TUSK_ASSIGN(const tables::SnapshotPtr table, work.catalog.Snapshot(folder));
  tables::Change change{.folder = folder, .base = table, .added = {}, .removed = {}, .operation = "TRUNCATE"};
  for (const tables::DataFile& file : table->files) change.removed.push_back(file.path);
  const auto marks = rowlog::MarksOf(*table);
  if (!marks) return change;
  const std::string log = rowlog::LogFolder(folder, table->metadata.id);
  TUSK_ASSIGN(const auto end, rowlog::EndOf(work.catalog.files(), log, *marks));
  if (!end) return change;
  rowlog::VisibleRows rows(work.catalog.files(), log, table->metadata, marks->moved, *end);
  while (true) {
    TUSK_ASSIGN(const auto next, rows.Next());
    if (!next) break;
    if (next->has_dead)
      return Refuse(sqlstate::kDiskFull, "the row log of " + folder + " has dead letters, and there is no space to flush them");
  }
  change.transactions = {{rowlog::kFlushedMark, rows.position()}};
  return change;
}

// Only files that Tusk has written below the table's directory are moved: an absolute path may name another table's file.
std::vector<dfs::RenameStep> EvictionSteps(const tables::Change& change, const std::string& staging) {
  std::vector<const tables::DataFile*> files;
  for (const tables::DataFile& file : change.base->files) {
    const bool is_inside = !file.path.starts_with('/') && file.path.find(":/") == file.path.npos;
    if (is_inside && file.path.find("../") == file.path.npos) files.push_back(&file);
  }
  std::ranges::stable_sort(files, std::greater(), &tables::DataFile::size);
  files.resize(std::min(files.size(), kMaxEvictedFiles));
  std::vector<dfs::RenameStep> steps;
  for (const tables::DataFile* file : files)
    steps.push_back({change.folder + "/" + file->path, staging + "/" + std::to_string(steps.size()) + ".parquet"});
  return steps;
}

Status CommitByEviction(Work& work, const tables::Change& change, const std::string& staging) {
  dfs::FileSystem& files = work.catalog.files();
  const std::string log = tables::LogFolder(change.folder) + "/", entry = staging + "/entry.json";
  TUSK_ASSIGN(const std::string lines, tables::CommitText(change, {work.id, work.state.user}, Clock::System().WallMillis()));
  TUSK_TRY(files.Mkdirs(staging, false, dfs::NewMode{0700, 0700}));
  TUSK_TRY(dfs::WriteWholeFile(files, entry, lines, {.create_parents = false, .durable = true}));
  // The entry inherits nothing from the log's directory, so it takes the permissions of the entry before it.
  TUSK_ASSIGN(const auto acl, files.GetAcl(log + tables::CommitName(change.base->version)));
  if (!acl.entries.empty()) TUSK_TRY(files.ChangeAcl(entry, dfs::AclChange::kModify, acl.entries));
  TUSK_TRY(files.SetPermission(entry, acl.mode));
  std::vector<dfs::RenameStep> steps = EvictionSteps(change, staging);
  steps.push_back({entry, log + tables::CommitName(change.base->version + 1)});
  if (work.committing) work.committing();
  return files.RenameAll(steps);
}

Status WithTruncateHint(const Status& no_space) {
  SqlError error = FromStatus(no_space);
  error.hint =
      "Raise the quota or drop the table. If only the table's or schema's directory is full, the table's owner can also "
      "truncate it, alone and outside a transaction.";
  return ToStatus(error);
}

}  // namespace

Result<Outcome> TruncateFullTable(Work& work, const dialect::Truncate& truncate, const Status& no_space) {
  if (truncate.tables.size() != 1 || truncate.restart || truncate.cascade) return WithTruncateHint(no_space);
  TUSK_ASSIGN(const catalog::Relation table, work.names.GetTable(truncate.tables.front()));
  if (table.owner != work.state.user) return WithTruncateHint(no_space);
  TUSK_ASSIGN(const tables::Change change, RemovalOfAllRows(work, table.folder));
  if (warehouse::HasAttachedPartitions(change.base->metadata)) return WithTruncateHint(no_space);
  const std::string staging = warehouse::NewHiddenPath(work.catalog.warehouse());
  const Status committed = CommitByEviction(work, change, staging);
  // After a failure the directory holds the entry alone, unless the step happened and its answer was lost.
  (void)work.catalog.files()
      .Delete(staging, true, warehouse::IsOutOfSpace(committed) ? dfs::Trash::kSkip : dfs::Trash::kUse)
      .ok();
  if (warehouse::IsOutOfSpace(committed)) return WithTruncateHint(no_space);
  if (committed.code() == Code::kAlreadyExists)
    return Refuse(sqlstate::kSerialization, "could not serialize access due to concurrent update", "Run the statement again.");
  TUSK_TRY(committed);
  work.Notice("the quota of table \"" + table.name +
              "\" is full, so its data files are removed at once, with its older versions");
  return Outcome{"TRUNCATE TABLE"};
}

}  // namespace tusk::sql::worker

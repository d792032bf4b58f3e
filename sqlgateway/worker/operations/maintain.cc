#include <algorithm>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "sqlgateway/protocol/worker_link.h"
#include "sqlgateway/tables/compact.h"
#include "sqlgateway/tables/vacuum.h"
#include "sqlgateway/worker/field_notes.h"
#include "sqlgateway/worker/operations/operations.h"
#include "sqlgateway/worker/small_files.h"

namespace tusk::sql::worker {
namespace {

constexpr int64_t kWeekMillis = int64_t{7} * 24 * 3600 * 1000;
constexpr uint64_t kWhole = 128ull << 20;  // bytes of a data file

Status JoinSmallFiles(Work& work, const Target& target) {
  const std::vector<tables::DataFile>& files = target.snapshot->files;  // by path
  for (const std::vector<std::string>& paths : tables::ChooseCompaction(files, kWhole)) {
    std::vector<tables::DataFile> group;
    for (const std::string& path : paths) group.push_back(*std::ranges::lower_bound(files, path, {}, &tables::DataFile::path));
    TUSK_TRY(JoinFiles(work, target, group, "OPTIMIZE"));
  }
  return OkStatus();
}

// All or none: the folder of one that is not known would be taken for left over.
Result<std::set<std::string>> FoldersOfSequences(Work& work) {
  std::set<std::string> folders;
  TUSK_ASSIGN(const auto schemas, work.catalog.Schemas());
  for (const catalog::Schema& schema : schemas) {
    TUSK_ASSIGN(const auto relations, work.catalog.Relations(schema.name));
    for (const catalog::Relation& relation : relations) {
      if (relation.Is(catalog::Definition::Kind::kSequence)) folders.insert(relation.definition->location);
    }
  }
  return folders;
}

// Of transactions and sessions whose process was killed. One that is still open may use such a place, so they stay as long as data files that no log names.
Status DeleteHiddenPlaces(Work& work) {
  dfs::FileSystem& files = work.catalog.files();
  const int64_t now_ms = Clock::System().WallMillis(), before_ms = now_ms - kWeekMillis;
  for (const catalog::Schema& schema : work.names.Schemas()) {
    TUSK_ASSIGN(const auto entries, files.List(work.catalog.FolderOf(schema.name)));
    for (const dfs::FileStatus& entry : entries) {
      if (IsHiddenPlace(entry.path) && entry.modified_ms < before_ms)
        TUSK_TRY(files.Delete(entry.path, true, dfs::Trash::kSkip).status());
    }
  }
  const auto sequences = FoldersOfSequences(work);
  if (!sequences.ok()) {
    work.Notice("what killed sessions have left in " + work.catalog.warehouse() + " stays: " + sequences.status().message());
    return OkStatus();
  }
  TUSK_ASSIGN(const auto entries, files.List(work.catalog.warehouse()));
  for (const dfs::FileStatus& entry : entries) {
    const bool hidden = IsHiddenPlace(entry.path) && entry.modified_ms < before_ms;
    if (hidden || catalog::IsLeftOver(entry, *sequences, now_ms))
      (void)files.Delete(entry.path, true, dfs::Trash::kSkip).ok();  // or another user's
  }
  return OkStatus();
}

}  // namespace

bool IsUpkeep(const dialect::Maintain& maintain) {
  return std::ranges::any_of(maintain.options, [](const auto& option) { return option.first == link::kUpkeepOption; });
}

// Statistics are written with each file, so ANALYZE finds its work done.
Result<Outcome> Run(Work& work, const dialect::Maintain& maintain) {
  if (!maintain.vacuum) {
    for (const dialect::Name& name : maintain.tables) TUSK_TRY(work.names.Get(name).status());
    return Outcome{"ANALYZE"};
  }
  // Its commit says that all rows stay, which holds for nothing else.
  if (work.state.transaction != 'I' || !work.transaction.empty())
    return Refuse(sqlstate::kActiveTransaction, "VACUUM cannot run inside a transaction block");
  std::vector<dialect::Name> names = maintain.tables;
  if (names.empty()) {
    for (const catalog::Relation& relation : work.names.All()) {
      if (relation.is_table()) names.push_back({relation.schema, relation.name});
    }
  }
  for (const dialect::Name& name : names) {
    const auto target = OpenTarget(work, name);
    if (!target.ok() && maintain.tables.empty()) continue;  // a folder of something else
    TUSK_TRY(target.status());
    if (IsUpkeep(maintain)) {
      for (const auto& files : CrowdedFiles(*target->snapshot)) TUSK_TRY(JoinFiles(work, *target, files, "OPTIMIZE"));
      continue;
    }
    TUSK_TRY(JoinSmallFiles(work, *target));
    TUSK_TRY(tables::Vacuum(work.catalog.files(), target->relation.folder, work.catalog.format(), {}).status());
  }
  if (maintain.tables.empty()) TUSK_TRY(DeleteHiddenPlaces(work));
  return Outcome{"VACUUM"};
}

}  // namespace tusk::sql::worker

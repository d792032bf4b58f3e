#include "sqlgateway/execution/warehouse/files/compaction.h"

#include <glog/logging.h>

#include <map>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/execution/warehouse/files/data_files.h"
#include "sqlgateway/storage/tables/compact.h"

namespace tusk::sql::warehouse {
namespace {

constexpr size_t kMinAddedFiles = 4;             // of one partition
constexpr uint64_t kSmallFileBytes = 16u << 20;  // bytes
constexpr size_t kMinFilesToCompact = 8;
constexpr uint64_t kCompactedFileBytes = 128ull << 20;
constexpr std::string_view kAutovacuumProperty = "autovacuum_enabled";  // PostgreSQL's name of the table's parameter

}  // namespace

Status CompactFiles(Context& context, const Target& target, const std::vector<tables::DataFile>& files,
                    const std::string& operation) {
  CHECK(!files.empty());
  std::vector<std::string> gone;
  for (const tables::DataFile& file : files) gone.push_back(file.path);
  TUSK_ASSIGN(Written compacted,
              WriteDataFiles(context, target,
                             "SELECT " + ColumnList(target.snapshot->metadata) + " FROM " + StoredRows(context, target, files)));
  // The rows stay as they are, and so do the change files that describe them.
  const TableChange* before = context.transaction.Find(target.relation.folder);
  std::vector<tables::DataFile> change_files = before == nullptr ? std::vector<tables::DataFile>() : before->change_files;
  AddChange(context, target, std::move(compacted), std::move(gone), "OPTIMIZE");
  TableChange& change = *context.transaction.Find(target.relation.folder);
  change.change_files = std::move(change_files);
  change.operation = operation;
  return OkStatus();
}

Result<std::vector<std::string>> CompactAddedFiles(Context& context) {
  std::vector<std::string> replaced;
  std::vector<std::pair<Target, std::vector<tables::DataFile>>> groups;
  for (const TableChange& change : context.transaction.tables()) {
    if (change.added.size() < kMinAddedFiles) continue;
    // A new table in a directory of the user's may have adopted the files that were there (adopted_files.h). They must stay.
    if (change.base < 0 && !IsHiddenPath(change.folder)) continue;
    std::map<std::map<std::string, std::optional<std::string>>, std::vector<tables::DataFile>> small;
    for (const tables::DataFile& file : change.added) {
      if (file.size < kSmallFileBytes) small[file.partition].push_back(file);
    }
    const catalog::Relation relation{change.schema, change.name, 1, context.user, 0755, change.folder};
    for (auto& [partition, files] : small) {
      if (files.size() < kMinAddedFiles) continue;
      TUSK_ASSIGN(auto snapshot, context.names.Snapshot(relation));
      groups.emplace_back(Target{relation, std::move(snapshot)}, std::move(files));
    }
  }
  for (auto& [target, files] : groups) {
    const std::string operation = context.transaction.Find(target.relation.folder)->operation;
    TUSK_TRY(CompactFiles(context, target, files, operation));
    for (const tables::DataFile& file : files) replaced.push_back(target.relation.folder + "/" + file.path);
  }
  context.names.ForgetMarks();
  return replaced;
}

bool HasAutovacuum(const tables::Metadata& metadata) {
  const auto option = metadata.configuration.find(std::string(kAutovacuumProperty));
  if (option == metadata.configuration.end()) return true;
  const std::string value = text::ToLower(option->second);
  return value == "on" || value == "1" || value.starts_with('t') || value.starts_with('y');
}

std::vector<std::vector<tables::DataFile>> CompactionCandidates(const tables::Snapshot& table) {
  if (!HasAutovacuum(table.metadata)) return {};
  std::map<std::string, const tables::DataFile*> by_path;
  for (const tables::DataFile& file : table.files) by_path[file.path] = &file;
  std::vector<std::vector<tables::DataFile>> groups;
  for (const std::vector<std::string>& chosen : tables::ChooseCompaction(table.files, kCompactedFileBytes)) {
    if (chosen.size() < kMinFilesToCompact) continue;
    auto& group = groups.emplace_back();
    for (const std::string& path : chosen) group.push_back(*by_path.at(path));
  }
  return groups;
}

bool MayNeedCompaction(const TableChange& change) {
  if (!change.base_snapshot || change.added.empty() || change.operation == "OPTIMIZE") return false;
  if (change.base_snapshot->version % static_cast<int64_t>(kMinFilesToCompact) != 0) return false;
  return !CompactionCandidates(*change.base_snapshot).empty();
}

}  // namespace tusk::sql::warehouse

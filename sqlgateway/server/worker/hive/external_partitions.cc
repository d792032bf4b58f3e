#include <algorithm>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/hive/partitions.h"
#include "sqlgateway/server/worker/session_umask.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker {

Result<ExternalPartitions> ExternalPartitions::List(Work& work, const HiveTable& table, const PartitionFilter& filter) {
  ExternalPartitions listed(work, table);
  for (const auto& [name, value] : table.relation.definition->options) {
    if (name.starts_with(files::kHivePartitionPrefix)) listed.moved_[name.substr(files::kHivePartitionPrefix.size())] = value;
  }
  listed.moved_before_ = listed.moved_;
  TUSK_TRY(listed.Walk(filter, "", {}));
  for (const auto& [directory, location] : listed.moved_) {
    const auto key = listed.KeyOfDirectory(directory);
    if (location.empty() || !key || !filter.Matches(*key)) continue;
    listed.partitions_[*key].location = location;
    listed.partitions_[*key].exists = true;
  }
  return listed;
}

Status ExternalPartitions::Walk(const PartitionFilter& filter, const std::string& directory, const PartitionKey& key) {
  if (key.size() == table_->partition_count) {
    Partition& partition = partitions_[key];
    partition.directories.push_back(directory);
    partition.exists = partition.exists || !moved_.contains(directory);
    return OkStatus();
  }
  const auto entries = work_->catalog.files().List(table_->location() + "/" + directory);
  if (!entries.ok()) return entries.status().code() == Code::kNotFound ? OkStatus() : entries.status();
  const hive::Column& column = table_->partition_columns()[key.size()];
  for (const dfs::FileStatus& entry : *entries) {
    const std::string name(dfs::PathName(entry.path));
    if ((!entry.is_directory && entry.symlink.empty()) || !files::IsPartitionDirectoryOf(column.name, name)) continue;
    PartitionKey longer = key;
    longer.push_back(PartitionKeyPart(column, hive::PartitionValueOf(name)));
    if (filter.Matches(longer)) TUSK_TRY(Walk(filter, directory.empty() ? name : directory + "/" + name, longer));
  }
  return OkStatus();
}

std::optional<PartitionKey> ExternalPartitions::KeyOfDirectory(std::string_view directory) const {
  const std::string path = "/" + std::string(directory);
  const std::vector<std::string_view> names = dfs::PathComponents(path);
  PartitionKey key;
  for (const hive::Column& column : table_->partition_columns()) {
    if (key.size() == names.size() || !files::IsPartitionDirectoryOf(column.name, names[key.size()])) return std::nullopt;
    key.push_back(PartitionKeyPart(column, hive::PartitionValueOf(names[key.size()])));
  }
  return key;
}

Status ExternalPartitions::Fill(const PartitionKey& key, const std::vector<NewFile>& files, bool overwrite,
                                FileChanges* changes) {
  // Spark takes a file's bucket from its name, and skips the file when it looks for the rows of another bucket.
  if (!files.empty() && table_->properties.contains("spark.sql.sources.schema.numBuckets"))
    return Refuse(sqlstate::kNotSupported,
                  "cannot add files to \"" + table_->relation.name + "\", which Spark has divided into buckets",
                  "Insert the rows with Spark.");
  const std::string& root = table_->location();
  Partition& partition = partitions_[key];
  if (key.empty() || !partition.location.empty()) {
    const std::string& directory = key.empty() ? root : partition.location;
    if (overwrite) return changes->ReplaceFiles(directory, files);
    TUSK_TRY(CheckOutsideOfTables(*work_, directory));
    return changes->Append(root, directory, files);
  }
  // Which of a dropped partition's files Hive would keep depends on their names.
  for (size_t i = 0; !overwrite && !partition.exists && i < partition.directories.size(); ++i) {
    const std::string directory = root + "/" + partition.directories[i];
    TUSK_ASSIGN(const auto left, files::ListDataFiles(work_->catalog.files(), directory + "/**"));
    if (left.empty()) continue;
    return Refuse(sqlstate::kNotSupported,
                  "cannot add rows to a dropped partition, because " + directory + " still has its files",
                  "Use OVERWRITE to replace them, or ADD PARTITION first to keep them.");
  }
  if (partition.exists)
    std::erase_if(partition.directories, [this](const std::string& directory) { return moved_.contains(directory); });
  if (partition.directories.empty()) partition.directories.push_back(PartitionName(*table_, key));
  for (const std::string& directory : partition.directories) moved_.erase(directory);
  const std::string first = root + "/" + partition.directories[0];
  if (!overwrite) return changes->Append(root, first, files);
  for (const auto& [directory, location] : moved_) {
    if ((location + "/").starts_with(first + "/"))
      return Refuse(sqlstate::kDependentObjects,
                    "cannot replace " + first + ", because the partition " + directory + " is stored there");
  }
  for (size_t i = 1; i < partition.directories.size(); ++i)
    TUSK_TRY(changes->Remove(root, root + "/" + partition.directories[i]));
  return changes->ReplaceDirectory(root, first, files);
}

Status ExternalPartitions::Place(const PartitionKey& key, const std::string& location) {
  const std::string root = table_->location() + "/", name = PartitionName(*table_, key);
  const std::string directory = location.empty() ? root + name : location;
  const std::string inside = directory.starts_with(root) ? directory.substr(root.size()) : "";
  const auto spelled = KeyOfDirectory(inside);
  if ((spelled && *spelled != key) || root.starts_with(directory + "/")) {
    return Refuse(sqlstate::kNotSupported,
                  "the partition " + name + " cannot be stored in " + directory + ", where other partitions are",
                  "Its rows would be read twice. Rename the directory.");
  }
  TUSK_ASSIGN(const bool exists, work_->catalog.files().Exists(directory));
  if (!exists) TUSK_TRY(MakeDirectoryOfUser(*work_, directory));
  Partition& partition = partitions_[key];
  moved_.erase(name);
  for (const std::string& other : partition.directories) moved_[other] = "";
  if (spelled && static_cast<size_t>(std::ranges::count(inside, '/')) + 1 == key.size()) {
    moved_.erase(inside);
  } else {
    moved_[name] = directory;
  }
  partition.exists = true;
  return OkStatus();
}

Status ExternalPartitions::Drop(const PartitionKey& key, bool purge, FileChanges* changes) {
  Partition& partition = partitions_[key];
  if (!partition.exists) return OkStatus();
  partition.exists = false;
  if (purge && !partition.location.empty()) TUSK_TRY(changes->ReplaceFiles(partition.location, {}));
  if (purge) TUSK_TRY(CheckOutsideOfTables(*work_, table_->location()));
  std::vector<std::string> hidden;
  for (const std::string& directory : partition.directories) {
    if (purge && !moved_.contains(directory)) {
      TUSK_TRY(changes->Remove(table_->location(), table_->location() + "/" + directory));
    } else {
      hidden.push_back(directory);
    }
  }
  moved_.erase(PartitionName(*table_, key));
  for (const std::string& directory : hidden) moved_[directory] = "";
  return OkStatus();
}

Status ExternalPartitions::Rename(const PartitionKey& from, const PartitionKey& to, FileChanges* changes) {
  const Partition partition = partitions_[from];
  if (!partition.location.empty()) {
    TUSK_TRY(Drop(from, false, changes));
    return Place(to, partition.location);
  }
  const std::string root = table_->location() + "/", name = PartitionName(*table_, to);
  if (partition.directories.size() != 1 || !partitions_[to].directories.empty()) {
    return Refuse(
        sqlstate::kNotSupported,
        "cannot move the partition to " + root + name + ", because that exists or the partition has several directories",
        "Move its files, and run MSCK REPAIR TABLE.");
  }
  TUSK_TRY(CheckOutsideOfTables(*work_, table_->location()));
  TUSK_TRY(MakeDirectoryOfUser(*work_, std::string(dfs::PathParent(root + name))));
  changes->Move(root + partition.directories[0], root + name);
  moved_.erase(name);
  work_->Notice("the partition's directory is now " + root + name);
  return OkStatus();
}

void ExternalPartitions::Repair() {
  std::erase_if(moved_, [this](const auto& entry) {
    const auto partition = partitions_.find(KeyOfDirectory(entry.first).value_or(PartitionKey()));
    return entry.second.empty() && (partition == partitions_.end() || !partition->second.exists);
  });
}

Status ExternalPartitions::Save(FileChanges* changes) const {
  if (moved_ == moved_before_) return OkStatus();
  TUSK_TRY(RequireOwner(*work_, table_->relation));
  return changes->Redefine(table_->relation, ChangedDefinition());
}

catalog::Definition ExternalPartitions::ChangedDefinition() const {
  catalog::Definition definition = *table_->relation.definition;
  std::erase_if(definition.options, [](const auto& option) { return option.first.starts_with(files::kHivePartitionPrefix); });
  for (const auto& [directory, location] : moved_)
    definition.options.emplace_back(std::string(files::kHivePartitionPrefix) + directory, location);
  return definition;
}

}  // namespace tusk::sql::worker

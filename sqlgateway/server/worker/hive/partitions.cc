#include "sqlgateway/server/worker/hive/partitions.h"

#include <algorithm>
#include <set>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/hive/partition_value.h"
#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/server/worker/operations/foreign_keys.h"
#include "sqlgateway/storage/tables/partition_text.h"
#include "sqlgateway/storage/tables/schema_text.h"

namespace tusk::sql::worker {
namespace {

PartitionKey KeyOfDataFile(const HiveTable& table, const tables::DataFile& file) {
  PartitionKey key;
  for (const hive::Column& column : table.partition_columns()) {
    const tables::Field& field = *std::ranges::find(table.snapshot->metadata.fields, column.name, &tables::Field::name);
    const auto found = file.partition.find(tables::PhysicalName(field));
    std::optional<std::string> text = found == file.partition.end() ? std::nullopt : found->second;
    // Until they are committed, timestamps have the offset of the session.
    if (text && field.type == "timestamp") {
      if (const auto in_log = tables::PartitionText(field.type, *text); in_log.ok()) text = *in_log;
    }
    key.push_back(PartitionKeyPart(column, text));
  }
  return key;
}

// Whole files are removed, so no action of a foreign key would see their rows.
Result<warehouse::Target> OpenForRemoval(Work& work, const HiveTable& table, catalog::Privileges more = 0) {
  TUSK_ASSIGN(warehouse::Target target, warehouse::OpenForWrite(work, table.name(), catalog::privilege::kDelete | more));
  if (!HasReferentialActions(work, target)) return target;
  return Refuse(
      sqlstate::kNotSupported,
      "cannot replace or drop partitions of \"" + table.relation.name + "\", because a foreign key with an action refers to it",
      "Use DELETE and INSERT.");
}

// Removes the chosen files of `before`. It compares them with the table as it is now, so that a long statement does not conflict
// with changes of other partitions.
Status RemoveDataFiles(Work& work, const HiveTable& table, const warehouse::Target& before, const std::set<std::string>& added,
                       const std::function<bool(const PartitionKey&)>& is_chosen, const char* operation) {
  const auto chosen_in = [&](const tables::Snapshot& snapshot) {
    std::vector<tables::DataFile> files;
    std::ranges::copy_if(snapshot.files, std::back_inserter(files), [&](const tables::DataFile& file) {
      return !added.contains(file.path) && is_chosen(KeyOfDataFile(table, file));
    });
    return files;
  };
  TUSK_ASSIGN(const tables::SnapshotPtr now, work.names.Snapshot(table.relation));
  const std::vector<tables::DataFile> files = chosen_in(*before.snapshot);
  if (files != chosen_in(*now) || now->metadata.partition_columns != table.snapshot->metadata.partition_columns) {
    return ToStatus({std::string(sqlstate::kSerialization), "could not serialize access due to concurrent update",
                     "The same partitions of " + table.relation.name + " have been changed meanwhile.",
                     "Run the statement again."});
  }
  std::vector<std::string> removed;
  for (const tables::DataFile& file : files) removed.push_back(file.path);
  warehouse::AddChange(work, {table.relation, now}, {}, std::move(removed), operation);
  // Two statements that fill the same empty partition have no file in common.
  if (warehouse::TableChange* const change = work.transaction.Find(table.relation.folder)) change->depends_on_all_rows = true;
  return OkStatus();
}

}  // namespace

Result<PartitionFilter> PartitionFilter::Of(const HiveTable& table, const hive::PartitionSpec& spec) {
  PartitionFilter filter;
  const auto columns = table.partition_columns();
  for (const hive::Column& column : columns) filter.types_.push_back(column.type);
  for (const auto& [name, written, comparison] : spec) {
    const auto index = static_cast<size_t>(std::ranges::find(columns, name, &hive::Column::name) - columns.begin());
    if (index == columns.size())
      return Refuse(sqlstate::kUndefinedColumn, "\"" + name + "\" is not a partition column of \"" + table.relation.name + "\"");
    if (filter.ValueOf(index) != nullptr)
      return Refuse(sqlstate::kDuplicateColumn, "column \"" + name + "\" specified more than once");
    if (!written) continue;
    const hive::Type& type = columns[index].type;
    const std::string& engine_type = table.engine_types[table.data_columns().size() + index];
    if (type.Is(hive::kOther) || type.Is(hive::kBinary) || engine_type != hive::EngineName(type))
      return Refuse(sqlstate::kNotSupported,
                    "a value in PARTITION is not supported for \"" + name + "\", which has the type " + engine_type);
    const bool is_default = *written == hive::kDefaultPartition, has_variable = written->find("${") != std::string::npos;
    const auto value = hive::CanonicalPartitionText(type, *written);
    if (!is_default && (!value || value->empty() || has_variable)) {
      return Refuse(
          sqlstate::kInvalidText,
          "invalid value for the partition column \"" + name + "\" of type " + hive::HiveName(type) + ": \"" + *written + "\"",
          has_variable ? "The variable is not defined. Give it with --hivevar or --hiveconf." : "");
    }
    filter.conditions_.push_back({index, comparison, is_default ? std::nullopt : value});
  }
  return filter;
}

bool PartitionFilter::Matches(const PartitionKey& key) const {
  return std::ranges::all_of(conditions_, [&](const Condition& each) {
    return each.column >= key.size() ||
           hive::PartitionValueMatches(types_[each.column], key[each.column], each.comparison, each.value);
  });
}

bool PartitionFilter::Overlaps(const PartitionFilter& other) const {
  return std::ranges::all_of(conditions_, [&other](const Condition& each) {
    const std::optional<std::string>* const value = other.ValueOf(each.column);
    return value == nullptr || *value == each.value;
  });
}

const std::optional<std::string>* PartitionFilter::ValueOf(size_t column) const {
  const auto found = std::ranges::find_if(
      conditions_, [column](const Condition& each) { return each.column == column && each.comparison == "="; });
  return found == conditions_.end() ? nullptr : &found->value;
}

std::optional<PartitionKey> PartitionFilter::Key() const {
  PartitionKey key;
  for (size_t column = 0; column < types_.size(); ++column) {
    if (ValueOf(column) == nullptr) return std::nullopt;
    key.push_back(*ValueOf(column));
  }
  return key;
}

std::string PartitionName(const HiveTable& table, const PartitionKey& key) {
  std::vector<std::string> directories;
  for (size_t i = 0; i < key.size(); ++i)
    directories.push_back(hive::PartitionDirectory(table.partition_columns()[i].name, key[i]));
  return text::Join(directories, "/");
}

std::optional<std::string> PartitionKeyPart(const hive::Column& column, const std::optional<std::string>& text) {
  if (!text || text->empty() || *text == hive::kDefaultPartition) return std::nullopt;
  return hive::CanonicalPartitionText(column.type, *text).value_or(*text);
}

Result<std::vector<std::string>> PartitionNames(Work& work, const HiveTable& table, const PartitionFilter& filter) {
  std::set<std::string> names;
  if (table.is_external()) {
    TUSK_ASSIGN(const ExternalPartitions partitions, ExternalPartitions::List(work, table, filter));
    for (const auto& [key, partition] : partitions.all()) {
      if (partition.exists) names.insert(PartitionName(table, key));
    }
  } else {
    warehouse::AccessControl& access = work.names.access();
    TUSK_TRY(access.Require(access.Of(table.relation), work.user, catalog::privilege::kSelect));
    TUSK_ASSIGN(const tables::SnapshotPtr snapshot, work.names.ConsistentSnapshot(table.relation));
    for (const tables::DataFile& file : snapshot->files) {
      if (const PartitionKey key = KeyOfDataFile(table, file); filter.Matches(key)) names.insert(PartitionName(table, key));
    }
  }
  return std::vector(names.begin(), names.end());
}

Status OverwriteDeltaPartitions(Work& work, const HiveTable& table, const PartitionFilter& filter,
                                const std::function<Status()>& insert) {
  TUSK_ASSIGN(const warehouse::Target before, OpenForRemoval(work, table, catalog::privilege::kInsert));
  const warehouse::TableChange* change = work.transaction.Find(table.relation.folder);
  const size_t added_earlier = change == nullptr ? 0 : change->added.size();
  TUSK_TRY(insert());
  std::set<PartitionKey> keys;
  if (const auto key = filter.Key()) keys.insert(*key);
  std::set<std::string> added;
  change = work.transaction.Find(table.relation.folder);
  for (size_t i = added_earlier; change != nullptr && i < change->added.size(); ++i) {
    added.insert(change->added[i].path);
    keys.insert(KeyOfDataFile(table, change->added[i]));
  }
  return RemoveDataFiles(
      work, table, before, added, [&keys](const PartitionKey& key) { return keys.contains(key); }, "WRITE");
}

Status RemoveDeltaPartitions(Work& work, const HiveTable& table, const PartitionFilter& filter) {
  TUSK_ASSIGN(const warehouse::Target before, OpenForRemoval(work, table));
  return RemoveDataFiles(
      work, table, before, {}, [&filter](const PartitionKey& key) { return filter.Matches(key); }, "DELETE");
}

}  // namespace tusk::sql::worker

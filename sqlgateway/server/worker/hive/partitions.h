// The partitions of Delta tables and of external tables. Neither has a list of them: a Delta table has the partitions of its data
// files, and an external table those of its directories, except where its definition says otherwise.
//
// Errors, thread: as in work.h.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "sqlgateway/server/worker/hive/file_changes.h"
#include "sqlgateway/server/worker/hive/hive_table.h"

namespace tusk::sql::worker {

// The canonical texts (hive/partition_value.h) of the partition columns, in their order. nullopt is the default partition.
using PartitionKey = std::vector<std::optional<std::string>>;

// A PARTITION clause that has been checked against a table.
class PartitionFilter {
 public:
  static Result<PartitionFilter> Of(const HiveTable& table, const hive::PartitionSpec& spec);

  // The key may have only the first columns.
  bool Matches(const PartitionKey& key) const;
  // Whether two inserts into the same table could write to the same partition.
  bool Overlaps(const PartitionFilter& other) const;
  // Returns null unless the clause gives the column a value.
  const std::optional<std::string>* ValueOf(size_t column) const;
  // Returns the partition if the clause gives every column a value. An unpartitioned table has one partition, with an empty key.
  std::optional<PartitionKey> Key() const;

 private:
  struct Condition {
    size_t column = 0;
    std::string comparison{};
    std::optional<std::string> value{};
  };
  std::vector<hive::Type> types_;
  std::vector<Condition> conditions_;
};

// Returns a name such as day=2026-05-01/hour=7, which is also that of the partition's directory.
std::string PartitionName(const HiveTable& table, const PartitionKey& key);
// A text that is no value of its column's type stays as it is.
std::optional<std::string> PartitionKeyPart(const hive::Column& column, const std::optional<std::string>& text);

// Returns the names of the partitions that match, in order.
Result<std::vector<std::string>> PartitionNames(Work& work, const HiveTable& table, const PartitionFilter& filter);

// Runs `insert`, which adds files to a Delta table in the transaction, and removes the files that were in the same partitions.
// If the filter names one partition, that is emptied even without new files.
Status OverwriteDeltaPartitions(Work& work, const HiveTable& table, const PartitionFilter& filter,
                                const std::function<Status()>& insert);
Status RemoveDeltaPartitions(Work& work, const HiveTable& table, const PartitionFilter& filter);

// The partitions of an external table, and the changes of them that one statement makes.
class ExternalPartitions {
 public:
  struct Partition {
    // These are the directories below the table's location that spell its key, whether they count or not.
    std::vector<std::string> directories{};
    // This is set if the partition is stored elsewhere.
    std::string location{};
    bool exists = false;
  };

  static Result<ExternalPartitions> List(Work& work, const HiveTable& table, const PartitionFilter& filter);
  const std::map<PartitionKey, Partition>& all() const { return partitions_; }

  // Plans to put the files into the partition, which is created if it does not exist.
  Status Fill(const PartitionKey& key, const std::vector<NewFile>& files, bool overwrite, FileChanges* changes);
  // An empty location is the partition's own directory.
  Status Place(const PartitionKey& key, const std::string& location);
  // Without `purge`, the files stay.
  Status Drop(const PartitionKey& key, bool purge, FileChanges* changes);
  // A partition in its own directory moves to that of its new key.
  Status Rename(const PartitionKey& from, const PartitionKey& to, FileChanges* changes);
  // Lets all directories count again whose partitions were dropped.
  void Repair();
  // Plans the change of the table's definition, if there is one.
  Status Save(FileChanges* changes) const;
  catalog::Definition ChangedDefinition() const;

 private:
  ExternalPartitions(Work& work, const HiveTable& table) : work_(&work), table_(&table) {}
  Status Walk(const PartitionFilter& filter, const std::string& directory, const PartitionKey& key);
  std::optional<PartitionKey> KeyOfDirectory(std::string_view directory) const;

  Work* work_;
  const HiveTable* table_;
  std::map<PartitionKey, Partition> partitions_;
  // These are the options of files/hive_table.h, by directory.
  std::map<std::string, std::string> moved_, moved_before_;
};

}  // namespace tusk::sql::worker

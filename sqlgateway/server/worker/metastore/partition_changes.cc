// Adds, alters and drops partitions for the metastore's clients.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/metastore/operations.h"

namespace tusk::sql::worker::served {
namespace {

hive::PartitionSpec SpecOfValues(const ServedTable& served, const PartitionValues& values) {
  hive::PartitionSpec spec;
  for (size_t i = 0; i < values.size(); ++i) spec.push_back({served.shown.partition_keys.at(i).name, values[i]});
  return spec;
}

Status CheckNewPartition(const ServedTable& served, const metastore::Partition& partition) {
  if (!text::EqualsIgnoreCase(partition.table, served.shown.name) ||
      metastore::SchemaOf(partition.database) != served.table.relation.schema)
    return Refuse(sqlstate::kInvalidParameter, "all partitions of a call must belong to its table");
  for (const auto& [name, value] : partition.parameters) {
    const bool names_writer = name.starts_with("presto_") || name.starts_with("trino_");
    if (!names_writer && !metastore::IsBookkeeping(name) && hive::PropertyOr(served.shown.parameters, name, "") != value)
      return Refuse(sqlstate::kNotSupported, "a partition is only a directory, and cannot keep the parameter " + name);
  }
  return metastore::CheckPartitionFits(served.shown, partition);
}

// The usual directory may have characters that a LOCATION must not have.
Result<std::string> PathOfNewPartition(Work& work, const ServedTable& served, const metastore::Partition& partition) {
  std::string usual = served.table.location() + "/" + metastore::PartitionNameOf(served.shown, partition.values);
  if (partition.storage.location.empty()) return usual;
  TUSK_ASSIGN(const std::string path, HivePathOf(work, partition.storage.location));
  return path == usual ? path : HiveDirectoryOf(work, path);
}

Result<ExternalPartitions> ListForCall(Work& work, const ServedTable& served, const ServedPartitions& changed) {
  TUSK_TRY(CheckHaveOneSpelling(work, served, changed));
  Result<PartitionFilter> filter =
      PartitionFilter::Of(served.table, changed.size() == 1 ? SpecOfValues(served, changed[0].values) : hive::PartitionSpec());
  if (!filter.ok()) filter = PartitionFilter::Of(served.table, {});
  return ExternalPartitions::List(work, served.table, *filter);
}

Status PlacePartitions(Work& work, FileChanges& files, const ServedTable& served, const ServedPartitions& placed) {
  if (placed.empty()) return OkStatus();
  for (const ServedPartition& partition : placed)
    TUSK_TRY(WholeKeyOf(served.table, SpecOfValues(served, partition.values)).status());
  TUSK_ASSIGN(ExternalPartitions partitions, ListForCall(work, served, placed));
  for (const ServedPartition& partition : placed)
    TUSK_TRY(partitions.Place(KeyOfValues(served.table, partition.values), partition.path));
  return partitions.Save(&files);
}

// After an overwrite, Spark unregisters the partitions whose directories it has deleted. It names month=01 as month=1, and so would
// hide the rows that it has just written there.
Status CheckHidesNoNewRows(const ServedTable& served, const ServedPartitions& unregistered) {
  const bool has_only_text =
      std::ranges::all_of(served.table.partition_columns(), [](const hive::Column& column) { return column.type.IsText(); });
  if (has_only_text || hive::ProviderOf(served.table.properties).empty()) return OkStatus();
  for (const ServedPartition& partition : unregistered) {
    if (!text::EqualsIgnoreCase(partition.path,
                                served.table.location() + "/" + metastore::PartitionNameOf(served.shown, partition.values)))
      continue;
    return Refuse(sqlstate::kNotSupported,
                  "the partition in " + partition.path + " stays, because it may just have replaced one of another spelling",
                  "An INSERT OVERWRITE has written its rows, and succeeds when repeated. Otherwise use DROP PARTITION.");
  }
  return OkStatus();
}

}  // namespace

Result<ServedPartitions> PutPartitions(Work& work, FileChanges& files, const ServedTable& served, const Request& request) {
  std::vector<PartitionValues> wanted;
  for (const metastore::Partition& partition : request.partitions) {
    TUSK_TRY(CheckNewPartition(served, partition));
    wanted.push_back(partition.values);
  }
  TUSK_ASSIGN(ServedPartitions found, FindPartitions(work, served, wanted));
  if (request.operation == metastore::Operation::kAlterPartitions) TUSK_TRY(RequireAllExist(served, found));
  ServedPartitions placed;
  for (size_t i = 0; i < found.size(); ++i) {
    TUSK_ASSIGN(const std::string path, PathOfNewPartition(work, served, request.partitions[i]));
    // A writer adds its partition after it has filled the directory, which is a partition by then. So is the parent of day=1/v2.
    const bool exists = !found[i].path.empty() && !path.starts_with(found[i].path + "/");
    if (path == found[i].path || (exists && (request.is_lenient || request.partitions[i].storage.location.empty()))) continue;
    if (exists && request.operation == metastore::Operation::kAddPartitions)
      return Refuse(sqlstate::kDuplicateObject, "the partition " + metastore::PartitionNameOf(served.shown, wanted[i]) +
                                                    " already exists in " + found[i].path);
    found[i].path = path;
    placed.push_back(found[i]);
  }
  TUSK_TRY(PlacePartitions(work, files, served, placed));
  return found;
}

Result<ServedPartitions> DropPartitions(Work& work, FileChanges& files, const ServedTable& served, const Request& request) {
  TUSK_TRY(RequireOwner(work, served.table.relation));
  TUSK_ASSIGN(const std::vector<PartitionValues> wanted, NamedValues(served, request));
  TUSK_ASSIGN(ServedPartitions found, FindPartitions(work, served, wanted));
  if (!request.is_lenient) TUSK_TRY(RequireAllExist(served, found));
  std::erase_if(found, [](const ServedPartition& one) { return one.path.empty(); });
  if (found.empty()) return found;
  if (!request.deletes_data) TUSK_TRY(CheckHidesNoNewRows(served, found));
  TUSK_ASSIGN(ExternalPartitions partitions, ListForCall(work, served, found));
  const bool purges = request.deletes_data && HiveFlagOf(served.table.properties, hive::kPurgeProperty) == true;
  for (const ServedPartition& one : found) TUSK_TRY(partitions.Drop(KeyOfValues(served.table, one.values), purges, &files));
  TUSK_TRY(partitions.Save(&files));
  return found;
}

Status RenamePartition(Work& work, FileChanges& files, const ServedTable& served, const Request& request) {
  TUSK_TRY(NamedValues(served, request).status());
  TUSK_ASSIGN(const ServedPartitions old, ListPartitions(work, served, request));
  if (old.size() != 1) return RequireAllExist(served, {{request.values}});
  if (!old[0].is_elsewhere && served.shown.type != metastore::kManagedTable)
    return Refuse(sqlstate::kNotSupported, "renaming the partition would move " + old[0].path + ", which the table does not own",
                  "If that is meant, use ALTER TABLE in tusk hive.");
  // Spark would then move day=1 into Day=1, and no longer find its files.
  for (const auto& [name, column] : served.table.properties) {
    if (served.shown.type == metastore::kManagedTable && name.starts_with("spark.sql.sources.schema.partCol.") &&
        column != text::ToLower(column))
      return Refuse(sqlstate::kNotSupported, "cannot rename a partition of the column " + column + ", whose name has upper case",
                    "Insert its rows into the new partition, and drop it.");
  }
  TUSK_TRY(CheckNewPartition(served, request.partitions.at(0)));
  return RunHive(work, files,
                 hive::RenamePartition{served.name(), SpecOfValues(served, request.values),
                                       SpecOfValues(served, request.partitions[0].values)})
      .status();
}

Status TruncateTable(Work& work, FileChanges& files, const ServedTable& served, const Request& request) {
  if (!request.has_names) return RunHive(work, files, hive::Truncate{served.name()}).status();
  TUSK_ASSIGN(const std::vector<PartitionValues> wanted, NamedValues(served, request));
  TUSK_ASSIGN(const ServedPartitions found, FindPartitions(work, served, wanted));
  TUSK_TRY(RequireAllExist(served, found));
  if (!found.empty()) TUSK_TRY(CheckHaveOneSpelling(work, served, found));
  for (const PartitionValues& values : wanted)
    TUSK_TRY(RunHive(work, files, hive::Truncate{served.name(), SpecOfValues(served, values)}).status());
  return OkStatus();
}

}  // namespace tusk::sql::worker::served

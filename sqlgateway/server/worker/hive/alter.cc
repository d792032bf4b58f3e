// ALTER TABLE, TRUNCATE and MSCK REPAIR.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/hive/statements.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/row_changes.h"
#include "sqlgateway/server/worker/typed_statement.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker {
namespace {

using HiveAlter = hive::AlterTable::Kind;
using DeltaAction = dialect::AlterAction::Kind;

Status RunAlterActions(Work& work, const dialect::Name& name, std::vector<dialect::AlterAction> actions) {
  return actions.empty() ? OkStatus()
                         : Run(work, dialect::AlterTable{dialect::ObjectKind::kTable, name, false, std::move(actions)}).status();
}

Status RenameHiveTable(Work& work, const hive::AlterTable& alter) {
  TUSK_ASSIGN(const catalog::Relation relation, work.names.Get({alter.table.schema, alter.table.name}));
  TUSK_ASSIGN(const std::string current, CurrentSchema(work));
  const std::string& schema = !alter.new_name.schema.empty()           ? alter.new_name.schema
                              : relation.schema == catalog::kTemporary ? relation.schema
                                                                       : current;
  if (relation.name != alter.new_name.name)
    TUSK_TRY(RunAlterActions(work, {relation.schema, relation.name},
                             {{.kind = DeltaAction::kRename, .new_name = alter.new_name.name}}));
  if (schema == relation.schema) return OkStatus();
  return RunAlterActions(work, {relation.schema, alter.new_name.name}, {{.kind = DeltaAction::kSetSchema, .new_name = schema}});
}

Result<size_t> FindDataColumn(const HiveTable& table, const std::string& name) {
  const auto columns = table.data_columns();
  const auto found = std::ranges::find(columns, name, &hive::Column::name);
  if (found != columns.end()) return static_cast<size_t>(found - columns.begin());
  return Refuse(sqlstate::kUndefinedColumn,
                "\"" + table.relation.name + "\" has no column \"" + name + "\" outside of its partition columns");
}

// In Hive these properties would change how the rows are read that the table already has, or whether DROP TABLE keeps them.
Status CheckDeltaProperties(const HiveTable& table, hive::Properties changed) {
  TUSK_TRY(hive::CheckProperties(changed));
  if (HiveFlagOf(changed, "EXTERNAL") == true || HiveFlagOf(changed, hive::kPurgeProperty) == false) {
    return Refuse(sqlstate::kNotSupported, "a managed table cannot become external",
                  "Copy its rows with CREATE EXTERNAL TABLE ... AS SELECT. DROP TABLE would delete them.");
  }
  changed.insert(table.properties.begin(), table.properties.end());
  const auto before = hive::FileFormatOf(table.properties), after = hive::FileFormatOf(changed);
  if (table.snapshot->files.empty() || (before.ok() ? after.ok() && *before == *after : !after.ok())) return OkStatus();
  return Refuse(sqlstate::kNotSupported, "the format of a managed table cannot change while it has rows",
                "Its files were parsed when they were loaded. Set the property before LOAD DATA, or use an EXTERNAL table.");
}

Status AlterDeltaTable(Work& work, const HiveTable& table, const hive::AlterTable& alter) {
  if (alter.kind == HiveAlter::kSetLocation)
    return Refuse(sqlstate::kNotSupported, "SET LOCATION is not supported for a managed table",
                  "Create an EXTERNAL table at that location.");
  TUSK_TRY(CheckDeltaProperties(table, alter.properties));
  std::vector<dialect::AlterAction> actions;
  for (const hive::Column& column : alter.columns) {
    if (alter.kind == HiveAlter::kAddColumns) {
      actions.push_back({.kind = DeltaAction::kAddColumn, .added = DeltaColumnOf(column)});
      continue;
    }
    TUSK_ASSIGN(const size_t old, FindDataColumn(table, alter.subject));
    if (const hive::Type& from = table.columns[old].type; column.type != from) {
      if (!hive::KeepsAllValues(from, column.type)) {
        return Refuse(sqlstate::kNotSupported,
                      "cannot change \"" + alter.subject + "\" from " + hive::HiveName(from) + " to " +
                          hive::HiveName(column.type) + ", which could alter its values",
                      "Copy the table with CAST, or use ALTER TABLE ... USING in tusk sql.");
      }
      actions.push_back({.kind = DeltaAction::kSetType, .column = alter.subject, .added = DeltaColumnOf(column)});
    }
    if (column.not_null) actions.push_back({.kind = DeltaAction::kSetNotNull, .column = alter.subject});
    if (column.name != alter.subject)
      actions.push_back({.kind = DeltaAction::kRenameColumn, .column = alter.subject, .new_name = column.name});
  }
  TUSK_TRY(RunAlterActions(work, table.name(), std::move(actions)));
  return AnnotateDeltaTable(work, table.name(), alter.columns, alter.properties);
}

// The partitions that the table has stay where they are.
Status MoveExternalTable(Work& work, const HiveTable& table, const std::string& location, catalog::Definition* definition) {
  definition->location = location;
  if (table.partition_count == 0 || location == table.location()) return OkStatus();
  TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, {}));
  TUSK_ASSIGN(const ExternalPartitions partitions, ExternalPartitions::List(work, table, filter));
  std::erase_if(definition->options, [](const auto& option) { return option.first.starts_with(files::kHivePartitionPrefix); });
  for (const auto& [key, partition] : partitions.all()) {
    if (!partition.exists) continue;
    if (partition.location.empty() && partition.directories.size() > 1)
      return Refuse(sqlstate::kNotSupported, "the partition " + PartitionName(table, key) + " has several directories",
                    "Move its files into one.");
    definition->options.emplace_back(
        std::string(files::kHivePartitionPrefix) + PartitionName(table, key),
        partition.location.empty() ? table.location() + "/" + partition.directories[0] : partition.location);
  }
  return OkStatus();
}

Status AlterExternalTable(Work& work, FileChanges& files, HiveTable table, const hive::AlterTable& alter) {
  TUSK_TRY(RequireOwner(work, table.relation));
  if (alter.kind == HiveAlter::kAddColumns)
    table.columns.insert(table.columns.end() - static_cast<std::ptrdiff_t>(table.partition_count), alter.columns.begin(),
                         alter.columns.end());
  if (alter.kind == HiveAlter::kChangeColumn) {
    TUSK_ASSIGN(const size_t old, FindDataColumn(table, alter.subject));
    const std::string comment = std::exchange(table.columns[old], alter.columns.at(0)).comment;
    if (table.columns[old].comment.empty()) table.columns[old].comment = comment;
  }
  if (const auto is_external = HiveFlagOf(alter.properties, "EXTERNAL"))
    table.properties[hive::kPurgeProperty] = *is_external ? "false" : "true";
  for (const auto& [name, value] : alter.properties) table.properties[name] = value;
  TUSK_ASSIGN(const std::string location,
              alter.kind == HiveAlter::kSetLocation ? HiveDirectoryOf(work, alter.subject) : table.location());
  return RedefineExternalTable(work, files, table, location);
}

// Returns the partitions that one statement may change.
Result<ExternalPartitions> ListForChange(Work& work, const HiveTable& table, const std::vector<hive::PartitionSpec>& specs) {
  TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, specs.size() == 1 ? specs[0] : hive::PartitionSpec()));
  return ExternalPartitions::List(work, table, filter);
}

Status RenameDeltaPartition(Work& work, const HiveTable& table, const PartitionKey& from, const PartitionKey& to) {
  const auto literal = [](const std::optional<std::string>& value) { return value ? SqlString(*value) : RawSql("NULL"); };
  std::vector<std::string> assignments, conditions;
  for (size_t i = 0; i < from.size(); ++i) {
    const Sql column = SqlName(table.partition_columns()[i].name);
    assignments.push_back(FormatSql("{} = {}", column, literal(to[i])));
    conditions.push_back(FormatSql("{} IS NOT DISTINCT FROM {}", column, literal(from[i])));
  }
  const Status updated = RunText(work, FormatSql("UPDATE {} SET {} WHERE {}", SqlName(table.relation.schema, table.relation.name),
                                                 RawSql(text::Join(assignments)), RawSql(text::Join(conditions, " AND "))))
                             .status();
  ForgetChanges(work.engine, 0);
  if (warehouse::TableChange* const change = work.transaction.Find(table.relation.folder)) change->depends_on_all_rows = true;
  return updated;
}

Result<bool> HasPartition(Work& work, const HiveTable& table, const hive::PartitionSpec& spec) {
  TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, spec));
  TUSK_ASSIGN(const std::vector<std::string> names, PartitionNames(work, table, filter));
  return !names.empty();
}

}  // namespace

Result<PartitionKey> WholeKeyOf(const HiveTable& table, const hive::PartitionSpec& spec) {
  TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, spec));
  if (auto key = filter.Key()) return std::move(*key);
  return Refuse(sqlstate::kSyntaxError, "PARTITION needs a value for every partition column of \"" + table.relation.name + "\"");
}

Status RedefineExternalTable(Work& work, FileChanges& files, const HiveTable& table, const std::string& location) {
  TUSK_ASSIGN(catalog::Definition definition, HiveDefinitionOf(table, table.location()));
  TUSK_TRY(MoveExternalTable(work, table, location, &definition));
  TUSK_TRY(files.Redefine(table.relation, definition));
  if (hive::IsOnlyForSpark(table.properties)) return OkStatus();
  return work.engine.Describe(FormatSql("SELECT * FROM {}", SqlName(table.relation.schema, table.relation.name))).status();
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::RenamePartition& rename) {
  TUSK_ASSIGN(const HiveTable table, OpenHiveTarget(work, rename.table));
  TUSK_TRY(RequireOwner(work, table.relation));
  TUSK_ASSIGN(const PartitionKey from, WholeKeyOf(table, rename.from));
  TUSK_ASSIGN(const PartitionKey to, WholeKeyOf(table, rename.to));
  TUSK_ASSIGN(const bool exists, HasPartition(work, table, rename.from));
  if (!exists) return Refuse(sqlstate::kUndefinedObject, "the partition " + PartitionName(table, from) + " does not exist");
  TUSK_ASSIGN(const bool is_taken, HasPartition(work, table, rename.to));
  if (is_taken) return Refuse(sqlstate::kDuplicateObject, "the partition " + PartitionName(table, to) + " already exists");
  if (table.is_external()) {
    TUSK_ASSIGN(ExternalPartitions partitions, ListForChange(work, table, {}));
    TUSK_TRY(partitions.Rename(from, to, &files));
    TUSK_TRY(partitions.Save(&files));
  } else {
    TUSK_TRY(RenameDeltaPartition(work, table, from, to));
  }
  return Outcome{"ALTER TABLE"};
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::AlterTable& alter) {
  if (alter.kind == HiveAlter::kRename) {
    TUSK_TRY(RenameHiveTable(work, alter));
  } else {
    TUSK_ASSIGN(const HiveTable table, OpenHiveTarget(work, alter.table));
    TUSK_TRY(table.is_external() ? AlterExternalTable(work, files, table, alter) : AlterDeltaTable(work, table, alter));
  }
  return Outcome{"ALTER TABLE"};
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::AddPartitions& add) {
  TUSK_ASSIGN(const HiveTable table, OpenHiveTarget(work, add.table));
  std::vector<hive::PartitionSpec> specs;
  for (const auto& [spec, location] : add.partitions) {
    TUSK_TRY(WholeKeyOf(table, spec).status());
    specs.push_back(spec);
    if (location.empty() || table.is_external()) continue;
    return Refuse(sqlstate::kNotSupported, "a partition of a managed table cannot have a LOCATION",
                  "Use an EXTERNAL table, or LOAD DATA INPATH ... INTO TABLE ... PARTITION.");
  }
  // A partition of a Delta table comes with its first row.
  if (!table.is_external()) return Outcome{"ALTER TABLE"};
  TUSK_ASSIGN(ExternalPartitions partitions, ListForChange(work, table, specs));
  for (const auto& [spec, written] : add.partitions) {
    TUSK_ASSIGN(const PartitionKey key, WholeKeyOf(table, spec));
    TUSK_ASSIGN(const std::string location, written.empty() ? std::string() : HiveDirectoryOf(work, written));
    const auto found = partitions.all().find(key);
    const bool exists = found != partitions.all().end() && found->second.exists;
    if (add.replace && !exists)
      return Refuse(sqlstate::kUndefinedObject, "the partition " + PartitionName(table, key) + " does not exist");
    // A directory counts before it is added, so only a partition that is stored elsewhere is known to have been added before.
    if (exists && !add.replace && !found->second.location.empty()) {
      if (add.if_not_exists) continue;
      return Refuse(sqlstate::kDuplicateObject, "the partition " + PartitionName(table, key) + " already exists");
    }
    if (exists && !add.replace && (location.empty() || (add.if_not_exists && !location.starts_with(table.location() + "/"))))
      continue;
    TUSK_TRY(partitions.Place(key, location));
  }
  TUSK_TRY(partitions.Save(&files));
  return Outcome{"ALTER TABLE"};
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::DropPartitions& drop) {
  TUSK_ASSIGN(const HiveTable table, OpenHiveTarget(work, drop.table));
  std::optional<ExternalPartitions> partitions;
  if (table.is_external()) {
    TUSK_TRY(RequireOwner(work, table.relation));
    TUSK_ASSIGN(partitions, ListForChange(work, table, drop.partitions));
  }
  for (const hive::PartitionSpec& spec : drop.partitions) {
    TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, spec));
    if (!partitions) {
      TUSK_TRY(RemoveDeltaPartitions(work, table, filter));
      continue;
    }
    for (const auto& [key, partition] : partitions->all()) {
      if (filter.Matches(key))
        TUSK_TRY(partitions->Drop(key, HiveFlagOf(table.properties, hive::kPurgeProperty) == true, &files));
    }
  }
  if (partitions) TUSK_TRY(partitions->Save(&files));
  return Outcome{"ALTER TABLE"};
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Truncate& truncate) {
  TUSK_ASSIGN(const HiveTable table, OpenHiveTarget(work, truncate.table));
  TUSK_ASSIGN(const PartitionFilter filter, PartitionFilter::Of(table, truncate.partition));
  if (!table.is_external() && truncate.partition.empty()) return Run(work, dialect::Truncate{{table.name()}});
  if (!table.is_external()) {
    TUSK_TRY(RemoveDeltaPartitions(work, table, filter));
    return Outcome{"TRUNCATE TABLE"};
  }
  if (HiveFlagOf(table.properties, hive::kPurgeProperty) != true) {
    return Refuse(sqlstate::kWrongObjectType, "cannot truncate the external table \"" + table.relation.name + "\"",
                  "Set its property external.table.purge to true if it owns its files.");
  }
  TUSK_TRY(CheckOutsideOfTables(work, table.location()));
  TUSK_ASSIGN(ExternalPartitions partitions, ExternalPartitions::List(work, table, filter));
  for (const auto& [key, partition] : partitions.all()) {
    if (partition.exists) TUSK_TRY(partitions.Fill(key, {}, true, &files));
  }
  return Outcome{"TRUNCATE TABLE"};
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Repair& repair) {
  TUSK_ASSIGN(const HiveTable table, OpenHiveTable(work, repair.table));
  if (table.is_external() && files::IsHiveTable(table.relation.definition->options)) {
    TUSK_ASSIGN(ExternalPartitions partitions, ListForChange(work, table, {}));
    partitions.Repair();
    TUSK_TRY(partitions.Save(&files));
  } else if (table.snapshot) {
    work.Notice(
        "a managed table has only the files that were written by SQL; to read directories that others fill, use an EXTERNAL "
        "table");
  }
  return Outcome{"MSCK REPAIR TABLE"};
}

}  // namespace tusk::sql::worker

// Creates, alters and drops tables and views for the metastore's clients.
#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/hive/database_attributes.h"
#include "sqlgateway/server/worker/metastore/operations.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/server/worker/session_umask.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker::served {
namespace {

Result<std::string> DefaultTableLocation(Work& work, const hive::TableName& name) {
  if (name.name.empty() || name.name.starts_with('.') || name.name.find('/') != std::string::npos)
    return Refuse(sqlstate::kInvalidParameter, "\"" + name.name + "\" cannot be the name of a table's directory");
  TUSK_TRY(catalog::CheckName(name.schema));
  TUSK_ASSIGN(const bool exists, work.names.SchemaExists(name.schema));
  if (!exists) return Refuse(sqlstate::kUndefinedSchema, "database \"" + name.schema + "\" does not exist");
  TUSK_ASSIGN(const std::string database, PrepareDatabaseLocation(work, name.schema));
  return database + "/" + name.name;
}

// As in Hive, a managed table's directory follows its name. Otherwise a new table of the old name would get its rows.
Status MoveManagedFiles(Work& work, FileChanges& files, const ServedTable& old, const hive::TableName& new_name) {
  const HiveTable& table = old.table;
  if (!table.relation.definition || old.shown.type != metastore::kManagedTable) return OkStatus();
  TUSK_ASSIGN(const std::string from, DefaultTableLocation(work, old.name()));
  TUSK_ASSIGN(const std::string to, DefaultTableLocation(work, new_name));
  if (from != table.location() || from == to) return OkStatus();
  if (const auto other = OtherUserOfLocation(work, table))
    return Refuse(sqlstate::kDependentObjects,
                  "cannot move " + from + ", because the table " + other->schema + "." + other->name + " uses it too");
  TUSK_ASSIGN(const bool is_taken, work.catalog.files().Exists(to));
  if (is_taken) return Refuse(sqlstate::kDuplicateTable, "cannot move the table's files to " + to + ", which already exists");
  TUSK_TRY(MakeDirectoryOfUser(work, std::string(dfs::PathParent(to))));
  catalog::Definition definition = *table.relation.definition;
  definition.location = to;
  for (auto& [name, value] : definition.options) {
    if (name.starts_with(files::kHivePartitionPrefix) && value.starts_with(from + "/")) value.replace(0, from.size(), to);
  }
  files.Move(from, to);
  return files.Redefine(table.relation, definition);
}

// Engines repeat in the metastore what they have just written to the log.
Status CheckOnlyRepeatsLog(const ServedTable& old, const hive::CreateTable& object) {
  const hive::Properties& log = old.table.snapshot->metadata.configuration;
  bool differs = object.location != old.table.location() || metastore::TableTypeOf(object.properties) != old.shown.type;
  for (const auto& [name, value] : metastore::TableOf(object).parameters) {
    const bool is_of_engine = name.starts_with("spark.") || name.starts_with("delta.") || name.starts_with("trino_");
    differs |= !is_of_engine && hive::PropertyOr(old.shown.parameters, name, hive::PropertyOr(log, name, "")) != value;
  }
  if (!differs) return OkStatus();
  return Refuse(
      sqlstate::kNotSupported,
      "the metastore cannot change the location, type or parameters of \"" + old.shown.name + "\", which is in Tusk's warehouse",
      "Change its Delta log, or use ALTER TABLE in tusk sql.");
}

Status Redefine(Work& work, FileChanges& files, const ServedTable& old, const hive::CreateTable& object) {
  HiveTable table = old.table;
  if (!table.relation.definition) return CheckOnlyRepeatsLog(old, object);
  TUSK_TRY(RequireOwner(work, table.relation));
  if (table.is_view()) return DefineRegisteredView(work, files, object, true);
  if (table.relation.is_table()) {
    catalog::Definition definition = *table.relation.definition;
    definition.location = object.location;
    SetHiveProperties(object.properties, &definition);
    return files.Redefine(table.relation, definition);
  }
  // In Hive, the partitions that exist would keep their format.
  const auto before = hive::FileFormatOf(table.properties), after = hive::FileFormatOf(object.properties);
  if (table.partition_count > 0 && before.ok() && after.ok() && *before != *after) {
    TUSK_ASSIGN(const ServedPartitions partitions, ListPartitions(work, old, {}));
    if (!partitions.empty())
      return Refuse(sqlstate::kNotSupported, "a new format would also apply to the table's existing partitions",
                    "If that is meant, use ALTER TABLE in tusk hive.");
  }
  table.columns = object.columns;
  table.properties = object.properties;
  return RedefineExternalTable(work, files, table, object.location);
}

Status CheckKeepsKind(const ServedTable& old, const hive::Register& after) {
  const auto is_same_key = [](const hive::Column& a, const hive::Column& b) { return a.name == b.name && a.type == b.type; };
  const bool is_delta = hive::ProviderOf(after.object.properties) == "delta";
  if (old.table.is_view() != (after.kind == hive::Drop::Kind::kView) || old.table.relation.is_table() != is_delta)
    return Refuse(sqlstate::kNotSupported, "the kind of \"" + old.shown.name + "\" cannot change", "Create another table.");
  if (!std::ranges::equal(old.table.partition_columns(), std::span(after.object.columns).last(after.object.partition_count),
                          is_same_key))
    return Refuse(sqlstate::kNotSupported, "the partition columns of \"" + old.shown.name + "\" cannot change");
  return OkStatus();
}

}  // namespace

Status CreateTable(Work& work, FileChanges& files, const metastore::Table& table) {
  TUSK_ASSIGN(hive::Register registration, metastore::RegistrationOf(table));
  TUSK_ASSIGN(const std::string location, DefaultTableLocation(work, registration.object.name));
  if (registration.object.location.empty() && table.type != metastore::kVirtualView) registration.object.location = location;
  return CreateObject(work, files, std::move(registration));
}

Status AlterTable(Work& work, FileChanges& files, const ServedTable& old, const metastore::Table& changed) {
  TUSK_ASSIGN(const hive::Register before, metastore::RegistrationOf(old.shown));
  TUSK_ASSIGN(hive::Register after, metastore::RegistrationOf(changed));
  TUSK_TRY(CheckKeepsKind(old, after));
  hive::CreateTable& object = after.object;
  const catalog::Relation& relation = old.table.relation;
  TUSK_ASSIGN(object.location, object.location.empty() ? old.table.location() : HiveDirectoryOf(work, object.location));
  // Every writer calls this for statistics, and need not be the owner.
  const bool is_same = object.properties == before.object.properties &&
                       metastore::ColumnsOf(object.columns) == metastore::ColumnsOf(before.object.columns);
  const bool stays = object.location == old.table.location();
  if (object.name.schema != relation.schema || object.name.name != relation.name) {
    TUSK_TRY(RequireOwner(work, relation));
    TUSK_ASSIGN(const std::string usual, DefaultTableLocation(work, object.name));
    if (!is_same || !(stays || (object.location == usual && old.shown.type == metastore::kManagedTable)))
      return Refuse(sqlstate::kNotSupported, "one call cannot both rename and change a table");
    TUSK_TRY(MoveManagedFiles(work, files, old, object.name));
    return RunHive(work, files, hive::AlterTable{.table = old.name(), .new_name = object.name}).status();
  }
  if (!is_same || !stays) TUSK_TRY(Redefine(work, files, old, object));
  // Spark names the calling user when it replaces a table.
  if (after.owner.empty() || after.owner == before.owner || (after.owner == work.user && !is_same)) return OkStatus();
  if (relation.definition) return GiveDefinitionTo(work, old.table.name(), after.owner);
  return Run(work, dialect::AlterTable{dialect::ObjectKind::kTable,
                                       old.table.name(),
                                       false,
                                       {{.kind = dialect::AlterAction::Kind::kOwner, .new_name = after.owner}}})
      .status();
}

Status DropTable(Work& work, FileChanges& files, const catalog::Relation& relation, bool deletes_data) {
  const bool is_view = relation.Is(catalog::Definition::Kind::kView);
  if (deletes_data || is_view)
    return RunHive(
               work, files,
               hive::Drop{is_view ? hive::Drop::Kind::kView : hive::Drop::Kind::kTable, {relation.schema, relation.name}, true})
        .status();
  if (!relation.definition)
    return Refuse(sqlstate::kNotSupported,
                  "cannot drop \"" + relation.name + "\" and keep its files, because its directory is its name");
  return Run(work, dialect::Drop{dialect::ObjectKind::kTable, {{relation.schema, relation.name}}}).status();
}

}  // namespace tusk::sql::worker::served

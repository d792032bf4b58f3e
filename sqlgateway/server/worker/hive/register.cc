// REGISTER, which an import runs, and which the metastore's port uses for what other engines create.
#include <algorithm>
#include <set>

#include "common/base/try.h"
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/language/hive/parse.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/hive/database_attributes.h"
#include "sqlgateway/server/worker/hive/statements.h"
#include "sqlgateway/server/worker/operations/grant.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::worker {
namespace {

using RegisteredKind = hive::Drop::Kind;

dialect::Name RegisteredName(const hive::CreateTable& object) { return {object.name.schema, object.name.name}; }

Status RequireCopiedDirectory(Work& work, const std::string& path) {
  TUSK_ASSIGN(const bool exists, work.catalog.files().Exists(path));
  return exists ? OkStatus()
                : Refuse(sqlstate::kUndefinedFile, "the directory " + path + " does not exist",
                         "Copy the files first, or create it if there are none.");
}

Status RegisterDatabase(Work& work, FileChanges& files, const hive::Register& registration) {
  const std::string& schema = registration.object.name.schema;
  TUSK_ASSIGN(const bool exists, work.names.SchemaExists(schema));
  if (exists && registration.is_import) return OkStatus();
  TUSK_ASSIGN(DatabaseAttributes attributes, DatabaseAttributesOf(work, registration.object));
  TUSK_TRY(Run(work, dialect::CreateSchema{schema, false, registration.owner}).status());
  TUSK_TRY(files.Commit());
  return WriteDatabaseAttributes(work, schema, std::move(attributes));
}

Status RegisterDeltaTable(Work& work, const hive::CreateTable& table) {
  TUSK_TRY(RequireCopiedDirectory(work, table.location + "/_delta_log"));
  catalog::Definition definition{.kind = catalog::Definition::Kind::kTable, .location = table.location};
  SetHiveProperties(table.properties, &definition);
  DefineHiveRelation(work, RegisteredName(table), definition, false);
  return warehouse::SetInitialPrivileges(work, {table.name.schema, table.name.name});
}

// Hive names the directory after the values as they were written, such as month=01.
std::string DirectoryAsWritten(const HiveTable& table, const hive::PartitionSpec& spec) {
  PartitionKey values;
  for (const hive::Column& column : table.partition_columns())
    values.push_back(std::ranges::find(spec, column.name, &hive::PartitionValue::column)->value);
  return PartitionName(table, values);
}

Status PlaceImportedPartition(Work& work, const HiveTable& table, const hive::AddPartitions::Partition& listed,
                              const PartitionKey& key, ExternalPartitions& partitions) {
  const std::string directory = DirectoryAsWritten(table, listed.spec);
  const auto found = partitions.all().find(key);
  if (listed.location.empty() && found != partitions.all().end() && found->second.directories == std::vector{directory})
    return OkStatus();
  TUSK_ASSIGN(const std::string location,
              listed.location.empty() ? table.location() + "/" + directory : HiveDirectoryOf(work, listed.location));
  TUSK_TRY(RequireCopiedDirectory(work, location));
  return partitions.Place(key, location);
}

Status KeepOnlyListedPartitions(Work& work, FileChanges& files, const hive::Register& registration) {
  TUSK_ASSIGN(const HiveTable table, OpenHiveTarget(work, registration.object.name));
  TUSK_ASSIGN(const PartitionFilter all, PartitionFilter::Of(table, {}));
  TUSK_ASSIGN(ExternalPartitions partitions, ExternalPartitions::List(work, table, all));
  std::set<PartitionKey> keys;
  for (const hive::AddPartitions::Partition& listed : registration.partitions) {
    TUSK_ASSIGN(const PartitionKey key, WholeKeyOf(table, listed.spec));
    if (!keys.insert(key).second)
      return Refuse(sqlstate::kDuplicateObject, "the partition " + PartitionName(table, key) + " is listed twice",
                    "Move its files into one directory, and list that.");
    TUSK_TRY(PlaceImportedPartition(work, table, listed, key, partitions));
  }
  for (const auto& [key, partition] : partitions.all()) {
    if (!keys.contains(key)) TUSK_TRY(partitions.Drop(key, false, &files));
  }
  const catalog::Definition definition = partitions.ChangedDefinition();
  TUSK_TRY(CheckSizeOfDefinition(table.relation.name, catalog::ToJson(definition)));
  if (definition != *table.relation.definition) DefineHiveRelation(work, table.name(), definition, true);
  return OkStatus();
}

Status RegisterTable(Work& work, FileChanges& files, const hive::Register& registration) {
  if (hive::ProviderOf(registration.object.properties) == "delta") return RegisterDeltaTable(work, registration.object);
  if (registration.is_import) TUSK_TRY(RequireCopiedDirectory(work, registration.object.location));
  TUSK_TRY(RunHive(work, files, registration.object).status());
  return registration.is_import && registration.object.partition_count > 0 ? KeepOnlyListedPartitions(work, files, registration)
                                                                           : OkStatus();
}

// Tusk must not guess what the query of another engine means, so reading such a view is an error.
catalog::Definition ViewOfOtherEngine(const hive::CreateTable& view, const std::string& engine) {
  catalog::Definition definition;
  const SqlError error{std::string(sqlstate::kNotSupported), "the view is written in the dialect of " + engine, "",
                       "Read it with that engine."};
  const Sql message = SqlString(EncodeSqlError(error), text::SqlDialect::kDuckDb);
  // With NULL as a value, the optimizer could find a condition false, and never raise the error.
  std::vector<std::string> values;
  for (const hive::Column& column : view.columns) {
    definition.columns.push_back({column.name, hive::EngineName(column.type), column.comment});
    values.push_back(
        FormatSql("CAST(error({}) AS {}) AS {}", message, RawSql(definition.columns.back().type), SqlName(column.name)));
  }
  definition.text = FormatSql("FROM (SELECT {} WHERE error({})) AS hive_view", RawSql(text::Join(values)), message);
  return definition;
}

Result<catalog::Definition> TranslateRegisteredView(Work& work, FileChanges& files, const hive::CreateTable& view) {
  const std::string text = hive::PropertyOr(view.properties, hive::kViewTextProperty, "");
  TUSK_ASSIGN(hive::Statement parsed, hive::Parse(text));
  if (!std::holds_alternative<hive::Query>(parsed)) return Refuse(sqlstate::kSyntaxError, "the text of the view is no query");
  hive::CreateView create{.name = view.name, .replace = true, .query = std::get<hive::Query>(std::move(parsed))};
  for (const hive::Column& column : view.columns) create.columns.push_back(column.name);
  const warehouse::Transaction before = work.transaction;
  TUSK_TRY(RunHive(work, files, create).status());
  TUSK_ASSIGN(const catalog::Relation created, work.names.Get(RegisteredName(view)));
  work.transaction = before;
  catalog::Definition definition = *created.definition;
  definition.options = {
      {kHiveViewOption, FormatSql("CREATE VIEW {} AS {}", SqlName(view.name.name, text::SqlDialect::kHive), RawSql(text))}};
  return definition;
}

bool IsRegisteredAs(const catalog::Relation& existing, const hive::CreateTable& object) {
  return existing.definition && existing.definition->location == object.location &&
         hive::PropertyOr(HivePropertiesOf(*existing.definition), hive::kViewTextProperty, "") ==
             hive::PropertyOr(object.properties, hive::kViewTextProperty, "");
}

Status RegisterRelation(Work& work, FileChanges& files, hive::Register registration) {
  hive::CreateTable& object = registration.object;
  const bool is_view = registration.kind == RegisteredKind::kView;
  TUSK_TRY(catalog::CheckName(object.name.name));
  TUSK_ASSIGN(object.name.schema, work.names.SchemaForNew(RegisteredName(object)));
  object.external = true;
  if (!is_view) {
    TUSK_ASSIGN(object.location, HiveDirectoryOf(work, object.location));
  }
  TUSK_ASSIGN(const auto existing, work.names.Find(RegisteredName(object)));
  if (existing && registration.is_import && IsRegisteredAs(*existing, object)) return OkStatus();
  if (existing) return Refuse(sqlstate::kDuplicateTable, "relation \"" + object.name.name + "\" already exists");
  TUSK_TRY(is_view ? DefineRegisteredView(work, files, object, false) : RegisterTable(work, files, registration));
  if (!registration.owner.empty() && registration.owner != work.user)
    return GiveDefinitionTo(work, RegisteredName(object), registration.owner);
  // Spark writes the files of a table before it creates the table. Imported files keep the permissions of their copy.
  return is_view || registration.is_import ? OkStatus() : CloseDirectoryOfNewHiveTable(work, RegisteredName(object));
}

}  // namespace

Status GiveDefinitionTo(Work& work, const dialect::Name& name, const std::string& owner) {
  TUSK_ASSIGN(const bool is_superuser, catalog::IsSuperuser(work.catalog.files()));
  if (!is_superuser) return Refuse(sqlstate::kNoPermission, "only a superuser can give \"" + name.name + "\" to " + owner);
  const std::string folder = warehouse::FolderOfNewDefinition(work.transaction, name.schema, name.name);
  work.transaction.Add(
      {warehouse::PrivilegeChange::Kind::kOwner, name.schema, name.name, folder, owner, 0, catalog::ObjectType::kDefinition});
  return OkStatus();
}

Status DefineRegisteredView(Work& work, FileChanges& files, const hive::CreateTable& view, bool replace) {
  const std::string engine = hive::EngineOfView(view.properties);
  TUSK_ASSIGN(catalog::Definition definition,
              engine.empty() ? TranslateRegisteredView(work, files, view) : ViewOfOtherEngine(view, engine));
  SetHiveProperties(view.properties, &definition);
  // In Hive, a view gives its readers no access to its tables.
  definition.options.emplace_back(catalog::kReadsAsUserOption, "true");
  DefineHiveRelation(work, RegisteredName(view), definition, replace);
  return replace ? OkStatus() : warehouse::SetInitialPrivileges(work, {view.name.schema, view.name.name});
}

Result<Outcome> RunHive(Work& work, FileChanges& files, const hive::Register& registration) {
  TUSK_TRY(registration.kind == RegisteredKind::kDatabase ? RegisterDatabase(work, files, registration)
                                                          : RegisterRelation(work, files, registration));
  return Outcome{"REGISTER"};
}

}  // namespace tusk::sql::worker

// The metastore's operations on databases.
#include <algorithm>

#include "common/base/try.h"
#include "common/text/ascii.h"
#include "sqlgateway/language/metastore/partition_filter.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/hive/database_attributes.h"
#include "sqlgateway/server/worker/metastore/operations.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::worker::served {
namespace {

Result<catalog::Schema> FindSchema(Work& work, const std::string& database) {
  const std::string schema = metastore::SchemaOf(database);
  const Result<dfs::FileStatus> status =
      catalog::CheckName(schema).ok() ? work.catalog.files().Stat(work.catalog.FolderOf(schema)) : NotFound("");
  if (status.status().code() == Code::kNotFound)
    return Refuse(sqlstate::kUndefinedSchema, "database \"" + database + "\" does not exist");
  TUSK_TRY(status.status());
  return catalog::Schema{.name = schema, .owner = status->owner};
}

Result<bool> MayUseSchema(Work& work, const std::string& schema) {
  return work.names.access().Holds(work.names.access().OfSchema(schema), work.user, catalog::privilege::kUsage);
}

Status DropSchema(Work& work, const std::string& schema, const Request& request) {
  FileChanges files(work);
  if (request.cascades) {
    // SQL's CASCADE would also drop what the client cannot see, such as views in other schemas.
    TUSK_ASSIGN(std::vector<catalog::Relation> relations, work.names.Stored(schema));
    std::erase_if(relations, [](const catalog::Relation& one) {
      return one.Is(catalog::Definition::Kind::kSequence) || one.name != text::ToLower(one.name);
    });
    dialect::Drop views{dialect::ObjectKind::kView};
    for (const catalog::Relation& relation : relations) {
      if (relation.Is(catalog::Definition::Kind::kView)) views.names.push_back({relation.schema, relation.name});
    }
    if (!views.names.empty()) TUSK_TRY(Run(work, views).status());
    for (const catalog::Relation& relation : relations) TUSK_TRY(DropTable(work, files, relation, request.deletes_data));
  }
  TUSK_TRY(RunHive(work, files, hive::Drop{hive::Drop::Kind::kDatabase, {schema, ""}}).status());
  return files.Commit();
}

}  // namespace

Result<std::vector<std::string>> ListDatabases(Work& work, const std::string& pattern) {
  TUSK_ASSIGN(const std::vector<catalog::Schema> schemas, work.catalog.Schemas());
  std::vector<std::string> names;
  for (const catalog::Schema& schema : schemas) {
    std::string name = HiveDatabaseOf(schema.name);
    if (metastore::SchemaOf(name) != schema.name || !metastore::MatchesNamePattern(name, pattern)) continue;
    TUSK_ASSIGN(const bool is_usable, MayUseSchema(work, schema.name));
    if (is_usable) names.push_back(std::move(name));
  }
  std::ranges::sort(names);
  return names;
}

Result<metastore::Database> GetDatabase(Work& work, const std::string& name) {
  TUSK_ASSIGN(const catalog::Schema schema, FindSchema(work, name));
  TUSK_ASSIGN(const bool is_usable, MayUseSchema(work, schema.name));
  // Spark does not start unless it can get the default database.
  if (!is_usable && schema.name == catalog::kPublic)
    return metastore::Database{
        .name = name, .location = UriOfPath(work, work.catalog.FolderOf(schema.name)), .owner = schema.owner};
  if (!is_usable) return warehouse::PermissionDenied(work.names.access().OfSchema(schema.name));
  // Clients write a new table's files there before they create the table.
  TUSK_ASSIGN(const std::string location, PrepareDatabaseLocation(work, schema.name));
  TUSK_ASSIGN(DatabaseAttributes attributes, ReadDatabaseAttributes(work, schema.name));
  TUSK_ASSIGN(std::string comment, work.catalog.CommentOf(schema));
  return metastore::Database{name, std::move(comment), UriOfPath(work, location), std::move(attributes.properties), schema.owner};
}

Status CreateObject(Work& work, FileChanges& files, hive::Register registration) {
  registration.is_import = false;
  TUSK_ASSIGN(const bool is_superuser, catalog::IsSuperuser(work.catalog.files()));
  if (!is_superuser) registration.owner.clear();
  return RunHive(work, files, registration).status();
}

Status AlterDatabase(Work& work, FileChanges& files, const Request& request) {
  TUSK_ASSIGN(const catalog::Schema schema, FindSchema(work, request.database));
  TUSK_TRY(RequireSchemaOwner(work, schema.name));
  const hive::Register changed = metastore::RegistrationOf(request.new_database);
  if (changed.object.name.schema != schema.name)
    return Refuse(sqlstate::kNotSupported, "the metastore does not rename databases", "Use ALTER SCHEMA in tusk sql.");
  TUSK_ASSIGN(DatabaseAttributes attributes, DatabaseAttributesOf(work, changed.object));
  if (!changed.owner.empty() && changed.owner != schema.owner) {
    TUSK_TRY(ChangeOwnerLater(work, schema.name, nullptr, changed.owner));
    TUSK_TRY(files.Commit());
  }
  return WriteDatabaseAttributes(work, schema.name, std::move(attributes));
}

Status DropDatabase(Work& work, const Request& request) {
  const Result<catalog::Schema> schema = FindSchema(work, request.database);
  if (request.is_lenient && FromStatus(schema.status()).code == sqlstate::kUndefinedSchema) return OkStatus();
  TUSK_TRY(schema.status());
  TUSK_TRY(RequireSchemaOwner(work, schema->name));
  TUSK_ASSIGN(const DatabaseAttributes attributes, ReadDatabaseAttributes(work, schema->name));
  TUSK_TRY(DropSchema(work, schema->name, request));
  // This fails if the directory still has files, such as those of external tables.
  const auto directory = work.catalog.files().Stat(attributes.location);
  if (request.deletes_data && directory.ok() && directory->is_directory)
    (void)work.catalog.files().Delete(attributes.location, false, dfs::Trash::kSkip).ok();
  return OkStatus();
}

}  // namespace tusk::sql::worker::served

#include "sqlgateway/server/worker/hive/database_attributes.h"

#include <glog/logging.h>

#include <algorithm>
#include <boost/json.hpp>

#include "common/base/try.h"
#include "sqlgateway/language/hive/storage.h"
#include "sqlgateway/server/worker/hive/file_changes.h"

namespace tusk::sql::worker {
namespace {

constexpr char kDatabaseAttribute[] = "user.tusk.hive";
constexpr size_t kMaxDatabaseAttributeBytes = 8 << 10;

std::string DefaultDatabaseLocation(const hive::Settings& settings, const std::string& schema) {
  return hive::SettingValue(settings, "hive.metastore.warehouse.dir").value_or("") +
         (schema == catalog::kPublic ? "" : "/" + schema + ".db");
}

// The directory gets its name last, so that nobody finds it with other permissions.
Status CreateDatabaseDirectory(Work& work, const std::string& schema) {
  const std::string location = DefaultDatabaseLocation({}, schema), staged = location + ".new-" + work.id;
  TUSK_ASSIGN(const auto files, work.names.FilesOfGateway());
  TUSK_ASSIGN(const bool exists, files->Exists(location));
  if (exists) return OkStatus();
  if (schema != catalog::kPublic) TUSK_TRY(CreateDatabaseDirectory(work, std::string(catalog::kPublic)));
  TUSK_ASSIGN(const dfs::AclStatus acl, files->GetAcl(work.catalog.FolderOf(schema)));
  TUSK_TRY(files->Mkdirs(staged));
  Status made = files->ChangeAcl(staged, dfs::AclChange::kReplace, dfs::WholeAcl(acl.mode, acl.entries));
  if (made.ok()) made = files->SetPermission(staged, acl.mode);
  if (made.ok()) made = files->SetOwner(staged, acl.owner, acl.group);
  if (made.ok()) made = files->RenameAll({{staged, location}});
  if (!made.ok()) (void)files->Delete(staged, false, dfs::Trash::kSkip).ok();
  return made.code() == Code::kAlreadyExists ? OkStatus() : made;
}

}  // namespace

std::string DatabaseAttributesJson(const DatabaseAttributes& attributes) {
  return boost::json::serialize(
      boost::json::object{{"location", attributes.location}, {"properties", boost::json::value_from(attributes.properties)}});
}

std::optional<DatabaseAttributes> ParseDatabaseAttributes(const std::string& json) {
  try {
    const boost::json::value value = boost::json::parse(json);
    return DatabaseAttributes{std::string(value.at("location").as_string()),
                              boost::json::value_to<hive::Properties>(value.at("properties"))};
  } catch (const std::exception&) {
    return std::nullopt;
  }
}

Result<DatabaseAttributes> StoredDatabaseAttributes(catalog::Catalog& catalog, const std::string& schema) {
  TUSK_ASSIGN(const std::vector<dfs::Xattr> stored, catalog.files().GetXattrs(catalog.FolderOf(schema), {}));
  const auto found = std::ranges::find(stored, kDatabaseAttribute, &dfs::Xattr::name);
  if (found == stored.end()) return DatabaseAttributes();
  if (auto attributes = ParseDatabaseAttributes(found->value)) return std::move(*attributes);
  return Corruption("cannot read the attribute " + found->name + " of " + catalog.FolderOf(schema) +
                    "; remove it with tusk dfs -setfattr -x");
}

Result<DatabaseAttributes> ReadDatabaseAttributes(Work& work, const std::string& schema) {
  DatabaseAttributes attributes;
  if (!work.transaction.HasSchema(schema).has_value()) {
    TUSK_ASSIGN(attributes, StoredDatabaseAttributes(work.catalog, schema));
  }
  if (attributes.location.empty()) attributes.location = DefaultDatabaseLocation(HiveSettingsOf(work.state), schema);
  return attributes;
}

Result<DatabaseAttributes> DatabaseAttributesOf(Work& work, const hive::CreateTable& database) {
  DatabaseAttributes attributes{.properties = database.properties};
  if (database.location.starts_with("file:"))
    return Refuse(sqlstate::kInvalidParameter, "a database cannot be stored in the local directory " + database.location,
                  "Give it a LOCATION in the cluster, or set spark.sql.warehouse.dir to " + work.catalog.files().Uri() +
                      DefaultDatabaseLocation({}, "public") + ".");
  if (!database.location.empty()) {
    TUSK_ASSIGN(attributes.location, HiveDirectoryOf(work, database.location));
    TUSK_TRY(CheckOutsideOfTables(work, attributes.location));
  }
  if (DatabaseAttributesJson(attributes).size() > kMaxDatabaseAttributeBytes)
    return Refuse("54000", "the properties of a database can have 8 KiB");
  return attributes;
}

Status WriteDatabaseAttributes(Work& work, const std::string& schema, DatabaseAttributes attributes) {
  TUSK_TRY(work.catalog.CommentOnSchema(schema, hive::PropertyOr(attributes.properties, "comment", "")));
  attributes.properties.erase("comment");
  return work.catalog.files().SetXattr(work.catalog.FolderOf(schema), {kDatabaseAttribute, DatabaseAttributesJson(attributes)},
                                       dfs::XattrWrite::kAny);
}

Result<std::string> PrepareDatabaseLocation(Work& work, const std::string& schema) {
  TUSK_ASSIGN(DatabaseAttributes attributes, ReadDatabaseAttributes(work, schema));
  const bool is_plain_name = schema.find('/') == std::string::npos && schema != catalog::kTemporary;
  if (is_plain_name && attributes.location == DefaultDatabaseLocation({}, schema)) {
    // Readers need no directory, and a writer gets its own error.
    const Status created = CreateDatabaseDirectory(work, schema);
    LOG_IF(WARNING, !created.ok()) << "cannot create " << attributes.location << ": " << created;
  }
  return std::move(attributes.location);
}

}  // namespace tusk::sql::worker

#include "sqlgateway/server/worker/operations/grant.h"

#include <algorithm>

#include "common/base/try.h"
#include "dfs/protocol/directory_owner.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/privileges/column_grants.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"
#include "sqlgateway/execution/warehouse/properties/field_properties.h"
#include "sqlgateway/server/worker/authorize.h"
#include "sqlgateway/server/worker/hive/database_attributes.h"
#include "sqlgateway/server/worker/hive/statements.h"
#include "sqlgateway/server/worker/operations/operations.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"
#include "sqlgateway/storage/files/hive_table.h"

namespace tusk::sql::worker {
namespace {

constexpr size_t kMaxGranteeBytes = 200;

Status GrantOnColumns(Work& work, const dialect::Grant& grant, const dialect::Name& name) {
  TUSK_ASSIGN(const warehouse::Target target, OpenAsOwner(work, name));
  TUSK_TRY(work.names.access().RequireOwner(work.names.access().Of(target.relation), work.state.user));
  TUSK_TRY(warehouse::PlacesOf(target, grant.columns).status());
  tables::Metadata metadata = target.snapshot->metadata;
  for (const std::string& written : grant.users) {
    TUSK_ASSIGN(const std::string user, ResolveUserName(work, written));
    grant.grant ? warehouse::GrantColumns(user, grant.columns, &metadata)
                : warehouse::RevokeColumns(user, grant.columns, &metadata);
  }
  warehouse::ChangeMetadata(work, target, std::move(metadata), grant.grant ? "GRANT" : "REVOKE");
  return OkStatus();
}

Status RevokeAllColumns(Work& work, const catalog::Relation& relation, const std::vector<std::string>& users) {
  TUSK_ASSIGN(const auto snapshot, work.names.Snapshot(relation));
  tables::Metadata metadata = snapshot->metadata;
  for (const std::string& user : users) warehouse::RevokeColumns(user, &metadata);
  if (metadata == snapshot->metadata) return OkStatus();
  TUSK_ASSIGN(const warehouse::Target target, warehouse::OpenTarget(work, {relation.schema, relation.name}));
  metadata = target.snapshot->metadata;
  for (const std::string& user : users) warehouse::RevokeColumns(user, &metadata);
  TUSK_TRY(work.names.access().PrepareForWriter(relation, work.state.user));
  warehouse::ChangeMetadata(work, target, std::move(metadata), "REVOKE");
  return OkStatus();
}

// `relation` is null for a schema.
warehouse::PrivilegeChange RightsChangeOn(Work& work, const warehouse::Securable& object, const catalog::Relation* relation,
                                          warehouse::PrivilegeChange::Kind kind) {
  // A table that this transaction creates in another directory has no definition yet.
  const warehouse::TableChange* const made = work.transaction.Find(object.path);
  const bool is_new_elsewhere = made != nullptr && made->base < 0 && !warehouse::IsHiddenPath(object.path);
  const bool has_two_parts =
      is_new_elsewhere || (relation != nullptr && relation->definition && object.type != catalog::ObjectType::kDefinition);
  return {kind, object.schema, object.name, has_two_parts ? object.path : "", "", 0, object.type};
}

// Whether the directory of an external Hive table was made with the table, and has had its privileges since.
Result<bool> HasMadeItsDirectory(Work& work, const catalog::Relation& relation) {
  const std::string& location = relation.definition->location;
  if (warehouse::FolderOfNewDefinition(work.transaction, relation.schema, relation.name) == location) return true;
  const Result<bool> governs =
      warehouse::GovernsFiles(work.catalog.files(), work.catalog.FolderOf(relation.schema, relation.name));
  if (IsReadFailure(governs.status())) return governs;
  if (!governs.ok() || !*governs) return false;
  const auto list = catalog::ReadAccessList(work.catalog.files(), location, catalog::ObjectType::kTable);
  if (IsReadFailure(list.status())) return list.status();
  return list.ok() && list->keeps_owner && list->owner == relation.owner;
}

// A managed Hive table owns its directory, unless that belongs to another user or holds the files of other tables.
Result<bool> OwnsItsDirectory(Work& work, const catalog::Relation& relation) {
  const catalog::Definition& definition = *relation.definition;
  if (HiveFlagOf(HivePropertiesOf(definition), hive::kPurgeProperty) != true) return HasMadeItsDirectory(work, relation);
  const auto directory = work.catalog.files().StatLink(definition.location);
  if (IsReadFailure(directory.status())) return directory.status();
  if (!directory.ok() || !directory->is_directory || directory->owner != relation.owner) return false;
  TUSK_ASSIGN(const DatabaseAttributes database, ReadDatabaseAttributes(work, relation.schema));
  if (definition.location == database.location + "/" + relation.name) return true;
  const Status is_separate = CheckMayEmpty(work, definition.location, false);
  if (IsReadFailure(is_separate)) return is_separate;
  return is_separate.ok() && !OtherUserOfLocation(work, {.relation = relation});
}

// Other engines read the files directly, so a user must learn if REVOKE does not reach them all.
Status ExtendToHiveFiles(Work& work, const catalog::Relation& relation, warehouse::PrivilegeChange* change) {
  if (!relation.definition || !files::IsHiveTable(relation.definition->options)) return OkStatus();
  const std::string& location = relation.definition->location;
  TUSK_ASSIGN(const bool owns_directory, OwnsItsDirectory(work, relation));
  if (owns_directory) change->folder = location;
  if (change->kind != warehouse::PrivilegeChange::Kind::kRevoke) return OkStatus();
  if (owns_directory) {
    TUSK_ASSIGN(const auto gateway, work.names.FilesOfGateway());
    TUSK_TRY(warehouse::GuardDirectory(*gateway, work.catalog.FolderOf(relation.schema, relation.name), location));
  }
  std::string unchanged = owns_directory ? "" : location;
  for (const auto& [name, value] : relation.definition->options) {
    if (unchanged.empty() && name.starts_with(files::kHivePartitionPrefix) && !value.starts_with(location + "/"))
      unchanged = value;
  }
  if (!unchanged.empty()) {
    work.notices.push_back({"01006", "the files in " + unchanged + " keep their permissions, because the table does not own them",
                            "", "Change them with tusk dfs -chmod or -setfacl."});
  }
  return OkStatus();
}

Status GrantOnObject(Work& work, const dialect::Grant& grant, const warehouse::Securable& object,
                     const catalog::Relation* relation, catalog::Privileges privileges) {
  warehouse::AccessControl& access = work.names.access();
  if (relation != nullptr) TUSK_TRY(RequireOwner(work, *relation));
  TUSK_TRY(access.RequireOwner(object, work.state.user));
  warehouse::PrivilegeChange change = RightsChangeOn(
      work, object, relation, grant.grant ? warehouse::PrivilegeChange::Kind::kGrant : warehouse::PrivilegeChange::Kind::kRevoke);
  change.privileges = privileges;
  if (relation != nullptr) TUSK_TRY(ExtendToHiveFiles(work, *relation, &change));
  const std::string shown = object.noun + " " + (object.name.empty() ? object.schema : object.name);
  for (const std::string& written : grant.users) {
    TUSK_ASSIGN(change.user, ResolveUserName(work, written));
    TUSK_ASSIGN(const catalog::AccessList list, access.ListOn(object, work.state.user));
    if (change.user == list.owner) {
      if (!grant.grant) work.notices.push_back({"01006", change.user + " owns " + shown + ", and keeps all privileges on it"});
      continue;
    }
    const size_t users = list.granted.size() - list.granted.count(catalog::kPublicGrantee);
    if (grant.grant && users >= kMaxGrantees && change.user != catalog::kPublicGrantee && !list.granted.contains(change.user)) {
      return Refuse(kTooManyGrantees, shown + " has " + std::to_string(users) + " grantees, and cannot have more",
                    "Revoke the privileges of another user, or grant to PUBLIC.");
    }
    work.transaction.Add(change);
  }
  return OkStatus();
}

Status GrantOnRelation(Work& work, const dialect::Grant& grant, const catalog::Relation& relation) {
  const warehouse::Securable object = work.names.access().Of(relation);
  if (grant.kind == dialect::ObjectKind::kSequence && object.type != catalog::ObjectType::kSequence)
    return Refuse(sqlstate::kWrongObjectType, "\"" + relation.name + "\" is not a sequence");
  TUSK_ASSIGN(const catalog::Privileges privileges, PrivilegesNamedIn(grant, object));
  TUSK_TRY(GrantOnObject(work, grant, object, &relation, privileges));
  if (!relation.is_table()) return OkStatus();
  // The sequences of serial and identity columns follow their table.
  catalog::Privileges on_sequences = privileges & catalog::privilege::kSelect;
  if ((privileges & catalog::privilege::kInsert) != 0) on_sequences |= catalog::privilege::kUsage;
  // An earlier release gave setval() with INSERT, so REVOKE takes it back with INSERT.
  if ((privileges & catalog::privilege::kInsert) != 0 && !grant.grant) on_sequences |= catalog::privilege::kUpdate;
  if (on_sequences == 0) return OkStatus();
  TUSK_ASSIGN(const auto snapshot, work.names.Snapshot(relation));
  for (const tables::Field& field : snapshot->metadata.fields) {
    const std::string name = warehouse::FieldProperty(field, warehouse::field_property::kSequence);
    if (name.empty()) continue;
    TUSK_ASSIGN(const catalog::Relation sequence, work.names.Get({relation.schema, name}));
    TUSK_TRY(GrantOnObject(work, grant, work.names.access().Of(sequence), &sequence, on_sequences));
  }
  if (grant.grant || (privileges & catalog::privilege::kSelect) == 0) return OkStatus();
  // Revoking SELECT on a table also revokes it on the table's columns.
  std::vector<std::string> users;
  for (const std::string& written : grant.users) {
    TUSK_ASSIGN(users.emplace_back(), ResolveUserName(work, written));
  }
  return RevokeAllColumns(work, relation, users);
}

// No privileges stand for all of them only if the statement has no columns either.
Status GrantOnRelationAndColumns(Work& work, const dialect::Grant& grant, const dialect::Name& name) {
  if (grant.columns.empty() || !grant.privileges.empty()) {
    TUSK_ASSIGN(const catalog::Relation relation, work.names.Get(name));
    TUSK_TRY(GrantOnRelation(work, grant, relation));
  }
  return grant.columns.empty() ? OkStatus() : GrantOnColumns(work, grant, name);
}

Status GrantInSchema(Work& work, const dialect::Grant& grant, const std::string& schema) {
  TUSK_ASSIGN(const bool exists, work.names.SchemaExists(schema));
  if (!exists) return Refuse(sqlstate::kUndefinedSchema, "schema \"" + schema + "\" does not exist");
  if (!grant.all_in_schema) {
    const warehouse::Securable object = work.names.access().OfSchema(schema);
    TUSK_ASSIGN(const catalog::Privileges privileges, PrivilegesNamedIn(grant, object));
    return GrantOnObject(work, grant, object, nullptr, privileges);
  }
  // A schema that cannot be listed must not pass for an empty one.
  TUSK_TRY(work.names.Stored(schema).status());
  for (const catalog::Relation& relation : work.names.All()) {
    const bool is_sequence = relation.Is(catalog::Definition::Kind::kSequence);
    if (relation.schema != schema || is_sequence != (grant.kind == dialect::ObjectKind::kSequence)) continue;
    TUSK_TRY(grant.columns.empty() ? GrantOnRelation(work, grant, relation)
                                   : GrantOnRelationAndColumns(work, grant, {schema, relation.name}));
  }
  return OkStatus();
}

}  // namespace

Result<catalog::Privileges> PrivilegesNamedIn(const dialect::Grant& grant, const warehouse::Securable& object) {
  const catalog::Privileges all = catalog::AllPrivileges(object.type);
  catalog::Privileges privileges = grant.privileges.empty() ? all : catalog::Privileges{0};
  for (const std::string& name : grant.privileges) {
    const auto one = catalog::ParsePrivilege(name);
    if (!one || (*one & all) == 0)
      return Refuse(kInvalidGrantOperation, "invalid privilege type " + name + " for " + object.noun);
    privileges |= *one;
  }
  return privileges;
}

Result<std::string> ResolveUserName(const Work& work, const std::string& name) {
  if (name == "current_user" || name == "session_user") return work.state.user;
  if (name.size() > kMaxGranteeBytes || name.find_first_of(":/\n") != name.npos || name == dfs::kDirectoryOwnerName)
    return Refuse(sqlstate::kUndefinedObject, "role \"" + name.substr(0, kMaxGranteeBytes) + "\" does not exist");
  return name;
}

Status ChangeOwnerLater(Work& work, const std::string& schema, const catalog::Relation* relation, const std::string& owner) {
  warehouse::AccessControl& access = work.names.access();
  const warehouse::Securable object = relation == nullptr ? access.OfSchema(schema) : access.Of(*relation);
  TUSK_TRY(relation == nullptr ? RequireSchemaOwner(work, schema) : RequireOwner(work, *relation));
  TUSK_TRY(access.RequireOwner(object, work.state.user));
  warehouse::PrivilegeChange change = RightsChangeOn(work, object, relation, warehouse::PrivilegeChange::Kind::kOwner);
  TUSK_ASSIGN(change.user, ResolveUserName(work, owner));
  if (change.user == catalog::kPublicGrantee) return Refuse(sqlstate::kUndefinedObject, "role \"public\" does not exist");
  TUSK_ASSIGN(const bool superuser, catalog::IsSuperuser(work.catalog.files()));
  if (superuser) {
    if (relation != nullptr) TUSK_TRY(ExtendToHiveFiles(work, *relation, &change));
    // As in PostgreSQL, what either owner was granted on columns does not outlast the ownership.
    if (relation != nullptr && relation->is_table()) {
      TUSK_ASSIGN(const catalog::AccessList list, access.ListOn(object, work.state.user));
      TUSK_TRY(RevokeAllColumns(work, *relation, {list.owner, change.user}));
    }
    return work.transaction.Add(std::move(change)), OkStatus();
  }
  if (change.user == work.state.user) return OkStatus();
  return Refuse(sqlstate::kNoPermission, "must be member of role \"" + change.user + "\"",
                "Only a superuser can give an object to another user.");
}

Status CloseDirectoryOfNewHiveTable(Work& work, const dialect::Name& name) {
  TUSK_ASSIGN(const catalog::Relation table, work.names.Get(name));
  if (table.is_table() || !files::IsHiveTable(table.definition->options)) return OkStatus();
  const std::string& location = table.definition->location;
  if (warehouse::FolderOfNewDefinition(work.transaction, name.schema, name.name).empty()) {
    TUSK_ASSIGN(const bool owns_directory, OwnsItsDirectory(work, table));
    if (!owns_directory) return OkStatus();
    TUSK_TRY(warehouse::SetInitialPrivileges(work, {name.schema, name.name, catalog::ObjectType::kDefinition, location}));
  }
  // Tables whose directories have their names share one attribute of the parent, which has room for few.
  const std::string definition = work.catalog.FolderOf(name.schema, name.name);
  if (dfs::PathName(definition) != dfs::PathName(location)) return OkStatus();
  TUSK_ASSIGN(const auto gateway, work.names.FilesOfGateway());
  const Status guarded = warehouse::GuardDirectory(*gateway, definition, location);
  return guarded.code() == Code::kPermissionDenied ? OkStatus() : guarded;
}

Result<Outcome> Run(Work& work, const dialect::Grant& grant) {
  for (const dialect::Name& name : grant.names) {
    if (grant.all_in_schema || grant.kind == dialect::ObjectKind::kSchema) {
      TUSK_TRY(GrantInSchema(work, grant, name.name));
    } else {
      TUSK_TRY(GrantOnRelationAndColumns(work, grant, name));
    }
  }
  return Outcome{grant.grant ? "GRANT" : "REVOKE"};
}

}  // namespace tusk::sql::worker

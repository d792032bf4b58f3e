// ALTER DEFAULT PRIVILEGES.
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"
#include "sqlgateway/server/worker/operations/grant.h"

namespace tusk::sql::worker {
namespace {

Result<std::string> RoleOfDefaults(Work& work, const std::string& written) {
  TUSK_ASSIGN(std::string role, ResolveUserName(work, written));
  if (role == catalog::kPublicGrantee) return Refuse(sqlstate::kUndefinedObject, "role \"public\" does not exist");
  if (role == work.user) return role;
  TUSK_ASSIGN(const bool is_superuser, catalog::IsSuperuser(work.catalog.files()));
  if (!is_superuser) return Refuse(sqlstate::kNoPermission, "must be member of role \"" + role + "\"");
  return role;
}

Status CheckSchemaOfDefaults(Work& work, const std::string& schema, catalog::ObjectType type) {
  TUSK_ASSIGN(const bool exists, schema == catalog::kTemporary ? Result<bool>(false) : work.names.SchemaExists(schema));
  if (!exists) return Refuse(sqlstate::kUndefinedSchema, "schema \"" + schema + "\" does not exist");
  if (type == catalog::ObjectType::kSchema)
    return Refuse(kInvalidGrantOperation, "cannot use IN SCHEMA clause when using GRANT/REVOKE ON SCHEMAS");
  // They are stored in the schema's directory.
  return work.names.access().Require(work.names.access().OfSchema(schema), work.user, catalog::privilege::kUsage);
}

// `change` lacks only its grantee.
Status ChangeDefaults(Work& work, const std::vector<std::string>& users, warehouse::PrivilegeChange change) {
  const bool grants = change.kind == warehouse::PrivilegeChange::Kind::kGrant;
  for (const std::string& written : users) {
    TUSK_ASSIGN(change.user, ResolveUserName(work, written));
    if (change.user == change.defaults_of && change.schema.empty()) {
      if (grants) continue;
      return Refuse(sqlstate::kNotSupported, "revoking default privileges from the owner is not supported",
                    "An owner always holds all privileges.");
    }
    work.transaction.Add(change);
  }
  TUSK_ASSIGN(catalog::DefaultPrivileges after,
              warehouse::DefaultsOf(work.catalog.files(), work.catalog, work.transaction, change.schema, change.defaults_of));
  const catalog::Grants& granted = after.On(change.type);
  if (!grants || granted.size() - granted.count(catalog::kPublicGrantee) <= kMaxGrantees) return OkStatus();
  return Refuse(kTooManyGrantees, "default privileges can have " + std::to_string(kMaxGrantees) + " grantees",
                "Revoke those of another user, or grant to PUBLIC.");
}

}  // namespace

Status RunAlterDefaultPrivileges(Work& work, const dialect::AlterDefaultPrivileges& alter) {
  const dialect::Grant& grant = alter.grant;
  warehouse::Securable object{.noun = "relation"};
  if (grant.kind == dialect::ObjectKind::kSequence) object = {.type = catalog::ObjectType::kSequence, .noun = "sequence"};
  if (grant.kind == dialect::ObjectKind::kSchema) object = {.type = catalog::ObjectType::kSchema, .noun = "schema"};
  warehouse::PrivilegeChange change{
      .kind = grant.grant ? warehouse::PrivilegeChange::Kind::kGrant : warehouse::PrivilegeChange::Kind::kRevoke,
      .type = object.type};
  TUSK_ASSIGN(change.privileges, PrivilegesNamedIn(grant, object));
  for (const std::string& role : alter.roles.empty() ? std::vector<std::string>{"current_user"} : alter.roles) {
    TUSK_ASSIGN(change.defaults_of, RoleOfDefaults(work, role));
    for (const std::string& schema : alter.schemas.empty() ? std::vector<std::string>(1) : alter.schemas) {
      if (!schema.empty()) TUSK_TRY(CheckSchemaOfDefaults(work, schema, object.type));
      change.schema = schema;
      TUSK_TRY(ChangeDefaults(work, grant.users, change));
    }
  }
  return OkStatus();
}

}  // namespace tusk::sql::worker

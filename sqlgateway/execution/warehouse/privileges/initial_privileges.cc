#include "sqlgateway/execution/warehouse/privileges/initial_privileges.h"

#include <set>
#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"

namespace tusk::sql::warehouse {
namespace {

// Returns what the owner's defaults for all schemas and for this one give together.
Result<catalog::Grants> InitialGrants(Context& context, const NewRelation& relation) {
  catalog::Grants grants;
  for (const std::string& schema : {std::string(), relation.schema}) {
    TUSK_ASSIGN(catalog::DefaultPrivileges defaults,
                DefaultsOf(context.catalog.files(), context.catalog, context.transaction, schema, context.user));
    for (const auto& [grantee, privileges] : defaults.On(relation.type)) grants[grantee] |= privileges;
    if (!relation.is_of_column) continue;
    for (const auto& [grantee, privileges] : defaults.tables) {
      grants[grantee] |= privileges & catalog::privilege::kSelect;
      if ((privileges & catalog::privilege::kInsert) != 0) grants[grantee] |= catalog::privilege::kUsage;
    }
  }
  std::erase_if(grants, [&](const auto& grant) { return grant.second == 0 || grant.first == context.user; });
  return grants;
}

// Earlier releases stored the privileges of a schema as default entries of its ACL. The mode of a new file only masks them.
Result<bool> MayInheritEntries(Context& context, const std::string& schema) {
  const std::string parent =
      context.transaction.HasSchema(schema) ? context.catalog.warehouse() : context.catalog.FolderOf(schema);
  TUSK_ASSIGN(const dfs::FileStatus status, context.catalog.files().Stat(parent));
  return status.has_acl;
}

}  // namespace

Result<catalog::DefaultPrivileges> DefaultsOf(dfs::FileSystem& files, const catalog::Catalog& catalog,
                                              const Transaction& transaction, const std::string& schema,
                                              const std::string& role) {
  catalog::DefaultPrivileges defaults = catalog::BuiltInDefaults(!schema.empty());
  if (!transaction.HasSchema(schema).has_value()) {
    TUSK_ASSIGN(defaults, catalog::ReadDefaults(files, schema.empty() ? catalog.warehouse() : catalog.FolderOf(schema), role,
                                                !schema.empty()));
  }
  for (const PrivilegeChange& change : transaction.rights()) {
    if (change.defaults_of != role || change.schema != schema) continue;
    catalog::Grants& grants = defaults.On(change.type);
    grants[change.user] = GrantedAfter(change, change.user, grants[change.user]);
    if (grants[change.user] == 0) grants.erase(change.user);
  }
  return defaults;
}

Status SetInitialPrivileges(Context& context, const NewRelation& relation) {
  if (relation.schema == catalog::kTemporary && relation.folder.starts_with(context.catalog.FolderOf(relation.schema)))
    return OkStatus();
  dfs::FileSystem& files = context.catalog.files();
  const bool is_table = relation.type == catalog::ObjectType::kTable, is_in_schema = is_table && IsHiddenPath(relation.folder);
  const bool is_elsewhere = !relation.folder.empty() && !is_in_schema && relation.type != catalog::ObjectType::kSequence;
  if (is_elsewhere) TUSK_TRY(files.Mkdirs(std::string(dfs::PathParent(relation.folder))));
  if (!relation.folder.empty()) {
    const Status made = files.Mkdirs(relation.folder, false, kOwnersDirectory);
    if (made.code() != Code::kAlreadyExists) TUSK_TRY(made);
  }
  PrivilegeChange change{.kind = PrivilegeChange::Kind::kRestrict,
                         .schema = relation.schema,
                         .name = relation.name,
                         .folder = is_in_schema ? "" : relation.folder,
                         .user = catalog::kPublicGrantee,
                         .type = relation.type};
  TUSK_ASSIGN(const bool must_restrict, is_elsewhere ? Result<bool>(true) : MayInheritEntries(context, relation.schema));
  if (must_restrict && (is_table || is_elsewhere))
    TUSK_TRY(ApplyPrivilegeChange(files, relation.folder, {.kind = change.kind, .user = change.user}));
  if (must_restrict && !is_in_schema) context.transaction.Add(change);
  if (relation.schema == catalog::kTemporary) return OkStatus();
  TUSK_ASSIGN(const catalog::Grants grants, InitialGrants(context, relation));
  change.kind = PrivilegeChange::Kind::kGrant;
  for (const auto& [grantee, privileges] : grants) {
    change.user = grantee;
    change.privileges = privileges;
    context.transaction.Add(change);
  }
  return OkStatus();
}

Status SetInitialPrivilegesOfSchema(Context& context, const std::string& schema, const std::string& owner) {
  TUSK_ASSIGN(const catalog::DefaultPrivileges defaults,
              DefaultsOf(context.catalog.files(), context.catalog, context.transaction, "", owner));
  const catalog::Grants built_in = catalog::BuiltInDefaults(false).schemas;
  if (defaults.schemas == built_in) return OkStatus();
  const auto add = [&](PrivilegeChange::Kind kind, const catalog::Grants& grants) {
    for (const auto& [grantee, privileges] : grants)
      context.transaction.Add(PrivilegeChange{kind, schema, "", "", grantee, privileges, catalog::ObjectType::kSchema});
  };
  add(PrivilegeChange::Kind::kRevoke, built_in);
  add(PrivilegeChange::Kind::kGrant, defaults.schemas);
  return OkStatus();
}

std::string FolderOfNewDefinition(const Transaction& transaction, const std::string& schema, const std::string& name) {
  for (const PrivilegeChange& change : transaction.rights()) {
    if (change.kind == PrivilegeChange::Kind::kRestrict && change.type == catalog::ObjectType::kDefinition &&
        change.schema == schema && change.name == name && !change.folder.empty())
      return change.folder;
  }
  return {};
}

Status PlanDefaultPrivileges(Context& context, const std::function<std::string(const std::string& folder)>& stored_at,
                             catalog::PrivilegePlan* plan) {
  std::set<std::pair<std::string, std::string>> changed;
  for (const PrivilegeChange& change : context.transaction.rights()) {
    if (!change.defaults_of.empty()) changed.emplace(change.schema, change.defaults_of);
  }
  for (const auto& [schema, role] : changed) {
    const std::string folder = schema.empty() ? context.catalog.warehouse() : stored_at(context.catalog.FolderOf(schema));
    Status prepared = catalog::PrepareDefaults(plan->files(), folder, role);
    // The role need not have CREATE on the schema, and another user may have taken the name.
    if (prepared.code() == Code::kPermissionDenied) {
      TUSK_ASSIGN(const auto gateway, context.names.FilesOfGateway());
      prepared = catalog::PrepareDefaults(*gateway, folder, role);
    }
    TUSK_TRY(prepared);
    TUSK_ASSIGN(const catalog::DefaultPrivileges defaults,
                DefaultsOf(plan->files(), context.catalog, context.transaction, schema, role));
    plan->SetXattr(catalog::DefaultsPath(folder, role), catalog::DefaultsAttribute(defaults));
  }
  return OkStatus();
}

}  // namespace tusk::sql::warehouse

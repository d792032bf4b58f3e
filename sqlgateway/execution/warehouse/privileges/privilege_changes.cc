#include "sqlgateway/execution/warehouse/privileges/privilege_changes.h"

#include <algorithm>
#include <vector>

#include "common/base/try.h"
#include "dfs/protocol/directory_guard.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/storage/catalog/catalog.h"
#include "sqlgateway/storage/catalog/passwords.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::warehouse {
namespace {

using RightsKind = PrivilegeChange::Kind;

// A definition can name the passwords of another user, and those stay that user's.
Status GivePasswords(catalog::PrivilegePlan& plan, const std::string& path, const std::string& owner) {
  constexpr uint64_t kMaxBytes = 16 << 20;
  TUSK_ASSIGN(const std::string text, dfs::ReadWholeFile(plan.files(), path, kMaxBytes));
  TUSK_ASSIGN(const catalog::Definition definition, catalog::ParseDefinition(text));
  // The definitions of a schema that is not committed yet are staged in the warehouse itself.
  for (const std::string_view warehouse : {dfs::PathParent(dfs::PathParent(path)), dfs::PathParent(path)}) {
    const std::string folder = catalog::PasswordFolderOf(std::string(warehouse), definition);
    if (folder.empty()) break;
    TUSK_ASSIGN(const dfs::FileStatus file, plan.files().Stat(path));
    const Status are_its_own = catalog::WithPasswords(plan.files(), std::string(warehouse), file.owner, definition).status();
    if (are_its_own.ok()) return plan.ChangeOwner(folder, catalog::ObjectType::kTable, owner);
    if (are_its_own.code() != Code::kPermissionDenied) return are_its_own;
  }
  return OkStatus();
}

// A definition is read with its owner's rights only if it carries the owner's name as its author.
Status GiveDefinition(catalog::PrivilegePlan& plan, const std::string& path, const std::string& owner) {
  TUSK_TRY(GivePasswords(plan, path, owner));
  plan.SetXattr(path, {std::string(catalog::kAuthor), owner});
  return plan.ChangeOwner(path, catalog::ObjectType::kDefinition, owner);
}

// A managed Hive table's directory may have been replaced since the statement ran.
Status CheckStillOwnsDirectory(dfs::FileSystem& files, const std::string& path, const std::string& folder) {
  TUSK_ASSIGN(const dfs::FileStatus definition, files.Stat(path));
  TUSK_ASSIGN(const dfs::FileStatus directory, files.StatLink(folder));
  if (directory.is_directory && directory.owner == definition.owner) return OkStatus();
  return FailedPrecondition(folder + " is no longer a directory of " + definition.owner);
}

Status ChangeOwnerOf(catalog::PrivilegePlan& plan, const std::string& path, const PrivilegeChange& change) {
  const bool is_file = !change.folder.empty() || change.type == catalog::ObjectType::kDefinition;
  if (!is_file) return plan.ChangeOwner(path, change.type, change.user);
  TUSK_TRY(GiveDefinition(plan, path, change.user));
  const auto type = change.type == catalog::ObjectType::kDefinition ? catalog::ObjectType::kTable : change.type;
  return change.folder.empty() ? OkStatus() : plan.ChangeOwner(change.folder, type, change.user);
}

Status ChangeGrantee(catalog::PrivilegePlan& plan, const std::string& path, const PrivilegeChange& change,
                     const std::string& grantee) {
  const auto after = [&](catalog::Privileges before) { return GrantedAfter(change, grantee, before); };
  if (change.folder.empty()) return plan.ChangeGranted(path, change.type, grantee, after).status();
  if (change.type == catalog::ObjectType::kDefinition) {
    // The files of a managed Hive table get the same change as its definition.
    TUSK_ASSIGN(const bool governs, GovernsFiles(plan.files(), path));
    if (governs) TUSK_TRY(ReapplyPrivileges(plan.files(), path, change.folder));
    plan.SetXattr(path, {dfs::kGuardAttribute, "true"});
    TUSK_TRY(plan.ChangeGranted(path, change.type, grantee, after));
    return plan.ChangeGranted(change.folder, catalog::ObjectType::kTable, grantee, after).status();
  }
  TUSK_ASSIGN(const catalog::Privileges held, plan.ChangeGranted(change.folder, change.type, grantee, after));
  // Every privilege on a sequence, or on a table in another directory, needs its definition to be readable.
  const auto readable = [held](catalog::Privileges) { return held == 0 ? catalog::Privileges{0} : catalog::privilege::kSelect; };
  return plan.ChangeGranted(path, catalog::ObjectType::kDefinition, grantee, readable).status();
}

}  // namespace

catalog::Privileges GrantedAfter(const PrivilegeChange& change, const std::string& grantee, catalog::Privileges before) {
  if (change.kind == RightsKind::kRestrict)
    return grantee == catalog::kPublicGrantee ? static_cast<catalog::Privileges>(before & change.privileges) : 0;
  if (grantee != change.user) return before;
  return static_cast<catalog::Privileges>(change.kind == RightsKind::kGrant ? before | change.privileges
                                                                            : before & ~change.privileges);
}

Status PlanPrivilegeChange(catalog::PrivilegePlan& plan, const std::string& path, const PrivilegeChange& change) {
  if (change.type == catalog::ObjectType::kDefinition && !change.folder.empty())
    TUSK_TRY(CheckStillOwnsDirectory(plan.files(), path, change.folder));
  if (change.kind == RightsKind::kOwner) return ChangeOwnerOf(plan, path, change);
  if (change.kind != RightsKind::kRestrict) return ChangeGrantee(plan, path, change, change.user);
  // The path of a sequence is that of its definition.
  TUSK_ASSIGN(const catalog::AccessList inherited,
              plan.ListOf(path, change.folder.empty() ? change.type : catalog::ObjectType::kDefinition));
  for (const auto& [grantee, access] : inherited.access) TUSK_TRY(ChangeGrantee(plan, path, change, grantee));
  return OkStatus();
}

Status ApplyPrivilegeChange(dfs::FileSystem& files, const std::string& path, const PrivilegeChange& change) {
  catalog::PrivilegePlan plan(files);
  TUSK_TRY(PlanPrivilegeChange(plan, path, change));
  return plan.Apply();
}

Result<bool> GovernsFiles(dfs::FileSystem& files, const std::string& path) {
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(path, {}));
  return std::ranges::count(attributes, dfs::kGuardAttribute, &dfs::Xattr::name) > 0;
}

Status GuardDirectory(dfs::FileSystem& superuser, const std::string& path, const std::string& folder) {
  const std::string parent(dfs::PathParent(folder));
  const dfs::Xattr shared{dfs::kGuardsAttribute, std::string(dfs::PathParent(path))};
  const dfs::Xattr own{shared.name + "." + std::string(dfs::PathName(folder)), path};
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, superuser.GetXattrs(parent, {}));
  // A directory has room for few attributes, so tables share one unless they were renamed without their directories.
  bool can_share = dfs::PathName(path) == dfs::PathName(folder);
  for (const dfs::Xattr& attribute : attributes) {
    if (!attribute.name.starts_with(shared.name) || attribute.value == shared.value) continue;
    if (attribute.name == own.name && attribute.value == own.value) return OkStatus();
    TUSK_ASSIGN(const bool is_in_use, superuser.Exists(attribute.value));
    if (!is_in_use) TUSK_TRY(superuser.RemoveXattr(parent, attribute.name));
    if (is_in_use && (attribute.name == shared.name || attribute.name == own.name)) can_share = false;
  }
  if (can_share && std::ranges::count(attributes, shared.value, &dfs::Xattr::value) > 0) return OkStatus();
  return superuser.SetXattr(parent, can_share ? shared : own, dfs::XattrWrite::kAny)
      .WithContext("cannot keep " + folder + " closed");
}

Status ReapplyPrivileges(dfs::FileSystem& files, const std::string& path, const std::string& folder) {
  TUSK_ASSIGN(const catalog::AccessList found, catalog::ReadAccessList(files, folder, catalog::ObjectType::kTable));
  // Each change of privileges sets this, and a new directory lacks it.
  if (found.keeps_owner) return OkStatus();
  TUSK_TRY(CheckStillOwnsDirectory(files, path, folder));
  TUSK_ASSIGN(catalog::AccessList wanted, catalog::ReadAccessList(files, path, catalog::ObjectType::kDefinition));
  catalog::PrivilegePlan plan(files);
  wanted.granted.try_emplace(catalog::kPublicGrantee);
  for (const auto& [grantee, privileges] : wanted.granted)
    TUSK_TRY(plan.ChangeGranted(folder, found.type, grantee, [held = privileges](catalog::Privileges) { return held; }));
  return plan.Apply();
}

Status CopyPrivileges(dfs::FileSystem& files, const std::string& old_path, const std::string& new_path) {
  const auto acl = files.GetAcl(old_path);
  if (acl.status().code() == Code::kNotFound) return OkStatus();  // This transaction has created it.
  TUSK_TRY(acl.status());
  TUSK_TRY(files.ChangeAcl(new_path, dfs::AclChange::kReplace, dfs::WholeAcl(acl->mode, acl->entries)));
  TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(old_path, {}));
  for (const dfs::Xattr& attribute : attributes) TUSK_TRY(files.SetXattr(new_path, attribute, dfs::XattrWrite::kAny));
  TUSK_TRY(files.SetXattr(new_path, {std::string(catalog::kAuthor), acl->owner}, dfs::XattrWrite::kAny));
  return files.SetOwner(new_path, acl->owner, "");
}

}  // namespace tusk::sql::warehouse

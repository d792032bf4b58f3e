#include "sqlgateway/storage/catalog/stored_privileges.h"

#include <set>
#include <vector>

#include "common/base/try.h"
#include "dfs/protocol/directory_owner.h"
#include "sqlgateway/storage/catalog/user_objects.h"

namespace tusk::sql::catalog {
namespace {

using dfs::AclScope;
using dfs::AclType;

constexpr uint8_t kReadBit = 4, kReadAndWriteBits = 6;
constexpr uint16_t kSchemaStickyBit = 01000;

bool HasOwnFiles(ObjectType type) { return type == ObjectType::kTable || type == ObjectType::kSequence; }

// Visits a directory before it lists it, so that a file which is created meanwhile inherits the change or is visited.
// A file that refuses the change does not stop the others from getting it.
Status VisitTree(dfs::FileSystem& files, const dfs::FileStatus& top, const std::function<Status(const dfs::FileStatus&)>& visit) {
  Status refused = visit(top);
  if (refused.code() != Code::kPermissionDenied) TUSK_TRY(refused);
  if (!top.is_directory) return refused;
  TUSK_ASSIGN(const auto entries, files.List(top.path));
  for (const dfs::FileStatus& entry : entries) {
    if (!entry.symlink.empty()) continue;
    const Status visited = VisitTree(files, entry, visit);
    // The files of commits and row logs come and go.
    if (visited.code() == Code::kNotFound) continue;
    if (visited.code() != Code::kPermissionDenied) TUSK_TRY(visited);
    if (refused.ok()) refused = visited;
  }
  return refused;
}

// The access entries that are to be written and removed.
struct AclUpdate {
  dfs::AclEntries written, removed;
};

Status ApplyAclUpdate(dfs::FileSystem& files, const dfs::FileStatus& file, ObjectType type, AclUpdate update) {
  const auto add_defaults = [](dfs::AclEntries* entries) {
    for (dfs::AclEntry entry : dfs::AclEntries(*entries)) {
      entry.scope = AclScope::kDefault;
      entries->push_back(std::move(entry));
    }
  };
  if (!file.is_directory) {
    for (dfs::AclEntry& entry : update.written) entry.permission &= kReadAndWriteBits;
    // Only its owner may write a definition, whatever entries it has inherited for groups.
    if (type == ObjectType::kDefinition) update.written.push_back({AclScope::kAccess, AclType::kMask, "", kReadBit});
  } else {
    add_defaults(&update.removed);
    // The relations of a schema inherit nothing from it.
    if (HasOwnFiles(type)) {
      add_defaults(&update.written);
      update.written.push_back({AclScope::kDefault, AclType::kUser, std::string(dfs::kDirectoryOwnerName), 0});
    }
  }
  if (!update.removed.empty()) TUSK_TRY(files.ChangeAcl(file.path, dfs::AclChange::kRemoveEntries, update.removed));
  return update.written.empty() ? OkStatus() : files.ChangeAcl(file.path, dfs::AclChange::kModify, update.written);
}

Status UpdateAcls(dfs::FileSystem& files, const std::string& path, ObjectType type, const AclUpdate& update) {
  TUSK_ASSIGN(const dfs::FileStatus top, files.Stat(path));
  // The state of a continuous view holds rows of its inputs, which the view's readers need not be allowed to see.
  const std::string view_state = top.path + "/" + std::string(kViewStateDirectory) + "/";
  const auto apply = [&](const dfs::FileStatus& file) {
    return (file.path + "/").starts_with(view_state) ? OkStatus() : ApplyAclUpdate(files, file, type, update);
  };
  return HasOwnFiles(type) ? VisitTree(files, top, apply) : apply(top);
}

// Writes only the entries that change, so that concurrent changes for different grantees do not undo each other.
AclUpdate PlanAclUpdate(const dfs::AclStatus& acl, const AccessList& after, const std::string& grantee) {
  AclUpdate update;
  std::map<std::string, uint8_t> stored;
  auto of_group = static_cast<uint8_t>(acl.mode >> 3 & 7);
  for (const dfs::AclEntry& entry : acl.entries) {
    if (entry.scope != AclScope::kAccess) continue;
    if (entry.type == AclType::kUser && entry.name != dfs::kDirectoryOwnerName) stored[entry.name] = entry.permission;
    if (entry.type == AclType::kGroup && entry.name.empty()) of_group &= entry.permission;
  }
  std::set<std::string> users{grantee};
  for (const auto& [user, access] : stored) users.insert(user);
  for (const auto& [user, access] : after.access) users.insert(user);
  users.erase(kPublicGrantee);
  for (const std::string& user : users) {
    const auto found = after.access.find(user);
    const uint8_t access = found == after.access.end() ? uint8_t{0} : found->second;
    // This also keeps an entry that the mask has switched off from coming back with the next mask.
    if (user != grantee && access == stored[user]) continue;
    (access == 0 ? update.removed : update.written).push_back({AclScope::kAccess, AclType::kUser, user, access});
  }
  if (grantee == kPublicGrantee) {
    const uint8_t access = after.access.at(kPublicGrantee);
    update.written.push_back({AclScope::kAccess, AclType::kOther, "", access});
    // The members of the owning group belong to PUBLIC, unless somebody has given the group other rights.
    if (of_group == (acl.mode & 7)) update.written.push_back({AclScope::kAccess, AclType::kGroup, "", access});
  }
  return update;
}

Privileges GrantedIn(const AccessList& list, const std::string& grantee) {
  return list.granted.contains(grantee) ? list.granted.at(grantee) : Privileges{0};
}

}  // namespace

Result<AccessList> ReadAccessList(dfs::FileSystem& files, const std::string& path, ObjectType type) {
  TUSK_ASSIGN(const dfs::AclStatus acl, files.GetAcl(path));
  TUSK_ASSIGN(const auto attributes, files.GetXattrs(path, {}));
  return DecodeAccessList(type, acl, attributes);
}

Result<bool> IsSuperuser(dfs::FileSystem& files) {
  // Only a superuser may ask for an attribute of this namespace, and hears that there is none.
  const Status asked = files.GetXattrs("/", {"trusted.tusk.superuser"}).status();
  if (asked.ok() || asked.code() == Code::kFailedPrecondition) return true;
  if (asked.code() == Code::kPermissionDenied) return false;
  return asked;
}

Result<bool> HoldsAny(dfs::FileSystem& files, const std::string& path, const AccessList& list, const std::string& user,
                      Privileges wanted) {
  if ((PrivilegesOf(list, user) & wanted) != 0) return true;
  TUSK_ASSIGN(const bool superuser, IsSuperuser(files));
  if (superuser || list.access.contains(user)) return superuser;
  for (const uint8_t bit : {uint8_t{1}, uint8_t{2}, uint8_t{4}}) {
    if ((list.access.at(kPublicGrantee) & bit) != 0 || (ImpliedPrivileges(list.type, bit) & wanted) == 0) continue;
    const Status through_group = files.CheckAccess(path, bit);
    if (through_group.ok()) return true;
    if (through_group.code() != Code::kPermissionDenied && through_group.code() != Code::kNotFound) return through_group;
  }
  return false;
}

Result<Privileges> ChangeGranted(dfs::FileSystem& files, const std::string& path, ObjectType type, const std::string& grantee,
                                 const std::function<Privileges(Privileges)>& change) {
  TUSK_ASSIGN(const dfs::AclStatus acl, files.GetAcl(path));
  TUSK_ASSIGN(const auto attributes, files.GetXattrs(path, {}));
  AccessList list = DecodeAccessList(type, acl, attributes);
  const Privileges privileges = change(GrantedIn(list, grantee));
  SetGranted(grantee, privileges, &list);
  const AclUpdate update = PlanAclUpdate(acl, list, grantee);

  // The attributes come first, because an entry without one stands for all that its access allows.
  std::set<std::string> changed{grantee};
  for (const dfs::AclEntry& entry : update.written) {
    if (entry.type == AclType::kUser) changed.insert(entry.name);
  }
  for (const std::string& name : changed)
    TUSK_TRY(files.SetXattr(path, PrivilegeAttribute(name, GrantedIn(list, name)), dfs::XattrWrite::kAny));
  // In a sticky directory, a user with CREATE cannot remove or rename the relations of others.
  if (type == ObjectType::kSchema && (privileges & privilege::kCreate) != 0 && (acl.mode & kSchemaStickyBit) == 0)
    TUSK_TRY(files.SetPermission(path, acl.mode | kSchemaStickyBit));
  TUSK_TRY(UpdateAcls(files, path, type, update));
  for (const std::string& name : changed) {
    const uint8_t access = list.access.contains(name) ? list.access.at(name) : uint8_t{0};
    if (GrantedIn(list, name) != ImpliedPrivileges(type, access)) continue;
    const Status removed = files.RemoveXattr(path, PrivilegeAttribute(name, 0).name);
    if (removed.code() != Code::kFailedPrecondition) TUSK_TRY(removed);
  }
  return privileges;
}

Status KeepOwnerOfNewFiles(dfs::FileSystem& files, const std::string& table) {
  return UpdateAcls(files, table, ObjectType::kTable, {});
}

Status ChangeOwner(dfs::FileSystem& files, const std::string& path, ObjectType type, const std::string& owner) {
  TUSK_ASSIGN(const dfs::FileStatus top, files.Stat(path));
  const auto give = [&](const dfs::FileStatus& file) { return files.SetOwner(file.path, owner, ""); };
  TUSK_TRY(HasOwnFiles(type) ? VisitTree(files, top, give) : give(top));
  // As in PostgreSQL, what had been granted to the new owner does not outlast the ownership.
  return ChangeGranted(files, path, type, owner, [](Privileges) { return Privileges{0}; }).status();
}

}  // namespace tusk::sql::catalog

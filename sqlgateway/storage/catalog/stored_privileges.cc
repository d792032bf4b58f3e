#include "sqlgateway/storage/catalog/stored_privileges.h"

#include <algorithm>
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

using AttributeChanges = std::vector<dfs::AttributeChange>;
using ChangeKind = dfs::AttributeChange::Kind;
using ChangeScope = dfs::AttributeChange::Scope;

// The access entries that are to be written and removed.
struct AclUpdate {
  dfs::AclEntries written, removed;
};

AclUpdate UpdateOfFiles(ObjectType type, AclUpdate update) {
  for (dfs::AclEntry& entry : update.written) entry.permission &= kReadAndWriteBits;
  // Only its owner may write a definition, whatever entries it has inherited for groups.
  if (type == ObjectType::kDefinition) update.written.push_back({AclScope::kAccess, AclType::kMask, "", kReadBit});
  return update;
}

AclUpdate UpdateOfDirectories(ObjectType type, AclUpdate update) {
  const auto add_defaults = [](dfs::AclEntries* entries) {
    for (dfs::AclEntry entry : dfs::AclEntries(*entries)) {
      entry.scope = AclScope::kDefault;
      entries->push_back(std::move(entry));
    }
  };
  add_defaults(&update.removed);
  // The relations of a schema inherit nothing from it.
  if (!HasOwnFiles(type)) return update;
  add_defaults(&update.written);
  update.written.push_back({AclScope::kDefault, AclType::kUser, std::string(dfs::kDirectoryOwnerName), 0});
  return update;
}

void AddAclChanges(const std::string& path, ObjectType type, const AclUpdate& update, AttributeChanges* changes) {
  const auto add = [&](ChangeScope scope, const AclUpdate& part) {
    // The state of a continuous view holds rows of its inputs, which the view's readers need not be allowed to see.
    const std::string except(kViewStateDirectory);
    if (!part.removed.empty()) changes->push_back({ChangeKind::kRemoveAclEntries, scope, path, except, part.removed});
    if (!part.written.empty()) changes->push_back({ChangeKind::kModifyAcl, scope, path, except, part.written});
  };
  if (type == ObjectType::kDefinition) return add(ChangeScope::kItself, UpdateOfFiles(type, update));
  if (type == ObjectType::kSchema) return add(ChangeScope::kItself, UpdateOfDirectories(type, update));
  add(ChangeScope::kDirectories, UpdateOfDirectories(type, update));
  add(ChangeScope::kFiles, UpdateOfFiles(type, update));
}

// Writes only the entries that change, so that concurrent changes for different grantees do not undo each other.
AclUpdate PlanAclUpdate(const dfs::AclStatus& acl, const AccessList& after, const std::set<std::string>& grantees) {
  AclUpdate update;
  std::map<std::string, uint8_t> stored;
  auto of_group = static_cast<uint8_t>(acl.mode >> 3 & 7);
  for (const dfs::AclEntry& entry : acl.entries) {
    if (entry.scope != AclScope::kAccess) continue;
    if (entry.type == AclType::kUser && entry.name != dfs::kDirectoryOwnerName) stored[entry.name] = entry.permission;
    if (entry.type == AclType::kGroup && entry.name.empty()) of_group &= entry.permission;
  }
  std::set<std::string> users = grantees;
  for (const auto& [user, access] : stored) users.insert(user);
  for (const auto& [user, access] : after.access) users.insert(user);
  users.erase(kPublicGrantee);
  for (const std::string& user : users) {
    const auto found = after.access.find(user);
    const uint8_t access = found == after.access.end() ? uint8_t{0} : found->second;
    // This also keeps an entry that the mask has switched off from coming back with the next mask.
    if (!grantees.contains(user) && access == stored[user]) continue;
    (access == 0 ? update.removed : update.written).push_back({AclScope::kAccess, AclType::kUser, user, access});
  }
  if (grantees.contains(kPublicGrantee)) {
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

void AddChangesOfGrantees(const std::string& path, const dfs::AclStatus& acl, const AccessList& list,
                          const std::set<std::string>& grantees, AttributeChanges* changes) {
  const AclUpdate update = PlanAclUpdate(acl, list, grantees);
  // The attributes come first, because an entry without one stands for all that its access allows.
  std::set<std::string> changed = grantees;
  for (const dfs::AclEntry& entry : update.written) {
    if (entry.type == AclType::kUser) changed.insert(entry.name);
  }
  for (const std::string& name : changed)
    changes->push_back(
        {.kind = ChangeKind::kWriteXattr, .path = path, .xattr = PrivilegeAttribute(list.type, name, GrantedIn(list, name))});
  // In a sticky directory, a user with CREATE cannot remove or rename the relations of others.
  const auto may_create = [&list](const std::string& name) { return (GrantedIn(list, name) & privilege::kCreate) != 0; };
  if (list.type == ObjectType::kSchema && std::ranges::any_of(grantees, may_create) && (acl.mode & kSchemaStickyBit) == 0)
    changes->push_back(
        {.kind = ChangeKind::kChangeMode, .path = path, .mode = static_cast<uint16_t>(acl.mode | kSchemaStickyBit)});
  AddAclChanges(path, list.type, update, changes);
  for (const std::string& name : changed) {
    const uint8_t access = list.access.contains(name) ? list.access.at(name) : uint8_t{0};
    if (GrantedIn(list, name) == ImpliedPrivileges(list.type, access))
      changes->push_back(
          {.kind = ChangeKind::kRemoveXattr, .path = path, .xattr = {PrivilegeAttribute(list.type, name, 0).name, ""}});
  }
}

Status ApplyAttributeChanges(dfs::FileSystem& files, AttributeChanges changes) {
  TUSK_ASSIGN(const dfs::ChangeOutcome outcome, dfs::ChangeAtomically(files, {.attributes = std::move(changes)}));
  return outcome.unfinished;
}

}  // namespace

Result<AccessList> ReadAccessList(dfs::FileSystem& files, const std::string& path, ObjectType type) {
  TUSK_ASSIGN(const dfs::AclStatus acl, files.GetAcl(path));
  TUSK_ASSIGN(const auto attributes, files.GetXattrs(path, {}));
  return DecodeAccessList(type, acl, attributes);
}

bool MayHaveWideAccess(const AccessList& list) {
  return !list.wide.empty() || (list.keeps_owner && !list.is_narrow && HasWriters(list));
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

Result<PrivilegePlan::Object*> PrivilegePlan::Find(const std::string& path, ObjectType type) {
  if (const auto known = objects_.find(path); known != objects_.end()) return &known->second;
  TUSK_ASSIGN(const dfs::AclStatus acl, files_.GetAcl(path));
  TUSK_ASSIGN(const auto attributes, files_.GetXattrs(path, {}));
  Object object{acl, DecodeAccessList(type, acl, attributes)};
  object.becomes_narrow = HasOwnFiles(type) && !object.list.is_narrow && !MayHaveWideAccess(object.list);
  return &objects_.emplace(path, std::move(object)).first->second;
}

Result<AccessList> PrivilegePlan::ListOf(const std::string& path, ObjectType type) {
  TUSK_ASSIGN(const Object* const object, Find(path, type));
  return object->list;
}

Result<Privileges> PrivilegePlan::ChangeGranted(const std::string& path, ObjectType type, const std::string& grantee,
                                                const std::function<Privileges(Privileges)>& change) {
  TUSK_ASSIGN(Object* const object, Find(path, type));
  const Privileges privileges = change(GrantedIn(object->list, grantee));
  SetGranted(grantee, privileges, &object->list);
  object->grantees.insert(grantee);
  return privileges;
}

Status PrivilegePlan::ChangeOwner(const std::string& path, ObjectType type, const std::string& owner) {
  TUSK_ASSIGN(Object* const object, Find(path, type));
  object->list.owner = owner;
  for (const ChangeScope scope :
       HasOwnFiles(type) ? std::vector{ChangeScope::kDirectories, ChangeScope::kFiles} : std::vector{ChangeScope::kItself})
    first_changes_.push_back({.kind = ChangeKind::kChangeOwner, .scope = scope, .path = path, .owner = owner});
  // As in PostgreSQL, what had been granted to the new owner does not outlast the ownership.
  return ChangeGranted(path, type, owner, [](Privileges) { return Privileges{0}; }).status();
}

void PrivilegePlan::SetXattr(const std::string& path, dfs::Xattr xattr) {
  first_changes_.push_back({.kind = ChangeKind::kWriteXattr, .path = path, .xattr = std::move(xattr)});
}

AttributeChanges PrivilegePlan::Changes() const {
  AttributeChanges changes = first_changes_;
  for (const auto& [path, object] : objects_) {
    if (object.grantees.empty()) continue;
    AddChangesOfGrantees(path, object.stored, object.list, object.grantees, &changes);
    if (object.becomes_narrow)
      changes.push_back({.kind = ChangeKind::kWriteXattr, .path = path, .xattr = {kNarrowAccessAttribute, "true"}});
  }
  return changes;
}

Status PrivilegePlan::Apply() const { return ApplyAttributeChanges(files_, Changes()); }

Status KeepOwnerOfNewFiles(dfs::FileSystem& files, const std::string& table) {
  AttributeChanges changes;
  AddAclChanges(table, ObjectType::kTable, {}, &changes);
  return ApplyAttributeChanges(files, std::move(changes));
}

}  // namespace tusk::sql::catalog

#include "sqlgateway/storage/catalog/privileges.h"

#include <algorithm>
#include <utility>

#include "dfs/protocol/directory_owner.h"

namespace tusk::sql::catalog {
namespace {

constexpr std::string_view kPrivilegeAttributePrefix = "user.tusk.privileges.";
constexpr uint8_t kAccessRead = 4, kAccessWrite = 2, kAccessEnter = 1, kAccessAll = 7;
constexpr char kNeedsNoWriteAccess = '!';

struct PrivilegeSpelling {
  Privileges bit;
  char letter;
  std::string_view lower, upper;
};
constexpr PrivilegeSpelling kPrivilegeSpellings[] = {
    {privilege::kInsert, 'a', "insert", "INSERT"},       {privilege::kSelect, 'r', "select", "SELECT"},
    {privilege::kUpdate, 'w', "update", "UPDATE"},       {privilege::kDelete, 'd', "delete", "DELETE"},
    {privilege::kTruncate, 'D', "truncate", "TRUNCATE"}, {privilege::kReferences, 'x', "references", "REFERENCES"},
    {privilege::kTrigger, 't', "trigger", "TRIGGER"},    {privilege::kUsage, 'U', "usage", "USAGE"},
    {privilege::kCreate, 'C', "create", "CREATE"}};

Privileges PrivilegesInLetters(std::string_view letters) {
  Privileges privileges = 0;
  for (const PrivilegeSpelling& spelling : kPrivilegeSpellings) {
    if (letters.find(spelling.letter) != letters.npos) privileges |= spelling.bit;
  }
  return privileges;
}

// Privileges that have never needed file access, such as TRIGGER, are always within the bound.
Privileges PrivilegeBound(ObjectType type, uint8_t access) {
  Privileges bound = ImpliedPrivileges(type, access);
  for (const PrivilegeSpelling& spelling : kPrivilegeSpellings) {
    if (AccessFor(type, spelling.bit) == 0 && (spelling.bit & WritingPrivileges(type)) == 0) bound |= spelling.bit;
  }
  return bound & AllPrivileges(type);
}

Privileges GrantedTo(const AccessList& list, const std::string& grantee) {
  const auto found = list.granted.find(grantee);
  return found == list.granted.end() ? Privileges{0} : found->second;
}

bool HasWriteAccess(const AccessList& list, const std::string& grantee) {
  const auto found = list.access.find(grantee);
  return found != list.access.end() && (found->second & kAccessWrite) != 0;
}

// `attributes` has the values by grantee.
std::set<std::string> WideGrantees(const AccessList& list, const std::map<std::string, std::string>& attributes) {
  const auto is_from_old_grant = [&](const std::string& grantee) {
    const auto attribute = attributes.find(grantee);
    const bool has_old_attribute = attribute != attributes.end() && !attribute->second.ends_with(kNeedsNoWriteAccess) &&
                                   (PrivilegesInLetters(attribute->second) & WritingPrivileges(list.type)) != 0;
    return HasWriteAccess(list, grantee) && (has_old_attribute || !list.is_narrow);
  };
  std::set<std::string> wide;
  if (!list.keeps_owner || WritingPrivileges(list.type) == 0) return wide;
  for (const auto& [grantee, access] : list.access) {
    // The entry of each user had the access of PUBLIC, too.
    if (is_from_old_grant(grantee) || (HasWriteAccess(list, grantee) && is_from_old_grant(kPublicGrantee))) wide.insert(grantee);
  }
  return wide;
}

}  // namespace

Privileges WritingPrivileges(ObjectType type) {
  if (type == ObjectType::kSequence) return privilege::kUsage | privilege::kUpdate;
  return type == ObjectType::kTable ? privilege::kChangeRows : Privileges{0};
}

bool HasWriters(const AccessList& list) {
  return std::ranges::any_of(list.granted, [&](const auto& grant) { return (grant.second & WritingPrivileges(list.type)) != 0; });
}

Privileges AllPrivileges(ObjectType type) {
  if (type == ObjectType::kSchema) return privilege::kUsage | privilege::kCreate;
  if (type == ObjectType::kSequence) return privilege::kSelect | privilege::kUpdate | privilege::kUsage;
  return privilege::kSelect | privilege::kChangeRows | privilege::kReferences | privilege::kTrigger;
}

std::optional<Privileges> ParsePrivilege(std::string_view name) {
  for (const PrivilegeSpelling& spelling : kPrivilegeSpellings) {
    if (spelling.lower == name) return spelling.bit;
  }
  return std::nullopt;
}

std::vector<std::string_view> PrivilegeNames(Privileges privileges) {
  std::vector<std::string_view> names;
  for (const PrivilegeSpelling& spelling : kPrivilegeSpellings) {
    if ((privileges & spelling.bit) != 0) names.push_back(spelling.upper);
  }
  return names;
}

std::string PrivilegeLetters(Privileges privileges) {
  std::string letters;
  for (const PrivilegeSpelling& spelling : kPrivilegeSpellings) {
    if ((privileges & spelling.bit) != 0) letters += spelling.letter;
  }
  return letters;
}

uint8_t AccessFor(ObjectType type, Privileges privileges) {
  const auto has = [privileges](Privileges any) { return (privileges & any) != 0; };
  constexpr uint8_t kList = kAccessRead | kAccessEnter, kNone = 0;
  switch (type) {
    case ObjectType::kTable: return has(privilege::kSelect) ? kList : kNone;
    case ObjectType::kDefinition: return has(privilege::kSelect) ? kAccessRead : kNone;
    // The directory shows only the position, which nextval() tells too.
    case ObjectType::kSequence: return has(AllPrivileges(type)) ? kList : kNone;
    case ObjectType::kSchema:
      return static_cast<uint8_t>((has(privilege::kUsage) ? kList : kNone) | (has(privilege::kCreate) ? kAccessWrite : kNone));
  }
  return kNone;
}

Privileges ImpliedPrivileges(ObjectType type, uint8_t access) {
  Privileges privileges = 0;
  const bool writes = (access & kAccessWrite) != 0;
  if (type == ObjectType::kSchema) {
    if ((access & kAccessEnter) != 0) privileges |= privilege::kUsage;
    if (writes) privileges |= privilege::kCreate;
    return privileges;
  }
  if ((access & kAccessRead) != 0) privileges |= privilege::kSelect;
  if (writes && type == ObjectType::kTable) privileges |= privilege::kChangeRows;
  if (writes && type == ObjectType::kSequence) privileges |= privilege::kUsage | privilege::kUpdate;
  return privileges;
}

dfs::Xattr PrivilegeAttribute(ObjectType type, const std::string& grantee, Privileges privileges) {
  std::string value = privileges == 0 ? "-" : PrivilegeLetters(privileges);
  if ((privileges & WritingPrivileges(type)) != 0) value += kNeedsNoWriteAccess;
  return {std::string(kPrivilegeAttributePrefix) + grantee, std::move(value)};
}

AccessList DecodeAccessList(ObjectType type, const dfs::AclStatus& acl, const std::vector<dfs::Xattr>& attributes) {
  AccessList list{.type = type, .owner = acl.owner};
  list.access[kPublicGrantee] = static_cast<uint8_t>(acl.mode & kAccessAll);
  const auto mask = static_cast<uint8_t>(acl.mode >> 3 & kAccessAll);
  for (const dfs::AclEntry& entry : acl.entries) {
    if (entry.type != dfs::AclType::kUser || entry.name.empty() || entry.name == kPublicGrantee) continue;
    if (entry.name == dfs::kDirectoryOwnerName) {
      list.keeps_owner |= entry.scope == dfs::AclScope::kDefault;
    } else if (entry.scope == dfs::AclScope::kAccess) {
      list.access[entry.name] = entry.permission & mask;
    }
  }
  for (const auto& [grantee, access] : list.access) list.granted[grantee] = ImpliedPrivileges(type, access);
  std::map<std::string, std::string> values;
  for (const dfs::Xattr& attribute : attributes) {
    list.is_narrow |= attribute.name == kNarrowAccessAttribute;
    if (!attribute.name.starts_with(kPrivilegeAttributePrefix)) continue;
    const std::string grantee = attribute.name.substr(kPrivilegeAttributePrefix.size());
    const auto access = list.access.find(grantee);
    Privileges bound = PrivilegeBound(type, access == list.access.end() ? uint8_t{0} : access->second);
    // Only the owner can add the entry that keeps the owner, and every GRANT does.
    if (list.keeps_owner && attribute.value.ends_with(kNeedsNoWriteAccess)) bound |= WritingPrivileges(type);
    list.granted[grantee] = PrivilegesInLetters(attribute.value) & bound;
    values[grantee] = attribute.value;
  }
  list.wide = WideGrantees(list, values);
  std::erase_if(list.granted, [&](const auto& grant) { return grant.second == 0 || grant.first == list.owner; });
  return list;
}

Privileges PrivilegesOf(const AccessList& list, const std::string& user) {
  if (user == list.owner) return AllPrivileges(list.type);
  const Privileges own = GrantedTo(list, user), of_public = GrantedTo(list, kPublicGrantee);
  // In an ACL, a user's own entry replaces that of everybody else.
  const auto access = list.access.find(user);
  if (access == list.access.end()) return own | of_public;
  Privileges bound = PrivilegeBound(list.type, access->second);
  if (!HasWriteAccess(list, kPublicGrantee)) bound |= WritingPrivileges(list.type);
  return own | (of_public & bound);
}

void SetGranted(const std::string& grantee, Privileges privileges, AccessList* list) {
  if (privileges == 0) {
    list->granted.erase(grantee);
    list->access.erase(grantee);
  } else {
    list->granted[grantee] = privileges;
  }
  const Privileges of_public = GrantedTo(*list, kPublicGrantee);
  if (grantee == kPublicGrantee) list->access[grantee] = AccessFor(list->type, of_public);
  for (const auto& [user, own] : list->granted) {
    const bool is_from_setfacl = WritingPrivileges(list->type) != 0 && HasWriteAccess(*list, user) && !list->wide.contains(user);
    if (user == grantee || (grantee == kPublicGrantee && !is_from_setfacl))
      list->access[user] = AccessFor(list->type, own | of_public);
  }
}

}  // namespace tusk::sql::catalog

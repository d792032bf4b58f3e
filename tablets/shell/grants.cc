#include "tablets/shell/grants.h"

#include <algorithm>

#include "common/base/try.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets {
namespace {

constexpr char kOwnerWord[] = "owner", kAllUsersWord[] = "*";

// Other sets of HBase's letters have no equivalent, because here each permission includes those before it.
constexpr std::pair<std::string_view, std::string_view> kHBaseLetters[] = {{"R", "read"}, {"RW", "write"}, {"RWXCA", "admin"}};

Result<std::string> RoleOfWord(std::string_view word) {
  if (word == kOwnerWord) return std::string(kOwnerRole);
  for (const auto& [letters, meaning] : kHBaseLetters) {
    if (word == letters) word = meaning;
  }
  for (const Role& role : kRoles) {
    if (word == role.word) return std::string(role.name);
  }
  return InvalidArgument(QuoteKey(word) + " is no permission; use read (R), write (RW), admin (RWXCA) or owner");
}

std::string WordOfRole(const std::string& name) {
  for (const Role& role : kRoles) {
    if (name == role.name) return role.word;
  }
  return name == kOwnerRole ? kOwnerWord : name;
}

std::string MemberOfUser(const std::string& user) { return user == kAllUsersWord ? kAllUsersMember : kUserMemberPrefix + user; }

bool IsOwner(const std::string& member, const iam::Policy& policy) {
  return std::ranges::any_of(policy.bindings(), [&](const iam::Binding& binding) {
    return binding.role() == kOwnerRole && std::count(binding.members().begin(), binding.members().end(), member) > 0;
  });
}

Status OwnerKeepsAll(const std::string& user) {
  return FailedPrecondition(user + " owns the table, and so has all permissions; first grant `owner` to another user");
}

// Returns whether the member had a role.
bool RemoveMember(const std::string& member, iam::Policy* policy) {
  bool had_role = false;
  for (iam::Binding& binding : *policy->mutable_bindings()) {
    const auto found = std::find(binding.members().begin(), binding.members().end(), member);
    if (found == binding.members().end()) continue;
    binding.mutable_members()->erase(found);
    had_role = true;
  }
  return had_role;
}

}  // namespace

Status Grant(const std::string& user, const std::string& permission, iam::Policy* policy) {
  if (user.starts_with('@')) return Status(Code::kUnimplemented, "groups such as " + user + " are not supported; name each user");
  TUSK_ASSIGN(const std::string role, RoleOfWord(permission));
  const std::string member = MemberOfUser(user);
  if (role != kOwnerRole && IsOwner(member, *policy)) return OwnerKeepsAll(user);
  RemoveMember(member, policy);
  for (iam::Binding& binding : *policy->mutable_bindings()) {
    if (role == kOwnerRole && binding.role() == kOwnerRole) binding.clear_members();
  }
  iam::Binding& added = *policy->add_bindings();
  added.set_role(role);
  added.add_members(member);
  return OkStatus();
}

Status Revoke(const std::string& user, iam::Policy* policy) {
  const std::string member = MemberOfUser(user);
  if (IsOwner(member, *policy)) return OwnerKeepsAll(user);
  if (RemoveMember(member, policy)) return OkStatus();
  return NotFound("nothing is granted to " + user + " on this table; `tusk tablets user_permission` lists what is");
}

std::vector<UserPermission> ListPermissions(const iam::Policy& policy) {
  std::vector<UserPermission> permissions;
  for (const iam::Binding& binding : policy.bindings()) {
    for (const std::string& member : binding.members()) {
      permissions.push_back(
          {member == kAllUsersMember ? kAllUsersWord : member.substr(member.find(':') + 1), WordOfRole(binding.role())});
    }
  }
  return permissions;
}

}  // namespace tusk::tablets

// PostgreSQL's privileges, and how they are stored in the DFS.
//
// The ACL of an object's directory gives each user the file access that their own privileges and those of PUBLIC need together.
// File access is coarser than privileges, so an extended attribute holds a grantee's exact privileges where the ACL alone does
// not say them. An attribute never gives more than the ACL allows. An entry without an attribute, as earlier releases and
// `setfacl` write it, stands for every privilege that its access allows.
//
// Source: PostgreSQL 15 manual, section 5.7, for the privileges and their letters.
// Thread: pure functions and values.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "dfs/protocol/acl.h"
#include "dfs/protocol/xattr.h"

namespace tusk::sql::catalog {

// A set of the bits below.
using Privileges = uint16_t;
namespace privilege {
inline constexpr Privileges kInsert = 1, kSelect = 2, kUpdate = 4, kDelete = 8, kTruncate = 16, kReferences = 32, kTrigger = 64,
                            kUsage = 128, kCreate = 256;
inline constexpr Privileges kChangeRows = kInsert | kUpdate | kDelete | kTruncate;
}  // namespace privilege

// kDefinition is a view or a table over existing files: one small file that only its owner may write.
enum class ObjectType : uint8_t { kTable, kDefinition, kSequence, kSchema };

inline constexpr const char* kPublicGrantee = "public";

Privileges AllPrivileges(ObjectType type);
// Takes a name in lower case, such as "select".
std::optional<Privileges> ParsePrivilege(std::string_view name);
// Returns names in upper case, in the order of the letters.
std::vector<std::string_view> PrivilegeNames(Privileges privileges);
// Returns the letters of an aclitem, such as "arw".
std::string PrivilegeLetters(Privileges privileges);

struct AccessList {
  ObjectType type = ObjectType::kTable;
  std::string owner{};
  // What has been granted, by user or kPublicGrantee. The owner holds every privilege without being listed.
  std::map<std::string, Privileges> granted{};
  // The file access of PUBLIC and of the users whom the ACL names.
  std::map<std::string, uint8_t> access{};
  // Whether files that are created in the directory belong to its owner.
  bool keeps_owner = false;
};

AccessList DecodeAccessList(ObjectType type, const dfs::AclStatus& acl, const std::vector<dfs::Xattr>& attributes);
// Returns what the user holds as the owner, as a grantee and as a member of PUBLIC.
Privileges PrivilegesOf(const AccessList& list, const std::string& user);
// Replaces what has been granted to one grantee, and updates the file access that follows from it.
void SetGranted(const std::string& grantee, Privileges privileges, AccessList* list);

// Returns the read (4), write (2) and execute (1) bits that the privileges need.
uint8_t AccessFor(ObjectType type, Privileges privileges);
// Returns the privileges that an ACL entry without an attribute stands for.
Privileges ImpliedPrivileges(ObjectType type, uint8_t access);
// The attribute that holds the exact privileges of a grantee.
dfs::Xattr PrivilegeAttribute(const std::string& grantee, Privileges privileges);

}  // namespace tusk::sql::catalog

// PostgreSQL's privileges, and how they are stored in the DFS.
//
// The ACL of an object's directory gives each user the file access that their own privileges and those of PUBLIC need together.
// That is never write access to a table or sequence, because whoever can write its files can do everything to it. A server makes
// a grantee's changes with the owner's rights instead (warehouse/privileges/borrowed_tables.h).
//
// An extended attribute holds a grantee's exact privileges where the ACL alone does not say them. It gives no more than the ACL
// allows, except that one which ends with "!" gives its writing privileges without any access. An entry without an attribute, as
// `setfacl` writes it, stands for every privilege that its access allows.
//
// Source: PostgreSQL 15 manual, section 5.7, for the privileges and their letters.
// Thread: pure functions and values.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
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
  // Whether it has kNarrowAccessAttribute.
  bool is_narrow = false;
  // The grantees to whom a GRANT of release 0.3.0 or earlier has given write access.
  std::set<std::string> wide{};
};

// A table or sequence has this attribute if its write access comes from `setfacl`, and not from a GRANT of an earlier release.
inline constexpr const char* kNarrowAccessAttribute = "user.tusk.narrow_access";

// Returns the privileges that change the files of such an object.
Privileges WritingPrivileges(ObjectType type);
// Whether anybody but the owner holds one of them.
bool HasWriters(const AccessList& list);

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
dfs::Xattr PrivilegeAttribute(ObjectType type, const std::string& grantee, Privileges privileges);

}  // namespace tusk::sql::catalog

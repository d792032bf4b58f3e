// Reads and writes the privileges of an object in the DFS. privileges.h describes how they are stored.
//
// Errors: those of the file system.
// Thread: one for each call.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/atomic_change.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/catalog/privileges.h"

namespace tusk::sql::catalog {

// The file system's user must be allowed to read `path`.
Result<AccessList> ReadAccessList(dfs::FileSystem& files, const std::string& path, ObjectType type);

// Whether some file of the table or sequence may still have write access from a GRANT of an earlier release. See wide_access.h.
bool MayHaveWideAccess(const AccessList& list);

// Whether the NameNode lets the file system's user do everything.
Result<bool> IsSuperuser(dfs::FileSystem& files);

// Whether `user`, who is the file system's user, holds at least one of the wanted privileges. Besides the list, this counts
// being a superuser and the access that the user has through a group.
Result<bool> HoldsAny(dfs::FileSystem& files, const std::string& path, const AccessList& list, const std::string& user,
                      Privileges wanted);

// Collects changes of privileges and owners, so that they can be part of a commit. Each sees the result of the earlier ones.
class PrivilegePlan {
 public:
  explicit PrivilegePlan(dfs::FileSystem& files) : files_(files) {}
  dfs::FileSystem& files() const { return files_; }

  Result<AccessList> ListOf(const std::string& path, ObjectType type);
  // Replaces what has been granted to `grantee` by `change` of it, and returns the result. The ACLs of all files of a table or
  // sequence follow, and from then on new files belong to its owner, whoever creates them.
  Result<Privileges> ChangeGranted(const std::string& path, ObjectType type, const std::string& grantee,
                                   const std::function<Privileges(Privileges)>& change);
  // Gives an object, with all files of a table or sequence, to another user. Only a superuser may.
  Status ChangeOwner(const std::string& path, ObjectType type, const std::string& owner);
  void SetXattr(const std::string& path, dfs::Xattr xattr);

  // If these are made one after the other, nobody holds more in between than before or after them.
  std::vector<dfs::AttributeChange> Changes() const;
  // Makes the changes at once. kPermissionDenied may name a file of another user, and all other files have been changed then.
  Status Apply() const;

 private:
  struct Object {
    dfs::AclStatus stored;
    AccessList list;
    std::set<std::string> grantees{};
    bool becomes_narrow = false;
  };
  Result<Object*> Find(const std::string& path, ObjectType type);

  dfs::FileSystem& files_;
  std::map<std::string, Object> objects_;
  // Those of owners and of other attributes.
  std::vector<dfs::AttributeChange> first_changes_;
};

// Makes the files that others create in a table belong to its owner, and changes no privilege.
Status KeepOwnerOfNewFiles(dfs::FileSystem& files, const std::string& table);

}  // namespace tusk::sql::catalog

// Reads and writes the privileges of an object in the DFS. privileges.h describes how they are stored.
//
// Errors: those of the file system.
// Recovery: a change takes several requests. If it is interrupted, nobody holds more than before or after it, and repeating it
//           completes it.
// Thread: one for each call.
#pragma once

#include <functional>
#include <string>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/catalog/privileges.h"

namespace tusk::sql::catalog {

// The file system's user must be allowed to read `path`.
Result<AccessList> ReadAccessList(dfs::FileSystem& files, const std::string& path, ObjectType type);

// Whether the NameNode lets the file system's user do everything.
Result<bool> IsSuperuser(dfs::FileSystem& files);

// Whether `user`, who is the file system's user, holds at least one of the wanted privileges. Besides the list, this counts
// being a superuser and the access that the user has through a group.
Result<bool> HoldsAny(dfs::FileSystem& files, const std::string& path, const AccessList& list, const std::string& user,
                      Privileges wanted);

// Replaces what has been granted to `grantee` by `change` of it, and returns the result. The ACLs of all files of a table or
// sequence follow, and from then on new files belong to its owner, whoever creates them. kPermissionDenied names a file of
// another user whose ACL could not be changed; all other files have been changed.
Result<Privileges> ChangeGranted(dfs::FileSystem& files, const std::string& path, ObjectType type, const std::string& grantee,
                                 const std::function<Privileges(Privileges)>& change);

// Makes the files that others create in a table belong to its owner, and changes no privilege.
Status KeepOwnerOfNewFiles(dfs::FileSystem& files, const std::string& table);

// Gives an object, with all files of a table or sequence, to another user. Only a superuser may.
Status ChangeOwner(dfs::FileSystem& files, const std::string& path, ObjectType type, const std::string& owner);

}  // namespace tusk::sql::catalog

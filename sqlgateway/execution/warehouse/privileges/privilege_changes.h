// Carries out GRANT, REVOKE and OWNER TO when their transaction commits.
//
// Errors: those of the file system. Thread: one.
#pragma once

#include <string>

#include "dfs/client/file_system.h"
#include "sqlgateway/execution/warehouse/transactions/transaction.h"
#include "sqlgateway/storage/catalog/stored_privileges.h"

namespace tusk::sql::warehouse {

// Returns what a grantee holds after a change that is no change of the owner.
catalog::Privileges GrantedAfter(const PrivilegeChange& change, const std::string& grantee, catalog::Privileges before);

// `path` is the directory of a schema or table, or the file of a definition.
Status PlanPrivilegeChange(catalog::PrivilegePlan& plan, const std::string& path, const PrivilegeChange& change);
// Makes the change at once, for an object that nobody else sees yet.
Status ApplyPrivilegeChange(dfs::FileSystem& files, const std::string& path, const PrivilegeChange& change);

// Whether the definition at `path` is that of a managed Hive table whose privileges have been applied to its directory.
Result<bool> GovernsFiles(dfs::FileSystem& files, const std::string& path);
// Makes such a definition the guard of the directory (dfs/protocol/directory_guard.h).
Status GuardDirectory(dfs::FileSystem& superuser, const std::string& path, const std::string& folder);
// If the directory has been replaced since a GRANT or REVOKE, it and its files get all privileges of such a definition.
Status ReapplyPrivileges(dfs::FileSystem& files, const std::string& path, const std::string& folder);

// Gives a definition the owner and the privileges of the one that it replaces, if there is one.
Status CopyPrivileges(dfs::FileSystem& files, const std::string& old_path, const std::string& new_path);

}  // namespace tusk::sql::warehouse

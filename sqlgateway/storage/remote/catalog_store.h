// Keeps the RemoteCatalog in the directory WAREHOUSE/.databases, which only the gateway's user can enter. `files` acts as that
// user, so callers decide what a SQL user may see and change.
//
// Durability: a change is on disk when StoreRemoteCatalog has succeeded. Readers see all of it or nothing.
// Errors: those of the file system. kPermissionDenied: others could have written the directory. Thread: any.
#pragma once

#include <string>

#include "dfs/client/file_system.h"
#include "sqlgateway/storage/remote/remote_catalog.h"

namespace tusk::sql::remote {

std::string RemoteCatalogFolder(const std::string& warehouse);

// The catalog is empty if none has been stored.
Result<RemoteCatalog> LoadRemoteCatalog(dfs::FileSystem& files, const std::string& warehouse);

// `catalog` has the version that was loaded. Errors: kAborted if another change has been stored since.
Status StoreRemoteCatalog(dfs::FileSystem& files, const std::string& warehouse, RemoteCatalog catalog);

}  // namespace tusk::sql::remote

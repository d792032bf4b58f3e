// Takes away the write access to files that a GRANT of release 0.3.0 or earlier gave with a writing privilege. The privileges stay.
//
// Recovery: the exact privileges are stored before any ACL changes, and an object gets kNarrowAccessAttribute only after all of its
// files have changed. So nobody holds more or less after a crash, and the next run finishes the object.
// Errors: those of the file system.
// Thread: one for each call. Several gateways may run it at once, and beside GRANT and REVOKE.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/storage/catalog/privileges.h"

namespace tusk::sql::catalog {

// `files` are those of the owner of the table or sequence in `folder`. Returns whether there was anything to do.
Result<bool> NarrowAccess(dfs::FileSystem& files, const std::string& warehouse, const std::string& folder, ObjectType type);

struct Narrowed {
  std::vector<std::string> folders{};
  // What another run would not change either, such as a table with a file of another user.
  std::vector<Status> refusals{};
};
// Does so for all relations. `files_of` returns the files of a user, or for an empty name those of the gateway's own.
Result<Narrowed> NarrowWarehouse(const std::function<Result<std::shared_ptr<dfs::FileSystem>>(const std::string& user)>& files_of,
                                 const std::string& warehouse);

}  // namespace tusk::sql::catalog

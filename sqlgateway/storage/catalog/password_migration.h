// Moves the passwords that 0.3.0 has stored in definitions to where passwords.h keeps them. A gateway does so whenever it starts.
//
// Recovery: a definition is replaced in one step, and only if nobody has changed it or any privilege meanwhile. A crash before
// that step leaves private files that nothing names, which VACUUM removes. Several processes may run this at once.
// Errors: those of the file system, and kAborted after a concurrent change. Run it again then. Thread: one.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.h"
#include "dfs/client/file_system.h"

namespace tusk::sql::catalog {

struct PasswordMigration {
  // The paths of the definitions that have been replaced.
  std::vector<std::string> moved{};
  // The errors for what the user may not read or replace, and for damaged files. Another run would not change them.
  std::vector<Status> skipped{};
};

Status MoveStoredPasswords(dfs::FileSystem& superuser, const std::string& warehouse, PasswordMigration* outcome);

}  // namespace tusk::sql::catalog

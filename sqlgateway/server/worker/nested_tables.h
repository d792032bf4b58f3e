// Keeps DROP and RENAME from deleting or moving the files of another table whose location is in the same directory.
//
// Thread: the session's.
#pragma once

#include <vector>

#include "sqlgateway/execution/warehouse/transactions/transaction.h"
#include "sqlgateway/server/worker/work.h"

namespace tusk::sql::worker {

// Returns the path without symlinks and doubled slashes. Components that are missing or forbidden stay as they are.
// A failed read fails the statement, through NameResolver::NoteIfReadFailure.
std::string ResolveSymlinks(Work& work, const std::string& spelled);

// Fails with 2BP01 if a table that the transaction keeps is stored in a table or schema that `changes` drop or rename.
Status CheckNoTableIsStoredIn(Work& work, const std::vector<warehouse::NameChange>& changes);

}  // namespace tusk::sql::worker

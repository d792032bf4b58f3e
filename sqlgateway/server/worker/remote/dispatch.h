// Passes the statements about other databases to their operations. Errors, thread: as in work.h.
#pragma once

#include <memory>

#include "sqlgateway/server/worker/control.h"
#include "sqlgateway/server/worker/remote_databases.h"

namespace tusk::sql::worker {

// Also lets `names` resolve foreign tables. `files_of` keeps its connections to the DFS, and `connect` does not.
std::unique_ptr<RemoteDatabases> MakeRemoteDatabases(catalog::Catalog& catalog, warehouse::NameResolver& names,
                                                     warehouse::Transaction& transaction, Control& control,
                                                     warehouse::FilesOfUser files_of, warehouse::FilesOfUser connect);

}  // namespace tusk::sql::worker

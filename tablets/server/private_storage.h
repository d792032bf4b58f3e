// Keeps other users away from what tablet servers store: their directory in the DFS, and on a secured cluster their catalog.
//
// Recovery: the catalog's password follows from the cluster's secret. The last one is kept in the DFS, so that servers can still
//           open the catalog after the secret was replaced or removed.
// Thread:   any.
#pragma once

#include <memory>
#include <string>

#include "coordination/client/native_client.h"
#include "dfs/client/file_system.h"

namespace tusk::tablets {

// Creates `directory` if it is missing, and returns the client for the catalog.
Result<std::unique_ptr<coordination::NativeClient>> OpenPrivateStorage(dfs::FileSystem& dfs, const std::string& directory,
                                                                       const coordination::NativeClient::Options& options,
                                                                       const std::string& hbase_znode);

}  // namespace tusk::tablets

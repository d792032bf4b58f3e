// /api/stream-lineage: the streams that a user may see, also those that have stopped, with what they read and write.
//
// Thread: before the server's Start.
#pragma once

#include "cluster/console/daemons/directory.h"
#include "cluster/console/web/routes.h"
#include "dfs/client/file_system.h"

namespace tusk::console {

void AddStreamLineageRoute(Routes& routes, DaemonDirectory& directory, dfs::ClientOptions options);

}  // namespace tusk::console

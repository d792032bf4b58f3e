// The routes of docs/console/operations.md. Each request connects anew, so that no connection ever serves two users.
//
// Thread: these are called before the server starts.
// Owner:  the arguments outlive the server.
#pragma once

#include "cluster/console/daemons/directory.h"
#include "cluster/console/web/routes.h"
#include "common/config/config.h"

namespace tusk::console {

// Adds the changes of flows and jobs.
void AddActionRoutes(Routes& routes, const config::Config& config, DaemonDirectory& directory);
void AddRowRoutes(Routes& routes, const config::Config& config, DaemonDirectory& directory);
void AddZnodeRoutes(Routes& routes, const config::Config& config, DaemonDirectory& directory);

}  // namespace tusk::console

// The daemons' own pages inside the console.
//
// | Path                              | Comes from                                             |
// | /explorer, /webhdfs/v1            | the active NameNode                                    |
// | /jobs                             | the active JobTracker                                  |
// | /flows                            | the active scheduler                                   |
// | /daemons/ROLE/, /daemons/ADDRESS/ | that daemon: its page, status, metrics and tasks' logs |
// | /assets                           | the daemon whose page needs the file                   |
//
// Thread: before the server's Start.
#pragma once

#include "cluster/console/daemons/directory.h"
#include "cluster/console/web/routes.h"

namespace tusk::console {

void AddDaemonRoutes(Routes& routes, DaemonDirectory& directory);

}  // namespace tusk::console

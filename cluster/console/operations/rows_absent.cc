// The route to the rows of sorted tables in a build without them.
#include "cluster/console/operations/json_route.h"
#include "cluster/console/operations/operation_routes.h"

namespace tusk::console {

void AddRowRoutes(Routes& routes, const config::Config&, DaemonDirectory&) {
  AddJsonRoute(routes, "GET", "/api/sorted-tables/rows", [](const http::Request&, const Caller&) -> Result<std::string> {
    return Status(Code::kUnimplemented, "this console was built without sorted tables, which need gRPC and RocksDB");
  });
}

}  // namespace tusk::console

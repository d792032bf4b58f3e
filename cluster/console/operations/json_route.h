// Routes that take their arguments from the query, wait for a service, and return JSON or a sentence about the failure.
//
// Thread: handlers run on the server's stream threads, and may block.
#pragma once

#include <functional>
#include <string>

#include "cluster/console/daemons/directory.h"
#include "cluster/console/web/routes.h"

namespace tusk::console {

using JsonHandler = std::function<Result<std::string>(const http::Request&, const Caller&)>;
void AddJsonRoute(Routes& routes, const std::string& method, const std::string& path, JsonHandler handler);

// Returns kNotFound if the cluster lacks the service, whose default address may then be that of another cluster.
Status RequireService(DaemonDirectory& directory, std::string_view role);

}  // namespace tusk::console

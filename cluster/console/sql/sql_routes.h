// The routes under /api/sql, which docs/console/api.md describes.
//
// Thread: the routes are added before the server starts.
#pragma once

#include <functional>

#include "cluster/console/web/routes.h"
#include "common/base/result.h"
#include "common/config/config.h"

namespace tusk::console {

// Returns the function that ends all sessions and uploads. Call it before the server stops.
Result<std::function<void()>> AddSqlRoutes(Routes& routes, const config::Config& config);

}  // namespace tusk::console

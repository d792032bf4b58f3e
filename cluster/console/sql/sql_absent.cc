// The routes under /api/sql in a build without libpq.
#include "cluster/console/sql/sql_routes.h"

namespace tusk::console {

Result<std::function<void()>> AddSqlRoutes(Routes& routes, const config::Config&) {
  for (const char* const method : {"GET", "POST"}) {
    routes.Route(method, "/api/sql/", [](const http::Request&, const Caller&) {
      return http::Response::Json(
          R"({"error": {"message": "this console was built without SQL, which needs libpq-dev and libedit-dev"}})", 501);
    });
  }
  return std::function<void()>([] {});
}

}  // namespace tusk::console

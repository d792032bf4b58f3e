#include "cluster/console/operations/json_route.h"

#include <utility>

namespace tusk::console {
namespace {

int HttpStatusOfFailure(Code code) {
  switch (code) {
    case Code::kInvalidArgument: return 400;
    case Code::kPermissionDenied: return 403;
    case Code::kNotFound: return 404;
    case Code::kAlreadyExists:
    case Code::kFailedPrecondition: return 409;
    case Code::kUnimplemented: return 501;
    default: return 503;
  }
}

}  // namespace

void AddJsonRoute(Routes& routes, const std::string& method, const std::string& path, JsonHandler handler) {
  routes.Stream(method, path, [path, handler = std::move(handler)](http::Exchange& exchange, const Caller& caller) {
    Result<std::string> json = exchange.request().path == path
                                   ? handler(exchange.request(), caller)
                                   : NotFound("there is no such route; docs/console/operations.md lists them");
    http::Response response = json.ok()
                                  ? http::Response::Json(*std::move(json))
                                  : http::Response::Error(HttpStatusOfFailure(json.status().code()), json.status().message());
    response.headers["Cache-Control"] = "no-store";
    static_cast<void>(exchange.Answer(std::move(response)));
  });
}

Status RequireService(DaemonDirectory& directory, std::string_view role) {
  return directory.Find(role).empty() ? NotFound(DescribeMissingService(role, directory.is_local())) : OkStatus();
}

}  // namespace tusk::console

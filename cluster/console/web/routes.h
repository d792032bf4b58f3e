// The console's routes. A handler runs only for a request that has passed the checks of origin.h, and gets its user.
//
// A request that a page of another site has caused is refused with 403, except for a GET of a route that was added as a page:
// links from elsewhere must work, so a page changes nothing and runs no statement when it is opened.
// Thread: routes are added before the server starts. Handlers run on its threads, several at once.
#pragma once

#include <functional>
#include <string>

#include "cluster/console/web/caller.h"
#include "common/http/http_server.h"

namespace tusk::console {

class Routes {
 public:
  using Handler = std::function<http::Response(const http::Request&, const Caller&)>;
  using StreamHandler = std::function<void(http::Exchange&, const Caller&)>;

  Routes(http::HttpServer& server, LoginRules rules, const std::string& host_names) : server_(server), rules_(std::move(rules)) {
    server.AddHostNames(host_names, "console.host_names");
    ShareAmongUsers();
  }

  // These are as in HttpServer. A Route has a body of at most 4 MiB and one of 16 threads, so it must not wait for long. A Stream
  // has one of 64 threads. The responses of a Route are not cached unless they say so.
  void Route(std::string method, std::string path_prefix, Handler handler);
  void Stream(std::string method, std::string path_prefix, StreamHandler handler);
  void Page(std::string path_prefix, StreamHandler handler);

 private:
  void ShareAmongUsers();
  void AddStream(std::string method, std::string path_prefix, bool is_page, StreamHandler handler);
  Result<Caller> Admit(const http::Request& request, bool is_page);

  http::HttpServer& server_;
  const LoginRules rules_;
};

}  // namespace tusk::console

#include "cluster/console/daemons/daemon_routes.h"

#include <algorithm>

#include "cluster/console/daemons/forward.h"
#include "cluster/console/web/frame.h"
#include "common/http/page_files.h"

namespace tusk::console {
namespace {

constexpr std::string_view kDaemonsPath = "/daemons/", kAssetsPath = "/assets/";

struct Destination {
  // A role or an address, as DaemonDirectory::Find takes it.
  std::string key;
  std::string path;
  // The entry of the navigation, and the heading of a message. They are empty for data that is not a page.
  std::string_view section = {}, title = {};
};

Result<http::ClientResponse> GetFromService(DaemonDirectory& directory, const std::string& key, const std::string& target,
                                            const Caller& caller) {
  const std::vector<Daemon> daemons = directory.Find(key);
  if (daemons.empty()) return NotFound(DescribeMissingService(key, directory.is_local()));
  return GetAsUser(daemons, target, caller);
}

// The console decides the type of a response itself, so that a task's log can never become a page.
http::Response Forward(DaemonDirectory& directory, const Destination& to, const http::Request& request, const Caller& caller) {
  auto answer = GetFromService(directory, to.key, EncodeTarget(to.path, request.query), caller);
  const int status = answer.ok() ? answer->status : answer.status().code() == Code::kNotFound ? 404 : 503;
  std::string body = answer.ok() ? answer->body : answer.status().message();
  const bool is_json = status == 200 && !to.path.starts_with("/logs/") && (body.starts_with('{') || body.starts_with('['));
  if (to.section.empty() || is_json)
    return {status, is_json ? "application/json" : "text/plain; charset=utf-8", {{"Cache-Control", "no-store"}}, std::move(body)};
  std::string page = AdoptPage(body, std::string(kDaemonsPath) + to.key, to.section, caller);
  return HtmlResponse(page.empty() ? MessagePage(to.title, to.section, body, caller) : std::move(page), status);
}

http::Response ServeDaemonPath(DaemonDirectory& directory, const http::Request& request, const Caller& caller) {
  const size_t slash = request.path.find('/', kDaemonsPath.size());
  if (slash != std::string::npos) {
    Destination to{request.path.substr(kDaemonsPath.size(), slash - kDaemonsPath.size()), request.path.substr(slash)};
    if (to.path == "/") return Forward(directory, {to.key, to.path, "/nodes", "Daemon"}, request, caller);
    if (to.path == "/status.json" || to.path == "/streams.json" || to.path == "/lineage.json" || to.path == "/metrics" ||
        to.path.starts_with("/logs/"))
      return Forward(directory, to, request, caller);
  }
  return HtmlResponse(MessagePage("Not found", "/nodes", "There is no such page. The page Nodes lists the daemons.", caller),
                      404);
}

http::Response ServeDaemonAsset(DaemonDirectory& directory, const http::Request& request, const Caller& caller) {
  const std::string name = request.path.substr(std::min(request.path.size(), kAssetsPath.size()));
  const char* const role = name == "jobs.css" ? "jobtracker" : name == "flows.css" ? "scheduler" : "namenode";
  const auto file = GetFromService(directory, role, EncodeTarget(request.path, {}), caller);
  if (!file.ok()) return http::Response::Error(503, file.status().message());
  if (file->status != 200) return http::Response::Error(404, "there is no file " + request.path);
  return http::ServePageFile(request, {name, file->body});
}

}  // namespace

void AddDaemonRoutes(Routes& routes, DaemonDirectory& directory) {
  const auto add_page = [&](const char* path, auto serve) {
    routes.Page(path, [&directory, serve](http::Exchange& exchange, const Caller& caller) {
      static_cast<void>(exchange.Answer(serve(directory, exchange.request(), caller)));
    });
  };
  add_page("/explorer", [](DaemonDirectory& daemons, const http::Request& request, const Caller& caller) {
    return Forward(daemons, {"namenode", "/explorer", "/explorer", "Files"}, request, caller);
  });
  add_page("/jobs", [](DaemonDirectory& daemons, const http::Request& request, const Caller& caller) {
    const bool is_list = request.path == "/jobs" || request.path == "/jobs/";
    return Forward(daemons, {"jobtracker", is_list ? "/" : request.path, "/jobs", "Jobs"}, request, caller);
  });
  add_page("/flows", [](DaemonDirectory& daemons, const http::Request& request, const Caller& caller) {
    http::Request in_utc = request;
    in_utc.query.emplace("utc", "");
    return Forward(daemons, {"scheduler", request.path, "/flows", "Workflows"}, in_utc, caller);
  });
  add_page("/daemons", ServeDaemonPath);
  routes.Stream("GET", "/assets", [&directory](http::Exchange& exchange, const Caller& caller) {
    static_cast<void>(exchange.Answer(ServeDaemonAsset(directory, exchange.request(), caller)));
  });
  for (const char* method : {"GET", "PUT", "POST", "DELETE"}) {
    routes.Stream(method, "/webhdfs/v1", [&directory](http::Exchange& exchange, const Caller& caller) {
      ForwardWebHdfs(exchange, directory.Find("namenode"), caller);
    });
  }
}

}  // namespace tusk::console

#include "workflow/daemon/pages.h"

#include <algorithm>
#include <cctype>

#include "common/base/try.h"
#include "common/net/wire_security.h"
#include "workflow/page/lineage_json.h"
#include "workflow/page/pages.h"

namespace tusk::flow {
namespace {

http::Response RedirectTo(const std::string& location) {
  http::Response response = http::Response::Error(307, "the page is at " + location);
  response.headers["Location"] = location;
  return response;
}

http::Response RedirectToLeader(const coordination::MasterStatus& status, const http::Request& request) {
  const auto leader =
      std::ranges::find_if(status.members, [&](const auto& member) { return member.leads && member.id != status.id; });
  if (leader == status.members.end() || leader->http_address.empty())
    return http::Response::Error(503, "this scheduler does not lead, and knows no leader; see /status.json");
  // The path was decoded, so it is passed on only if it needs no encoding.
  const bool is_plain = std::ranges::all_of(request.path, [](unsigned char c) {
    return std::isalnum(c) != 0 || std::string_view("/._-:+").find(static_cast<char>(c)) != std::string_view::npos;
  });
  const auto format = request.query.find("format");
  const bool wants_json = format != request.query.end() && format->second == "json";
  return RedirectTo((net::WireSecurity::InUse() != nullptr ? "https://" : "http://") + leader->http_address +
                    (is_plain ? request.path : "/flows") + (wants_json ? "?format=json" : ""));
}

}  // namespace

void AddSchedulerPages(http::HttpServer& server, observe::Metrics& metrics, FlowMaster& master, mr::JobAccess& access,
                       const metadata::SpaceWatch& space) {
  const MasterParts& parts = master.parts();
  const auto ready = [&parts, &space]() -> Status {
    TUSK_TRY(space.CheckRoom());
    return parts.loop.CallBlocking([&] { return parts.group.CheckReady(); });
  };
  const auto status = [&parts, &master, &space] {
    return space.AddToStatus(parts.loop.CallBlocking([&] {
      return "{\"flows\":" + std::to_string(master.committed().flows.size()) + ",\"group\":" + ToJson(parts.group.status()) + "}";
    }));
  };
  http::AddDaemonPages(server, {.title = "Scheduler", .metrics = &metrics, .ready = ready, .status_json = status});
  http::AddPageFiles(server, FlowPageFiles());
  const auto lineage = std::make_shared<LineageWriter>();
  server.Route("GET", "/lineage.json", [&parts, &master, &access, lineage](const http::Request& request) {
    const std::string viewer = access.ViewerOf(request.user).is_administrator ? "" : request.user;
    const int64_t now_ms = Clock::System().WallMillis();
    const auto conditions = parts.loop.CallBlocking([&] {
      const auto leadership = master.leadership();
      return leadership ? std::optional(ConditionsOfFlows(leadership->scheduler(), viewer, now_ms)) : std::nullopt;
    });
    if (conditions) return http::Response::Json(lineage->ToJson(*conditions, now_ms));
    return parts.loop.CallBlocking([&] { return RedirectToLeader(parts.group.status(), request); });
  });
  server.Route("GET", "/", [](const http::Request& request) {
    return request.path == "/" ? RedirectTo("/flows")
                               : http::Response::Error(404, "there is no page " + request.path + "; see /flows");
  });
  server.Route("GET", "/flows", [&parts, &master, &access](const http::Request& request) {
    const std::string viewer = access.ViewerOf(request.user).is_administrator ? "" : request.user;
    return parts.loop.CallBlocking([&] {
      const auto leadership = master.leadership();
      if (leadership == nullptr) return RedirectToLeader(parts.group.status(), request);
      return ServeFlows(leadership->scheduler(), request, viewer, Clock::System().WallMillis());
    });
  });
}

}  // namespace tusk::flow

#include "cluster/console/command/commands.h"

#include <glog/logging.h>

#include "cluster/console/daemons/daemon_routes.h"
#include "cluster/console/daemons/health.h"
#include "cluster/console/operations/json_route.h"
#include "cluster/console/operations/operation_routes.h"
#include "cluster/console/operations/stream_lineage.h"
#include "cluster/console/pages/files.h"
#include "cluster/console/protocol/settings.h"
#include "cluster/console/rates/sampler.h"
#include "cluster/console/sql/sql_routes.h"
#include "cluster/console/web/frame.h"
#include "cluster/console/web/routes.h"
#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/cli/daemon.h"
#include "common/net/wire_security.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"

namespace tusk::console {
namespace {

void AddScriptViews(Routes& routes) {
  for (const ScriptView& view : ScriptViews()) {
    routes.Page(std::string(view.path), [&view](http::Exchange& exchange, const Caller& caller) {
      const bool is_missing = view.path == "/" && exchange.request().path != "/";
      static_cast<void>(exchange.Answer(is_missing
                                            ? HtmlResponse(MessagePage("Not found", "", "There is no such page.", caller), 404)
                                            : HtmlResponse(ScriptPage(view, caller))));
    });
  }
}

class ConsoleDaemon {
 public:
  ConsoleDaemon(const config::Config& config, const ClusterProbes& probes, LoginRules rules)
      : config_(config),
        probes_(probes),
        access_(config),
        directory_(probes, Clock::System()),
        checkups_(probes, Clock::System()),
        server_({.name = "console", .threads = 16, .stream_threads = 64, .max_body_bytes = 4 << 20, .max_connections = 512}),
        routes_(server_, std::move(rules), config.Get(kConsoleHostNames)) {}
  ConsoleDaemon(const ConsoleDaemon&) = delete;
  ~ConsoleDaemon() { Stop(); }

  Status Start() {
    const std::string address = config_.Get(kConsoleAddress);
    TUSK_ASSIGN(const net::Endpoint local, net::ParseEndpoint(address.empty() ? "127.0.0.1" : address, kConsolePort));
    http::AddDaemonPages(server_, {.title = "Console"});
    AddConsoleFiles(server_);
    AddScriptViews(routes_);
    AddDaemonRoutes(routes_, directory_);
    AddActionRoutes(routes_, config_, directory_);
    AddRowRoutes(routes_, config_, directory_);
    AddZnodeRoutes(routes_, config_, directory_);
    AddApiRoutes();
    TUSK_ASSIGN(stop_sql_, AddSqlRoutes(routes_, config_));
    TUSK_ASSIGN(dfs::ClientOptions files, dfs::ClientOptions::FromConfig(config_));
    AddStreamLineageRoute(routes_, directory_, std::move(files));
    TUSK_TRY(server_.Start(local).WithContext(kConsoleAddress.name));
    sampler_.emplace(config_, probes_, directory_, history_);
    LOG(INFO) << "the console is at " << local.host << ":" << server_.port();
    return OkStatus();
  }

  void Stop() {
    if (stop_sql_) std::exchange(stop_sql_, nullptr)();
    server_.Stop();
    sampler_.reset();
  }

 private:
  // As on the daemons' own pages, everybody sees everything in a cluster that is not secured.
  mr::Viewer ViewerOf(const Caller& caller) {
    return access_.ViewerOf(caller.token.empty() || caller.is_daemon ? "" : caller.user);
  }

  void AddApiRoutes() {
    AddJsonRoute(routes_, "GET", "/api/health", [this](const http::Request&, const Caller& caller) {
      return CheckupJson(checkups_.Latest(), ViewerOf(caller).is_administrator);
    });
    AddJsonRoute(routes_, "GET", "/api/backups", [this](const http::Request&, const Caller& caller) -> Result<std::string> {
      if (!ViewerOf(caller).is_administrator) return Status(Code::kPermissionDenied, "Only administrators may see the backups.");
      return probes_.list_backups();
    });
    routes_.Route("GET", "/api/rates", [this](const http::Request& request, const Caller& caller) {
      std::vector<std::string> charts;
      for (const auto& [name, value] : request.query) {
        if (name == "chart") charts.push_back(value);
      }
      return http::Response::Json(history_.ToJson(charts, ViewerOf(caller)));
    });
  }

  const config::Config& config_;
  const ClusterProbes& probes_;
  mr::JobAccess access_;
  DaemonDirectory directory_;
  CheckupCache checkups_;
  RateHistory history_;
  std::optional<Sampler> sampler_;
  http::HttpServer server_;
  Routes routes_;
  std::function<void()> stop_sql_;
};

Result<std::function<void()>> StartConsole(const config::Config& config, const ClusterProbes& probes) {
  LoginRules rules{.secret = {}, .default_user = config.Get(kConsoleDefaultUser), .own_user = LoginName()};
  TUSK_TRY(net::CheckUserName(rules.default_user).WithContext(kConsoleDefaultUser.name));
  if (const auto* const security = net::WireSecurity::InUse()) {
    if (!security->secret())
      return FailedPrecondition(
          "the console acts with its users' tokens, which need the cluster's secret; set security.secret_file");
    rules.secret = security->secret();
  }
  const auto daemon = std::make_shared<ConsoleDaemon>(config, probes, std::move(rules));
  TUSK_TRY(daemon->Start());
  return std::function<void()>([daemon] { daemon->Stop(); });
}

}  // namespace

int RunConsole(const config::Config& config, const ClusterProbes& probes) {
  observe::InitLogging({.component = "console",
                        .node = "console",
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  return cli::RunDaemon("tusk console", [&] { return StartConsole(config, probes); });
}

}  // namespace tusk::console

#include "tablets/command/tablet_daemon.h"

#include <absl/synchronization/mutex.h>
#include <glog/logging.h>
#include <malloc.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/cli/daemon.h"
#include "common/cli/exit_code.h"
#include "common/grpc/refusal.h"
#include "common/grpc/session.h"
#include "common/http/http_server.h"
#include "common/http/user_status.h"
#include "common/net/socket_address.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "common/process/spawn.h"
#include "common/serve/protocol_server.h"
#include "tablets/bigtable/admin_service.h"
#include "tablets/bigtable/call_gate.h"
#include "tablets/bigtable/data_service.h"
#include "tablets/bigtable/peer_service.h"
#include "tablets/bigtable/snapshot_service.h"
#include "tablets/bigtable/table_streams_service.h"
#include "tablets/hbase/rpc/port.h"
#include "tablets/hbase/thrift_server.h"
#include "tablets/load/load_service.h"
#include "tablets/model/limits.h"
#include "tablets/protocol/settings.h"
#include "tablets/server/call_metrics.h"
#include "tablets/server/tablet_server.h"

namespace tusk::tablets {
namespace {

// A call has a thread while it waits for a table file, the catalog or another server.
constexpr size_t kMaxCallThreads = 2000;
// The memory for requests that are being handled, and for replies that are not yet sent.
// A connection's share holds a request of a quarter of it.
constexpr size_t kMaxCallBytes = 4 * kMaxRequestBytes;

// No thread can be created while another one runs exec, so calls would fail with RESOURCE_EXHAUSTED meanwhile. Clients retry a
// broken connection instead.
void BreakConnections() {
  std::error_code unknown;
  for (const auto& descriptor : std::filesystem::directory_iterator("/proc/self/fd", unknown)) {
    if (const int fd = std::stoi(descriptor.path().filename()); fd > STDERR_FILENO) ::shutdown(fd, SHUT_RDWR);
  }
}

// The new process image has a new id, no tablets and no threads, and a supervisor sees no exit.
[[noreturn]] void RestartProcess(const Status& reason, int parent_death_signal) {
  static std::mutex first_only;
  first_only.lock();
  LOG(ERROR) << "the tablet server starts again: " << reason;
  google::FlushLogFiles(google::GLOG_INFO);
  std::vector<std::string> arguments;
  std::ifstream command_line("/proc/self/cmdline");
  for (std::string word; std::getline(command_line, word, '\0');) arguments.push_back(word);
  if (!arguments.empty() && !cli::IsAskedToStop()) {
    std::error_code unknown;
    if (const auto program = std::filesystem::read_symlink("/proc/self/exe", unknown);
        std::filesystem::exists(program, unknown)) {
      arguments[0] = program;
    }
    BreakConnections();
    // Only the main thread has this setting, and the calling thread is about to take its place.
    ::prctl(PR_SET_PDEATHSIG, parent_death_signal);
    LOG(ERROR) << process::ReplaceProcess(arguments, process::Lookup::kExactPath, arguments[0]);
  }
  ::_exit(cli::kExitFailed);
}

Status CheckAddress(const std::string& address) {
  TUSK_ASSIGN(const net::Endpoint endpoint, net::ParseEndpoint(address));
  if (endpoint.host == "0.0.0.0" || endpoint.port == 0) {
    return InvalidArgument("other servers connect to " + address + ", so it must name this machine and a port");
  }
  // A port that is in use is reported without waiting for the other services.
  TUSK_ASSIGN(const net::ListeningSocket tried, net::OpenListeningSocket(endpoint, 1));
  ::close(tried.fd);
  return OkStatus();
}

class TabletDaemon {
 public:
  explicit TabletDaemon(std::unique_ptr<TabletServer> server)
      : server_(std::move(server)),
        admin_(server_->router(), server_->admin()),
        snapshots_(server_->router(), server_->snapshots()) {}

  ~TabletDaemon() {
    constexpr std::chrono::seconds kCallPatience{2};
    if (has_started_) server_->ReleaseTablets();
    http_.Stop();
    server_->Stop();
    thrift_.Stop();
    ports_.Stop(kCallPatience);
  }

  Status Start(const config::Config& config, const std::shared_ptr<const net::TlsContext>& tls) {
    TUSK_TRY(ServeGrpc(config, tls));
    TUSK_ASSIGN(const net::Endpoint pages, net::ParseEndpoint(config.Get(kTabletHttpAddress)));
    http::AddDaemonPagesForUsers(
        http_, {.title = "Tablet server", .metrics = &server_->metrics(), .ready = [this] { return server_->Ready(); }},
        [this, own_user = LoginName()](const std::string& user) {
          return server_->StatusJson({.user = user, .is_administrator = user.empty() || user == own_user});
        });
    TUSK_TRY(http_.Start(pages).WithContext("tablets.http_address"));
    TUSK_TRY(thrift_.Start(config));
    TUSK_TRY(hbase_.Start(config, ports_));
    TUSK_TRY(server_->Start());
    has_started_ = true;
    return OkStatus();
  }

 private:
  Status ServeGrpc(const config::Config& config, const std::shared_ptr<const net::TlsContext>& tls) {
    data_.AddTo(methods_);
    admin_.AddTo(methods_);
    peers_.AddTo(methods_);
    snapshots_.AddTo(methods_);
    load_.AddTo(methods_);
    streams_.AddTo(methods_);
    grpc_.handler = [this](serve::GrpcCall* call) { return Answer(call); };
    // A forwarded request is slightly larger than the client's.
    grpc_.max_request_bytes = kMaxRequestBytes + (4 << 20);
    grpc_.stall_timeout = config.Get(kTabletSendTimeout);
    grpc_.on_stall = [this, timeout = config.Get(kTabletSendTimeout)] {
      const std::string reason = "the client has not read its reply for " + std::to_string(timeout.count()) +
                                 " ms (tablets.send_timeout); go on after the last row that arrived";
      LOG_EVERY_N(WARNING, 100) << "ends a call, because " << reason;
      calls_.CountStalled();
      // Google's clients resume a scan after this code.
      return grpc::Status(grpc::ABORTED, reason);
    };
    TUSK_ASSIGN(const net::Endpoint endpoint, net::ParseEndpoint(config.Get(kTabletAddress)));
    const auto open = [this](serve::Link link) { return std::make_shared<serve::GrpcSession>(std::move(link), grpc_); };
    return ports_.Listen({endpoint, open, net::OwnProtocolRules(serve::RefuseGrpcCalls), tls}).WithContext("tablets.address");
  }

  Task<grpc::Status> Answer(serve::GrpcCall* call) {
    grpc::Status status = PassGate(*call);
    if (!status.ok()) co_return status;
    const TimePoint began = calls_.Begin();
    status = co_await methods_.Run(call);
    const std::string_view path = call->method();
    calls_.End(status.error_code() != grpc::UNIMPLEMENTED || methods_.Has(path) ? path.substr(path.rfind('/') + 1) : "unknown",
               began, status.error_code());
    co_return status;
  }

  // The committers post to its loops, so it must outlive them.
  serve::ProtocolServer ports_{kMaxCallBytes, kMaxCallThreads};
  const std::unique_ptr<TabletServer> server_;
  LoopRouter router_{server_->context(), server_->open_tablets(), server_->router(), ports_.resources()};
  DataService data_{router_};
  PeerService peers_{*server_, router_};
  AdminService admin_;
  SnapshotService snapshots_;
  LoadService load_{server_->router(), server_->admin()};
  TableStreamsService streams_{server_->router()};
  CallMetrics calls_{server_->metrics()};
  serve::GrpcMethods methods_;
  serve::GrpcOptions grpc_;
  hbase::RpcPort hbase_{*server_, router_, calls_};
  hbase::ThriftServer thrift_{server_->router(), server_->admin(), ports_.resources().memory()};
  http::HttpServer http_{{.name = "tablets"}};
  bool has_started_ = false;
};

Result<std::unique_ptr<TabletDaemon>> StartTabletDaemon(const config::Config& config) {
  TUSK_ASSIGN(const auto tls, ServerTlsOf(config));
  TUSK_TRY(CheckAddress(config.Get(kTabletAddress)).WithContext("tablets.address"));
  int parent_death_signal = 0;
  ::prctl(PR_GET_PDEATHSIG, &parent_death_signal);
  const auto restart = [parent_death_signal](const Status& reason) { RestartProcess(reason, parent_death_signal); };
  TUSK_ASSIGN(std::unique_ptr<TabletServer> server, TabletServer::Connect(config, restart));
  auto daemon = std::make_unique<TabletDaemon>(std::move(server));
  TUSK_TRY(daemon->Start(config, tls));
  return daemon;
}

}  // namespace

int RunTabletServer(const config::Config& config) {
  observe::InitLogging({.component = "tabletserver",
                        .node = "tabletserver",
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  // Debian builds gRPC's locks with a search for deadlocks at each use.
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  // Pages of rows come and go with each call. From the kernel, each 4 KiB of them would cost a fault.
  ::mallopt(M_MMAP_THRESHOLD, 4 << 20);
  ::mallopt(M_TRIM_THRESHOLD, 16 << 20);
  std::unique_ptr<TabletDaemon> daemon;
  return cli::RunDaemon("tusk tabletserver", [&]() -> Result<std::function<void()>> {
    // A server outlasts the services that it needs, and may start before them.
    for (;; std::this_thread::sleep_for(std::chrono::milliseconds(200))) {
      auto started = StartTabletDaemon(config);
      if (started.ok()) {
        daemon = std::move(*started);
        return std::function<void()>([&daemon] { daemon.reset(); });
      }
      if (!IsRetryable(started.status().code()) || cli::IsAskedToStop()) return started.status();
      LOG(WARNING) << "cannot start yet: " << started.status();
    }
  });
}

}  // namespace tusk::tablets

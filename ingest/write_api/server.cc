#include "ingest/write_api/server.h"

#include <absl/synchronization/mutex.h>
#include <glog/logging.h>
#include <grpcpp/resource_quota.h>
#include <grpcpp/security/server_credentials.h>
#include <grpcpp/server.h>
#include <grpcpp/server_builder.h>
#include <malloc.h>
#include <unistd.h>

#include "common/base/json_writer.h"
#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/grpc/grpc_security.h"
#include "common/http/http_server.h"
#include "common/http/monitoring_targets.h"
#include "common/http/user_status.h"
#include "common/net/own_address.h"
#include "common/net/socket_address.h"
#include "common/net/wire_security.h"
#include "common/rpc/leader_client.h"
#include "common/security/settings.h"
#include "ingest/protocol/settings.h"
#include "ingest/write_api/append_calls.h"
#include "ingest/write_api/connection.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql::ingest {
namespace {

constexpr int kMaxThreads = 512;  // for single calls, which wait for the disks
constexpr std::chrono::seconds kStopPatience{5};

// Where SQL asks who somebody is, so does this.
Result<std::optional<net::WireKey>> SecretOf(const config::Config& config) {
  const net::WireSecurity* const security = net::WireSecurity::InUse();
  if (security != nullptr && security->secret()) return security->secret();
  if (security == nullptr && config.Get(kAuthentication) == "trust") return std::optional<net::WireKey>();
  return InvalidArgument(
      "users of this cluster prove who they are, and to tusk ingest they do so by tokens; set security.secret_file");
}

Result<std::shared_ptr<grpc::ServerCredentials>> CredentialsOf(const config::Config& config, bool takes_tokens) {
  const bool own = !config.Get(kTlsCertificate).empty();
  const std::string certificate = config.Get(own ? kTlsCertificate : security::kCertificate);
  if (certificate.empty() && !takes_tokens) return grpc::InsecureServerCredentials();
  if (certificate.empty()) return InvalidArgument("tokens travel in TLS only; set security.certificate or sql.tls_certificate");
  return security::GrpcServerTls(certificate, config.Get(own ? kTlsKey : security::kCertificateKey));
}

class RunningServer final : public Server {
 public:
  RunningServer(const config::Config& config, const dfs::ClientOptions& dfs, std::optional<net::WireKey> secret)
      : config_(config),
        tables_(
            config,
            [dfs](const std::string& user) {
              dfs::ClientOptions options = dfs;
              options.user = user;
              return dfs::FileSystem::Connect(options);
            },
            metrics_),
        service_(tables_, secret) {}

  ~RunningServer() override {
    if (!server_) return;
    sweeper_.request_stop();
    sweeper_.join();
    calls_->EndAll();
    server_->Shutdown(std::chrono::system_clock::now() + kStopPatience);
    calls_.reset();
    http_.Stop();
  }

  Status Open(const std::shared_ptr<grpc::ServerCredentials>& credentials) {
    TUSK_ASSIGN(const auto servers, rpc::ParseAddressList(config_.Get(kIngestAddress)));
    TUSK_ASSIGN(const net::Endpoint endpoint, net::FindOwnEndpoint(servers, "", kIngestAddress.name));
    TUSK_ASSIGN(const net::Endpoint pages, net::ParseEndpoint(config_.Get(kIngestHttpAddress)));
    // gRPC does not tell why it cannot listen.
    const auto tried = net::OpenListeningSocket(endpoint, 1);
    if (!tried.ok()) return tried.status().WithContext("ingest.address");
    ::close(tried->fd);

    grpc::ServerBuilder builder;
    builder.AddListeningPort(endpoint.ToString(), credentials).RegisterService(&service_);
    builder.SetMaxReceiveMessageSize(2 * kMaxRequestBytes);  // so that one that is too large hears how large it may be
    builder.SetResourceQuota(grpc::ResourceQuota().SetMaxThreads(kMaxThreads));
    builder.SetSyncServerOption(grpc::ServerBuilder::MAX_POLLERS, 16);
    builder.AddChannelArgument(GRPC_ARG_ALLOW_REUSEPORT, 0);
    builder.AddChannelArgument(GRPC_ARG_KEEPALIVE_PERMIT_WITHOUT_CALLS, 1);
    builder.AddChannelArgument(GRPC_ARG_HTTP2_MAX_PING_STRIKES, 0);  // libraries ping as often as they like, also when idle
    queue_ = builder.AddCompletionQueue();
    server_ = builder.BuildAndStart();
    if (!server_) return InvalidArgument("cannot serve at " + config_.Get(kIngestAddress) + "; gRPC says above why");
    calls_.emplace(service_, *queue_, tables_, metrics_, static_cast<size_t>(config_.Get(kIngestConnections)));
    sweeper_ = std::jthread([this](const std::stop_token& stop) { Sweep(stop); });

    http::AddDaemonPagesForUsers(http_, {.title = "Ingest", .metrics = &metrics_.registry},
                                 [this](const std::string& reader) { return StatusJson(reader); });
    http::AddMonitoringTargets(http_, [this, pages] {
      return std::vector<http::MonitoringTarget>{{.job = "ingest", .pages = {pages.host, http_.port()}}};
    });
    TUSK_TRY(http_.Start(pages).WithContext("ingest.http_address"));
    LOG(INFO) << "takes rows at " << config_.Get(kIngestAddress) << ", pages at " << config_.Get(kIngestHttpAddress);
    return OkStatus();
  }

 private:
  void Sweep(const std::stop_token& stop) {
    const std::chrono::milliseconds idle = config_.Get(kIngestIdleTimeout),
                                    pause = std::min<std::chrono::milliseconds>(idle / 4, std::chrono::seconds(10));
    std::mutex mutex;
    std::unique_lock lock(mutex);
    while (!std::condition_variable_any().wait_for(lock, stop, pause, [&] { return stop.stop_requested(); })) {
      calls_->EndIdle(idle);
      tables_.ForgetUnused();
    }
  }

  std::string StatusJson(const std::string& reader) {
    const bool sees_all = reader.empty() || reader == LoginName();
    const auto whole = [](const auto& figure) { return static_cast<uint64_t>(figure.Value()); };
    return JsonObject([&](JsonWriter& json) {
      json.Add("service", "ingest", "address", config_.Get(kIngestAddress), "connections", whole(metrics_.connections));
      json.Add("rows", whole(metrics_.rows), "written_bytes", whole(metrics_.bytes), "dead_letters",
               whole(metrics_.dead_letters));
      json.Add("refused_appends", whole(metrics_.refused), "backlog_bytes", whole(metrics_.backlog_bytes));
      json.Array("tables", [&] {
        for (const auto& [key, table] : tables_.All()) {
          const auto& [folder, owner] = key;
          // The text of an error can quote the values of a row.
          const bool is_hidden = !table.problem.empty() && !sees_all && reader != owner;
          json.Object("table", folder, "streams", table.streams, "rows", table.rows, "dead_letters", table.dead_letters,
                      "backlog_bytes", table.backlog_bytes, "problem", is_hidden ? "<insufficient privilege>" : table.problem);
        }
      });
    });
  }

  const config::Config config_;
  IngestMetrics metrics_;
  Tables tables_;
  Service service_;
  std::unique_ptr<grpc::ServerCompletionQueue> queue_;
  std::unique_ptr<grpc::Server> server_;
  std::optional<AppendCalls> calls_;
  std::jthread sweeper_;
  http::HttpServer http_{{.name = "ingest"}};
};

}  // namespace

Result<std::unique_ptr<Server>> Server::Start(const config::Config& config) {
  // Debian builds gRPC's locks with a search for deadlocks at each use.
  absl::SetMutexDeadlockDetectionMode(absl::OnDeadlockCycle::kIgnore);
  // Buffers of megabytes come and go with each request; from the kernel, each of their pages would be a fault.
  ::mallopt(M_MMAP_THRESHOLD, 32 << 20);
  ::mallopt(M_TRIM_THRESHOLD, 128 << 20);
  TUSK_ASSIGN(const dfs::ClientOptions dfs, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(const auto secret, SecretOf(config));
  TUSK_ASSIGN(const auto credentials, CredentialsOf(config, secret.has_value()));
  auto server = std::make_unique<RunningServer>(config, dfs, secret);
  TUSK_TRY(server->Open(credentials));
  return std::unique_ptr<Server>(std::move(server));
}

}  // namespace tusk::sql::ingest

#include "ingest/write_api/server.h"

#include <glog/logging.h>
#include <malloc.h>

#include <condition_variable>

#include "common/base/json_writer.h"
#include "common/base/login_name.h"
#include "common/base/try.h"
#include "common/grpc/refusal.h"
#include "common/grpc/session.h"
#include "common/http/http_server.h"
#include "common/http/monitoring_targets.h"
#include "common/http/user_status.h"
#include "common/net/own_address.h"
#include "common/net/wire_security.h"
#include "common/rpc/leader_client.h"
#include "common/security/settings.h"
#include "common/serve/protocol_server.h"
#include "ingest/protocol/settings.h"
#include "ingest/write_api/append_calls.h"
#include "ingest/write_api/connection.h"
#include "sqlgateway/values/protocol/settings.h"

namespace tusk::sql::ingest {
namespace {

constexpr size_t kMaxCallBytes = 1 << 30;
constexpr size_t kMaxThreads = 512;  // for single calls, which wait for the disks
constexpr std::chrono::seconds kStopPatience{5};

// Where SQL asks who somebody is, so does this.
Result<std::optional<net::WireKey>> SecretOf(const config::Config& config) {
  const net::WireSecurity* const security = net::WireSecurity::InUse();
  if (security != nullptr && security->secret()) return security->secret();
  if (security == nullptr && config.Get(kAuthentication) == "trust") return std::optional<net::WireKey>();
  return InvalidArgument(
      "users of this cluster prove who they are, and to tusk ingest they do so by tokens; set security.secret_file");
}

Result<std::shared_ptr<const net::TlsContext>> CredentialsOf(const config::Config& config, bool takes_tokens) {
  const bool own = !config.Get(kTlsCertificate).empty();
  const std::string certificate = config.Get(own ? kTlsCertificate : security::kCertificate);
  if (certificate.empty() && !takes_tokens) return std::shared_ptr<const net::TlsContext>();
  if (certificate.empty()) return InvalidArgument("tokens travel in TLS only; set security.certificate or sql.tls_certificate");
  return net::TlsContext::ForServer({certificate, config.Get(own ? kTlsKey : security::kCertificateKey), {}});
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
        service_(tables_, secret),
        calls_(service_, tables_, metrics_, static_cast<size_t>(config.Get(kIngestConnections)), config.Get(kIngestIdleTimeout)) {
  }

  ~RunningServer() override {
    sweeper_ = {};
    server_.Stop(kStopPatience);
    http_.Stop();
  }

  Status Open(const std::shared_ptr<const net::TlsContext>& credentials) {
    TUSK_ASSIGN(const auto servers, rpc::ParseAddressList(config_.Get(kIngestAddress)));
    TUSK_ASSIGN(const net::Endpoint endpoint, net::FindOwnEndpoint(servers, "", kIngestAddress.name));
    TUSK_ASSIGN(const net::Endpoint pages, net::ParseEndpoint(config_.Get(kIngestHttpAddress)));
    service_.AddTo(methods_);
    methods_.Add(kMethodPrefix + "AppendRows", [this](serve::GrpcCall* call) { return calls_.Serve(call); });
    options_.handler = [this](serve::GrpcCall* call) {
      auto user = service_.UserOf(*call);
      if (auto* const name = std::get_if<std::string>(&user)) call->set_user(std::move(*name));
      return methods_.Run(call);
    };
    options_.max_request_bytes = 2 * kMaxRequestBytes;  // so that one that is too large hears how large it may be
    options_.max_calls_per_connection += static_cast<uint32_t>(config_.Get(kIngestConnections));
    options_.stall_timeout = config_.Get(kIngestIdleTimeout);
    const auto open = [this](serve::Link link) { return std::make_shared<serve::GrpcSession>(std::move(link), options_); };
    TUSK_TRY(server_.Listen({endpoint, open, net::OwnProtocolRules(serve::RefuseGrpcCalls), credentials})
                 .WithContext("ingest.address"));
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
          // A schema may hide its tables, and the text of an error can quote the values of a row.
          if (!sees_all && reader != owner) continue;
          json.Object("table", folder, "streams", table.streams, "rows", table.rows, "dead_letters", table.dead_letters,
                      "backlog_bytes", table.backlog_bytes, "problem", table.problem);
        }
      });
    });
  }

  const config::Config config_;
  // The threads of the tables post to its loops, so it must outlive them.
  serve::ProtocolServer server_{kMaxCallBytes, kMaxThreads};
  IngestMetrics metrics_;
  Tables tables_;
  Service service_;
  AppendCalls calls_;
  serve::GrpcMethods methods_;
  serve::GrpcOptions options_;
  std::jthread sweeper_;
  http::HttpServer http_{{.name = "ingest"}};
};

}  // namespace

Result<std::unique_ptr<Server>> Server::Start(const config::Config& config) {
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

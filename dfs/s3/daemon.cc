#include "dfs/s3/daemon.h"

#include <glog/logging.h>

#include <chrono>
#include <functional>
#include <memory>
#include <utility>

#include "common/base/try.h"
#include "common/cli/daemon.h"
#include "common/net/wire_security.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "common/text/ascii.h"
#include "common/text/delimited.h"
#include "dfs/protocol/s3_gateway_settings.h"
#include "dfs/s3/gateway.h"
#include "dfs/s3/store/record.h"
#include "dfs/s3/upload_sweeper.h"

namespace tusk::dfs::s3gateway {
namespace {

// These bound what an upload keeps until the DataNodes have acknowledged it.
constexpr uint32_t kUploadPacketBytes = 512 << 10, kUploadWindowPackets = 6, kUploadAheadPackets = 2;
constexpr size_t kMaxConnections = 4096;
// The gateway's own questions end soon, so that it can tell a load balancer that it is not ready, and can stop.
constexpr std::chrono::seconds kOwnTimeout{3};

Result<Gateway::Options> GatewayOptionsOf(const config::Config& config) {
  Result<BucketPaths> paths = BucketPaths::Parse(config.Get(kS3GatewayRoot), config.Get(kS3GatewayBuckets));
  TUSK_TRY(paths.status().WithContext("s3gateway.root or s3gateway.buckets"));
  Gateway::Options options{*std::move(paths), {}, {}, {}, {}};
  const std::string domains = text::ToLower(config.Get(kS3GatewayDomains));
  for (const std::string_view domain : text::SplitNonEmpty(domains, ", ")) options.domains.emplace_back(domain);
  if (const auto* const security = net::WireSecurity::InUse()) {
    options.secret = security->secret();
    if (!options.secret)
      return FailedPrecondition("S3's keys follow from tokens, which need the cluster's secret; set security.secret_file");
  }
  TUSK_ASSIGN(ClientOptions client, ClientOptions::FromConfig(config));
  client.packet_bytes = kUploadPacketBytes;
  client.window_packets = kUploadWindowPackets;
  client.ahead_packets = kUploadAheadPackets;
  TUSK_ASSIGN(options.own_files, FileSystem::Connect(client));
  options.connect = [client](const std::string& user) {
    ClientOptions of_user = client;
    of_user.user = user;
    return FileSystem::Connect(std::move(of_user));
  };
  return options;
}

class S3Daemon {
 public:
  S3Daemon(const config::Config& config, const Gateway::Options& options)
      : config_(config),
        paths_(options.paths),
        gateway_(options, metrics_),
        clients_({.name = "s3",
                  .threads = 1,
                  .stream_threads = static_cast<size_t>(config.Get(kS3GatewayRequests)),
                  .max_connections = kMaxConnections,
                  .has_signed_requests = true}),
        pages_({.stream_threads = 2}) {}

  Status Start() {
    TUSK_ASSIGN(const net::Endpoint address, net::ParseEndpoint(config_.Get(kS3GatewayAddress), kS3GatewayPort));
    TUSK_ASSIGN(const net::Endpoint pages, net::ParseEndpoint(config_.Get(kS3GatewayHttpAddress), kS3GatewayHttpPort));
    TUSK_ASSIGN(ClientOptions impatient, ClientOptions::FromConfig(config_));
    impatient.timeout = kOwnTimeout;
    TUSK_ASSIGN(const std::shared_ptr<FileSystem> files, FileSystem::Connect(std::move(impatient)));
    gateway_.AddRoutes(clients_);
    http::AddDaemonPages(pages_, {.title = "S3 gateway",
                                  .metrics = &metrics_,
                                  .ready =
                                      [files] {
                                        return ListVersions(*files, {"/", std::string(kRecordXattr)}).status();
                                      },
                                  .status_json = [this] { return gateway_.StatusJson(); }});
    TUSK_TRY(clients_.Start(address).WithContext(kS3GatewayAddress.name));
    TUSK_TRY(pages_.Start(pages).WithContext(kS3GatewayHttpAddress.name));
    sweeper_.emplace(files, paths_, config_.Get(kS3GatewayUploadExpiry));
    LOG(INFO) << "the S3 gateway is at " << address.host << ":" << clients_.port() << ", with the buckets in " << paths_.root();
    return OkStatus();
  }

  void Stop() {
    clients_.Stop();
    sweeper_.reset();
    pages_.Stop();
  }

 private:
  const config::Config& config_;
  const BucketPaths paths_;
  observe::Metrics metrics_;
  Gateway gateway_;
  http::HttpServer clients_, pages_;
  std::optional<UploadSweeper> sweeper_;
};

Result<std::function<void()>> StartS3Gateway(const config::Config& config) {
  TUSK_ASSIGN(const Gateway::Options options, GatewayOptionsOf(config));
  const auto daemon = std::make_shared<S3Daemon>(config, options);
  TUSK_TRY(daemon->Start());
  return std::function<void()>([daemon] { daemon->Stop(); });
}

}  // namespace

int RunS3Gateway(const config::Config& config) {
  observe::InitLogging({.component = "s3gateway",
                        .node = "s3gateway",
                        .directory = config.Get(observe::kLogDirectory),
                        .json = config.Get(observe::kLogFormat) == "json",
                        .verbose = true});
  observe::SetLogLevel(static_cast<int>(config.Get(observe::kLogLevel)));
  return cli::RunDaemon("tusk s3gateway", [&] { return StartS3Gateway(config); });
}

}  // namespace tusk::dfs::s3gateway

#include "dfs/namenode/namenode.h"

#include <glog/logging.h>

#include <algorithm>
#include <atomic>
#include <boost/asio/post.hpp>
#include <cerrno>
#include <optional>

#include "common/base/try.h"
#include "common/http/http_server.h"
#include "common/login/logins.h"
#include "common/metadata/space_watch.h"
#include "common/net/own_address.h"
#include "common/rpc/leader_client.h"
#include "common/rpc/server.h"
#include "common/security/token_registry.h"
#include "coordination/master/master_group.h"
#include "dfs/hadoop_rpc/namenode/server.h"
#include "dfs/hadoop_rpc/rpc_session.h"
#include "dfs/namenode/backup_service.h"
#include "dfs/namenode/hadoop_backend.h"
#include "dfs/namenode/level_service.h"
#include "dfs/namenode/live_options.h"
#include "dfs/namenode/member.h"
#include "dfs/namenode/service.h"
#include "dfs/namenode/status_report.h"
#include "dfs/namenode/storage_folder.h"
#include "dfs/namenode/system_groups.h"
#include "dfs/protocol/settings.h"

namespace tusk::dfs {

using namespace namenode;  // NOLINT(google-build-using-namespace): the parts of this class

namespace {

constexpr uint16_t kDefaultPort = 8020;
constexpr uint16_t kDefaultHttpPort = 9870;

}  // namespace

// In the order of construction; Stop ends the parts from the outside in.
struct NameNode::Impl {
  explicit Impl(const config::Config& configuration) : given(configuration), config(configuration) {}

  Status Start(const Options& options) {
    TUSK_ASSIGN(folder, StorageFolder::Open(storage::Disk::Posix(), given.Get(kNameNodeDir)));
    TUSK_ASSIGN(settings.live, config::LiveSettings::Open(storage::Disk::Posix(), folder->settings_path(), given));
    config = settings.live->Now();
    TUSK_ASSIGN(addresses, rpc::ParseAddressList(config.Get(kNameNodeAddress), kDefaultPort));
    TUSK_ASSIGN(self, net::FindOwnEndpoint(addresses, config.Get(kNameNodeOwnAddress), kNameNodeOwnAddress.name));
    TUSK_ASSIGN(const net::Endpoint http_address, net::ParseEndpoint(config.Get(kNameNodeHttpAddress), kDefaultHttpPort));
    if (const uint64_t block_size = config.Get(kBlockSize); block_size % 512 != 0) {
      return InvalidArgument("dfs.block_size is " + std::to_string(block_size) + "; it must be a multiple of 512");
    }
    loop.emplace("namenode");
    TUSK_TRY(OpenGroup(options));
    space.emplace(storage::Disk::Posix(), given.Get(kNameNodeDir), options.reserve_bytes, metrics);
    system_groups.emplace(*loop, [this](const std::string& user, std::vector<std::string> groups) {
      if (Core* const core = member->core()) core->LearnGroups(user, std::move(groups));
    });
    server = std::make_unique<rpc::Server>(*loop, rpc::Server::Options{.name = "namenode"});
    TUSK_TRY(OpenTokenRegistry());
    member.emplace(*loop, *group, *space, metrics, MemberOptions());
    TUSK_TRY(member->Open());
    TUSK_TRY(OpenAuditLog());
    hadoop_backend.emplace(BindService(*server, *member, metrics, audit.get()), [this] { return member->core(); });
    hadoop_server.emplace(*loop, *hadoop_backend, self.host);
    server->HandOver(
        std::string(hadoop::kRpcMagic), [this](int fd, std::string_view received) { hadoop_server->Adopt(fd, received); },
        hadoop::RefuseRpcClient);
    ServeNamespaceBackups(*server, *member, *folder, backup_reader);
    ServeEditLevel(*server);
    TUSK_TRY(group->Attach(*member, *server));
    TUSK_TRY(server->Start(self));
    self.port = server->port();
    TUSK_TRY(StartHttp(http_address, options.more_pages));
    TUSK_TRY(group->Start(self, http_self.ToString()));
    loop->CallBlocking([this] { member->Start(); });
    started = true;
    LOG(INFO) << "NameNode of cluster " << cluster_id << ", epoch " << Epoch() << ", serves at " << self.ToString()
              << ", pages at http://" << http_self.ToString() << "/";
    return OkStatus();
  }

  Status OpenGroup(const Options& start) {
    coordination::MasterGroup::Options options;
    options.noun = "NameNode";
    options.addresses_setting = kNameNodeAddress.name;
    options.admin_command = "tusk haadmin";
    options.name = "namenode";
    options.directory = folder->directory();
    options.log = folder->log_options();
    options.log.segment_bytes = config.Get(kLogSegmentBytes) / 512 * 512;  // what the log asks for
    options.addresses = addresses;
    options.self = self;
    options.may_found = start.may_start_empty;
    options.cancelled = start.cancelled;
    TUSK_ASSIGN(group,
                coordination::MasterGroup::Open(*loop, Clock::System(), storage::Disk::Posix(), metrics, std::move(options)));
    cluster_id = group->cluster_id();
    return folder->SaveIdentity(cluster_id);
  }

  Status OpenTokenRegistry() {
    security::TokenRegistry::Replication replication;
    replication.confirm_lead = [this] { return member->ConfirmLead(); };
    replication.publish = [this](uint64_t term) { return PublishTokens(term); };
    TUSK_ASSIGN(token_registry, security::TokenRegistry::Open(folder->directory(), *server, std::move(replication)));
    return OkStatus();
  }

  Task<Status> PublishTokens(uint64_t term) {
    if (!member->leads()) co_return member->NotLeader();
    const Member::Pin pin(*member);
    const std::string part = OperatorState::kTokensPart;
    co_return co_await member->core()->operator_state.Publish(part, term);
  }

  Member::Options MemberOptions() {
    const uint64_t cache = config.Get(kNameNodeCache);
    Member::Options options;
    options.core = OptionsFrom(config);
    options.core.cluster_id = cluster_id;
    options.place.name = folder->state_directory();
    options.place.trusted = folder->StateIsTrusted();
    options.place.open = [this, cache] {
      storage::KeyValueStore::Options store;
      store.block_cache_bytes = cache / 2;
      return storage::KeyValueStore::Open(folder->state_directory(), store);
    };
    options.place.clear = [this]() -> Status {
      TUSK_TRY(folder->DistrustState());
      return storage::Disk::Posix().RemoveAll(folder->state_directory());
    };
    options.place.trust = [this] { return folder->TrustState(); };
    options.state.cache_bytes = cache / 2;
    options.state.flush_bytes = std::min<uint64_t>(options.state.flush_bytes, cache / 8);
    options.state.on_broken = [this] {
      // The process ends next; if even this fails, the start after finds the broken state again and says so.
      const Status distrusted = folder->DistrustState();
      LOG_IF(ERROR, !distrusted.ok()) << distrusted;
    };
    options.image_directory = folder->image_directory();
    options.tick = config.Get(kReplicationInterval);
    options.lists_peers = addresses.size() > 1;
    options.connect = [this](Core& core) { Connect(core); };
    options.mark_stripes = [this] { return folder->MarkStripes(); };
    return options;
  }

  void Connect(Core& core) {
    core.groups.OnMissing([this](const std::string& user) { system_groups->LookUp(user); });
    core.settings = &settings;
    TakeLiveOptions(settings.live->Now(), core);
    core.operator_state.Add(OperatorState::kSettingsPart, {[this] { return settings.live->Text(); },
                                                           [this](const std::string& text, bool) { TakeSettings(text); }});
    if (!token_registry) return;
    core.operator_state.Add(
        OperatorState::kTokensPart,
        {[this] { return token_registry->Text(); }, [this](const std::string& text, bool) { token_registry->Replace(text); }});
  }

  // Runs on the thread that also makes this member's own changes, so that all keep their order.
  void TakeSettings(const std::string& text) {
    settings.worker.Submit([this, text] {
      const Status replaced = settings.live->Replace(text);
      LOG_IF(WARNING, !replaced.ok()) << "cannot keep the leader's live settings: " << replaced;
      asio::post(loop->context(), [this] {
        if (Core* const core = member->core()) TakeLiveOptions(settings.live->Now(), *core);
      });
    });
  }

  Status OpenAuditLog() {
    const std::string format = config.Get(kAuditLog);
    if (format == "off") return OkStatus();
    if (format != "json" && format != "hdfs") {
      return InvalidArgument("dfs.audit_log is \"" + format + "\"; it must be json, hdfs or off");
    }
    AuditLog::Options options;
    options.path = config.Get(kAuditFile);
    if (options.path.empty()) options.path = config.Get(kNameNodeDir) + "/audit.log";
    options.file_bytes = config.Get(kAuditFileBytes);
    options.older_files = static_cast<uint32_t>(config.Get(kAuditFiles) - 1);
    options.hdfs_format = format == "hdfs";
    TUSK_ASSIGN(audit, AuditLog::Open(std::move(options), metrics));
    return OkStatus();
  }

  Status StartHttp(const net::Endpoint& address, const MorePages& more_pages) {
    const auto streams = static_cast<size_t>(config.Get(kWebHdfsRequests));
    http = std::make_unique<http::HttpServer>(http::HttpServer::Options{
        .name = "nn-http", .stream_threads = streams, .max_connections = streams + http::HttpServer::Options().max_connections});
    http::DaemonPages pages;
    pages.title = "NameNode";
    pages.metrics = &metrics;
    pages.ready = [this] { return Ready(); };
    pages.status_json = [this] {
      return login::WithKeytabProblem(loop->CallBlocking([this] { return space->AddToStatus(StatusText()); }), self.host);
    };
    http::AddDaemonPages(*http, std::move(pages));
    http->Route("GET", "/isActive", [this](const http::Request&) {
      return IsActive() ? http::Response{.body = "this NameNode is active\n"}
                        : http::Response::Error(405, "this NameNode is not active");
    });
    http->Route("GET", "/jmx", [this](const http::Request& request) {
      if (request.query.contains("get")) return http::Response::Error(400, "/jmx does not support get; use qry");
      const auto query = request.query.find("qry");
      return http::Response::Json(loop->CallBlocking([&] {
        const coordination::MasterStatus status = group->status();
        return JmxJson(member->core(), status.address, status.change_time_ms, query == request.query.end() ? "*" : query->second);
      }));
    });
    http::AddMonitoringTargets(*http, [this, host = address.host] {
      std::vector<http::MonitoringTarget> targets = loop->CallBlocking([this] { return OthersToMonitor(); });
      targets.push_back({.job = "namenode", .pages = {host, http->port()}});
      return targets;
    });
    if (more_pages) more_pages(*http, *settings.live);
    TUSK_TRY(http->Start(address));
    http_self = {address.host, http->port()};
    return OkStatus();
  }

  std::string StatusText() {
    const std::string about_group = coordination::ToJson(group->status());
    const Core* const core = member->core();
    if (core == nullptr) return InstallingStatusJson(cluster_id, started_ms, about_group);
    return StatusJson(*core, member->events(), started_ms, about_group);
  }

  std::vector<http::MonitoringTarget> OthersToMonitor() {
    std::vector<http::MonitoringTarget> targets;
    if (member->core() != nullptr) targets = DataNodesToMonitor(*member->core());
    const coordination::MasterStatus status = group->status();
    for (const coordination::MasterMember& other : status.members) {
      const auto pages = net::ParseEndpoint(other.http_address, kDefaultHttpPort);
      const auto requests = net::ParseEndpoint(other.address, kDefaultPort);
      if (other.id == status.id || other.http_address.empty() || !pages.ok() || !requests.ok()) continue;
      targets.push_back({.job = "namenode", .pages = {pages->host == "0.0.0.0" ? requests->host : pages->host, pages->port}});
    }
    return targets;
  }

  bool IsActive() {
    return !stopped && loop->CallBlocking([this] { return member->leads(); });
  }

  uint64_t Epoch() {
    if (!stopped) epoch = loop->CallBlocking([this] { return group->term(); });
    return epoch;
  }

  Status Ready() {
    if (stopped) return Unavailable("the NameNode has stopped");
    return loop->CallBlocking([this]() -> Status {
      TUSK_TRY(group->CheckReady());
      if (!member->recovered()) return Unavailable("the NameNode is catching up with its log");
      const SafeMode& safe_mode = member->core()->safe_mode;
      return safe_mode.on() ? safe_mode.Refusal("in safe mode") : OkStatus();
    });
  }

  void Stop() {
    if (stopped) return;
    if (started) group->HandOverBeforeStop();
    stopped = true;
    if (http) http->Stop();
    if (member) member->Stop();
    if (server) server->Stop();  // drops what still waits for the log; such callers ask the next NameNode again
    if (hadoop_server) hadoop_server->Stop();
    if (group) group->Stop();
    token_registry.reset();
    settings.worker.Stop();
    backup_reader.Stop();
    if (system_groups) system_groups->Stop();
    if (loop) loop->Stop();
    server.reset();
    hadoop_server.reset();
    audit.reset();
    if (member) member->Close();
    group.reset();
    folder.reset();  // the lock
  }

  const config::Config given;
  config::Config config;  // with what was set while it ran, as of the start
  observe::Metrics metrics;
  const int64_t started_ms = Clock::System().WallMillis();
  std::unique_ptr<StorageFolder> folder;
  RunningSettings settings;
  std::optional<LoopThread> loop;
  std::unique_ptr<coordination::MasterGroup> group;
  std::optional<metadata::SpaceWatch> space;
  std::optional<Member> member;
  WorkerPool backup_reader{{.name = "nn-backup", .threads = 1, .queue_limit = 16}};
  std::optional<SystemGroups> system_groups;
  std::unique_ptr<AuditLog> audit;
  std::unique_ptr<security::TokenRegistry> token_registry;
  std::unique_ptr<rpc::Server> server;
  std::optional<HadoopBackend> hadoop_backend;
  std::optional<hadoop::Server> hadoop_server;
  std::unique_ptr<http::HttpServer> http;
  std::vector<net::Endpoint> addresses;
  net::Endpoint self;
  net::Endpoint http_self;
  uint64_t cluster_id = 0;
  std::atomic<uint64_t> epoch = 0;
  bool started = false;
  std::atomic<bool> stopped = false;
};

NameNode::NameNode() = default;

NameNode::~NameNode() { Stop(); }

Result<std::unique_ptr<NameNode>> NameNode::StartWith(const config::Config& config, const Options& options) {
  std::unique_ptr<NameNode> node(new NameNode());
  node->impl_ = std::make_unique<Impl>(config);
  if (Status started = node->impl_->Start(options); !started.ok()) return started.WithContext("cannot start the NameNode");
  return node;
}

net::Endpoint NameNode::endpoint() const { return impl_->self; }
net::Endpoint NameNode::http_endpoint() const { return impl_->http_self; }
uint64_t NameNode::cluster_id() const { return impl_->cluster_id; }
uint64_t NameNode::epoch() const { return impl_->Epoch(); }
bool NameNode::is_active() const { return impl_->IsActive(); }
Status NameNode::ready() const { return impl_->Ready(); }
observe::Metrics& NameNode::metrics() { return impl_->metrics; }

void NameNode::Stop() {
  if (impl_) impl_->Stop();
}

}  // namespace tusk::dfs

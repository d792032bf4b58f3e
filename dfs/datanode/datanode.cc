#include "dfs/datanode/datanode.h"

#include <glog/logging.h>

#include <atomic>
#include <filesystem>
#include <mutex>
#include <optional>

#include "common/base/json_writer.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/http/http_server.h"
#include "common/net/data_server.h"
#include "common/net/wire_security.h"
#include "common/observe/logging.h"
#include "common/observe/settings.h"
#include "common/rpc/leader_client.h"
#include "dfs/datanode/block_recovery.h"
#include "dfs/datanode/folder_care.h"
#include "dfs/datanode/hadoop/data_port.h"
#include "dfs/datanode/namenode_links.h"
#include "dfs/datanode/open_folders.h"
#include "dfs/datanode/pipeline/data_service.h"
#include "dfs/datanode/stripes/stripe_peers.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/hdfs_settings.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"

namespace tusk::dfs {

using namespace datanode;  // NOLINT(google-build-using-namespace): the parts of this class

namespace {

constexpr size_t kIdleBuffers = 32;
// A full report for one NameNode must not hold up the epoch of another.
constexpr size_t kDiskThreads = 3;

}  // namespace

// In the order of construction; Stop ends the parts from the outside in.
struct DataNode::Impl {
  explicit Impl(const config::Config& given) : config(given), counts(metrics), buffers(kPacketBufferBytes, kIdleBuffers) {}

  Status Start() {
    TUSK_ASSIGN(const auto namenodes, rpc::ParseAddressList(config.Get(kNameNodeAddress), kNameNodePort));
    TUSK_TRY(OpenStore());
    keys.SetFence([this](uint64_t epoch) {
      NodeIdentity& identity = store->identity();
      return epoch == identity.epoch() ? OkStatus() : identity.Obey(epoch);
    });
    self.id = store->identity().node();
    self.host = config.Get(kDataNodeHost);
    self.rack = config.Get(kRack);
    self.name = config.Get(kNodeName);
    stripes.emplace(self.id, config.Get(kDataTimeout), [this] { return Leader(); });
    TUSK_TRY(StartDataServer());
    if (self.name.empty()) self.name = self.host + ":" + std::to_string(self.data_port);
    TUSK_TRY(StartHttp());

    commands = std::make_unique<CommandRunner>(*context, static_cast<size_t>(config.Get(kReplicationStreams)),
                                               [this](const Block& block) { links.CopyFailed(block); });
    pool.emplace(WorkerPool::Options{.name = "dn-disk", .threads = kDiskThreads, .queue_limit = 64});
    loop.emplace("datanode");
    client = std::make_unique<rpc::Client>(*loop, rpc::Client::Options{});
    NameNodeLink::Options options;
    options.self = self;
    options.instance = SecureRandom64();
    options.started_ms = Clock::System().WallMillis();
    options.shutdown = on_shutdown;
    options.heartbeat = config.Get(kHeartbeatInterval);
    options.full_report = config.Get(kFullReportInterval);
    options.peer_latencies = [this] { return latencies.Take(); };
    recoveries = std::make_unique<BlockRecovery>(
        *context, [this, instance = options.instance](const RecoveryResult& result) { return CommitRecovery(instance, result); });
    options.settings = [this](const auto& settings) { TakeSettings(settings); };
    options.recover = [this](RecoveryOrder order) { recoveries->Submit(std::move(order)); };
    options.open_connections = [this] { return static_cast<uint32_t>(data_server->connections()); };
    options.close_idle = [this] { stripes->CloseIdle(); };
    links.Start({*loop, *client, *pool, *store, *commands, keys, counts}, std::move(options), namenodes);
    has_links = true;
    LOG(INFO) << "DataNode " << self.name << " serves " << store->finalized_count() << " replicas of " << config.Get(kDataNodeDir)
              << " at " << self.host << ":" << self.data_port << ", pages at http://" << self.host << ":" << self.http_port
              << "/";
    return OkStatus();
  }

  std::optional<rpc::LeaderClient> Leader() {
    if (!has_links) return std::nullopt;
    return rpc::LeaderClient(*client, links.Endpoints());
  }

  // The reply's epoch is not looked at: nothing is obeyed here.
  Status CommitRecovery(uint64_t instance, const RecoveryResult& result) {
    return rpc::LeaderClient(*client, links.Endpoints())
        .CallBlocking(kCommitRecovery,
                      [&](wire::CommitRecoveryRequest::Builder request) {
                        request.setNode(self.id.value());
                        request.setInstance(instance);
                        ToWire(result.block, request.initBlock());
                        request.setOldGeneration(result.old_generation.value());
                        auto nodes = request.initNodes(static_cast<uint32_t>(result.nodes.size()));
                        for (uint32_t i = 0; i < nodes.size(); ++i) nodes.set(i, result.nodes[i].value());
                      })
        .status();
  }

  Status OpenStore() {
    DataFolders::Hooks hooks;
    hooks.changed = [this](ReplicaChange change, const Block& block) {
      if (change == ReplicaChange::kReceived) counts.blocks_received.Increment();
      if (change == ReplicaChange::kDeleted) counts.blocks_deleted.Increment();
      if (change == ReplicaChange::kCorrupt) counts.corrupt_replicas.Increment();
      links.AddEvent({change, block});
    };
    hooks.synced = [this](Duration took) { counts.sync_seconds.Observe(std::chrono::duration<double>(took).count()); };
    hooks.trouble = [this](const std::string& directory) {
      if (care) care->Look(directory);
    };
    hooks.suspected = [this](const Block& block) {
      if (care) care->CheckFirst(block);
    };
    hooks.inventory_doubted = [this] {
      if (care) care->LookForFiles();
    };
    hooks.released = [this](const std::string& directory) {
      std::lock_guard lock(local_mutex);
      if (local_server && directory == local_directory) local_server.reset();
    };
    hooks.taken_back = [this](const std::string& directory) {
      std::lock_guard lock(local_mutex);
      RememberDirectories(*store);
      if (!local_server && directory == local_directory) ListenLocally();
    };
    TUSK_ASSIGN(store, OpenFolders(config, std::move(hooks)));
    FolderCare::Options options;
    options.probe_interval = config.Get(kFolderProbeInterval);
    options.pace = PaceFrom(config);
    options.client_bytes = [this] { return static_cast<uint64_t>(counts.bytes_written.Value() + counts.bytes_read.Value()); };
    care = std::make_unique<FolderCare>(*store, counts, std::move(options));
    return OkStatus();
  }

  static FolderCare::Pace PaceFrom(const config::Config& settings) {
    return {settings.Get(kScrubRate), settings.Get(kScrubPeriod), settings.Get(kFolderBalanceRate),
            settings.Get(kFolderBalanceThreshold)};
  }

  // What was set at the NameNode while the daemons run, above this node's file and below its flags.
  void TakeSettings(const std::map<std::string, std::string>& changed) {
    config::Config settings = config;
    for (const auto& [name, value] : changed) settings.SetLive(name, value, "NameNode").ok();  // or stays as this node has it
    care->SetPace(PaceFrom(settings));
    if (settings.Has(observe::kLogLevel)) observe::SetLogLevel(static_cast<int>(settings.Get(observe::kLogLevel)));
  }

  Status StartDataServer() {
    context.emplace(PipelineContext{*store, counts, buffers, sockets, self.id, config.Get(kDataTimeout), config.Get(kPeerSilence),
                                    net::SocketOptions{}, keys, pacer, latencies, signs,
                                    static_cast<uint32_t>(config.Get(kChunkBytes)), &*stripes});
    data_connections.emplace(static_cast<size_t>(config.Get(kDataNodeConnections)));
    data_server = std::make_unique<net::DataServer>(
        net::DataServer::Options{.name = "dn-data", .max_connections = data_connections->max_sockets(), .socket = {}},
        [this](net::Socket& socket) {
          net::ConnectionShare::Connection connection(*data_connections, socket);
          ServeDataPort(*context, socket, &connection);
        });
    TUSK_TRY(data_server->Start({self.host, static_cast<uint16_t>(config.Get(kDataNodePort))},
                                net::OwnProtocolRules(RefuseDataPortClient)));
    self.data_port = data_server->port();
    StartLocalServer();
    StartIpcServer();
    return OkStatus();
  }

  // Clients are sent to the data port for Hadoop's RPC, so the DataNode works without this one.
  void StartIpcServer() {
    if (!config.Has(kDataNodeIpcPort) || net::WireSecurity::InUse() != nullptr) return;
    const int64_t port = config.Get(kDataNodeIpcPort);
    // DataNodes that share an address have data ports of their own choice, and 9867 may be one of them.
    if (port == 0 || (port == kDefaultIpcPort && self.data_port != kDefaultIpcPort - 1)) return;
    ipc_server =
        std::make_unique<net::DataServer>(net::DataServer::Options{.name = "dn-ipc", .max_connections = 256, .socket = {}},
                                          [this](net::Socket& socket) { ServeIpcPort(*context, socket); });
    if (Status started = ipc_server->Start({self.host, static_cast<uint16_t>(port)}, {.refuse = RefuseDataPortClient});
        !started.ok()) {
      LOG(WARNING) << "only the data port answers Hadoop's RPC: " << started;
    }
  }

  // For readers on this machine of the DataNode's user or group. Without it they read over TCP.
  void StartLocalServer() {
    if (!config.Get(kLocalReads)) return;
    // A directory that is out of use may be the mount point of a missing disk, which must stay empty.
    size_t first = 0;
    while (first + 1 < store->size() && store->store(first) == nullptr) ++first;
    std::lock_guard lock(local_mutex);
    local_directory = store->directory(first);
    self.local_socket = ListenLocally();
  }

  // Returns the path of the socket, or nothing.
  std::string ListenLocally() {
    const std::string path = std::filesystem::absolute(local_directory) / "local.sock";
    local_server =
        std::make_unique<net::DataServer>(net::DataServer::Options{.name = "dn-local", .max_connections = 256, .socket = {}},
                                          [this](net::Socket& socket) { ServeConnection(*context, socket); });
    const Status started = local_server->StartAt(path, 0660);
    LOG_IF(WARNING, !started.ok()) << "no local reads from this DataNode: " << started;
    return started.ok() ? path : std::string();
  }

  Status StartHttp() {
    http = std::make_unique<http::HttpServer>(http::HttpServer::Options{.name = "dn-http"});
    http::DaemonPages pages;
    pages.title = "DataNode " + self.name;
    pages.metrics = &metrics;
    pages.ready = [this] { return Ready(); };
    pages.status_json = [this] { return StatusJson(); };
    http::AddDaemonPages(*http, std::move(pages));
    TUSK_TRY(http->Start({self.host, static_cast<uint16_t>(config.Get(kDataNodeHttpPort))}));
    self.http_port = http->port();
    return OkStatus();
  }

  Status Ready() const { return links.ready(); }

  std::string StatusJson() const {
    const Status ready = Ready();
    const auto space = store->MeasureSpace();
    return JsonObject(JsonKeys::kAlsoCamelCase, [&](JsonWriter& json) {
      json.Add("component", "datanode", "name", self.name, "host", self.host, "rack", self.rack);
      json.Add("id", std::to_string(self.id.value()), "cluster", std::to_string(store->identity().cluster()));
      json.Add("epoch", store->identity().epoch(), "data_port", self.data_port, "blocks", store->finalized_count());
      json.Add("unfinished_blocks", store->unfinished_count(), "connections", data_server->connections());
      json.Add("undelivered_events", links.undelivered_events());
      links.ToJson(json);
      if (space.ok()) {
        json.Add("capacity_bytes", space->capacity, "used_bytes", space->used, "remaining_bytes", space->remaining);
      }
      json.Add("folders", [&] { ToJson(*store, json); });
      json.Add("folder_care", [&] { care->ToJson(json); });
      json.Add("ready", ready.ok(), "state", ready.ok() ? "in service" : ready.message());
    });
  }

  void Stop() {
    if (stopped) return;
    stopped = true;
    links.Stop();
    if (http) http->Stop();
    keys.Close();
    sockets.ShutdownAll();       // first, so that no thread below waits for a peer
    if (client) client->Stop();  // wakes recoveries and decoders that wait for the NameNode
    if (data_server) data_server->Stop();
    if (ipc_server) ipc_server->Stop();
    if (care) care->Stop();
    if (local_server) local_server->Stop();
    if (commands) commands->Stop();
    if (recoveries) recoveries->Stop();
    if (pool) pool->Stop();
    if (loop) loop->Stop();
  }

  const config::Config config;
  std::function<void()> on_shutdown;
  observe::Metrics metrics;
  DataNodeMetrics counts;
  BufferPool buffers;
  OpenSockets sockets;
  BlockKeys keys;
  CopyPacer pacer{Clock::System()};
  PeerLatencies latencies;
  SignsOfLife signs{config.Get(kPeerSilence)};
  DataNodeInfo self;
  std::unique_ptr<DataFolders> store;
  std::unique_ptr<FolderCare> care;
  std::optional<StripePeers> stripes;
  std::optional<PipelineContext> context;
  std::optional<net::ConnectionShare> data_connections;
  std::unique_ptr<net::DataServer> data_server;
  // The socket would keep a failed disk from being unmounted, so it goes and returns with its folder.
  std::mutex local_mutex;
  std::string local_directory;
  std::unique_ptr<net::DataServer> local_server;
  std::unique_ptr<net::DataServer> ipc_server;
  std::unique_ptr<http::HttpServer> http;
  std::unique_ptr<CommandRunner> commands;
  std::unique_ptr<BlockRecovery> recoveries;
  std::optional<WorkerPool> pool;
  std::optional<LoopThread> loop;
  std::unique_ptr<rpc::Client> client;
  NameNodeLinks links;
  std::atomic<bool> has_links = false;  // the data port opens before them
  bool stopped = false;
};

DataNode::DataNode() = default;

DataNode::~DataNode() { Stop(); }

Result<std::unique_ptr<DataNode>> DataNode::Start(const config::Config& config, std::function<void()> on_shutdown) {
  std::unique_ptr<DataNode> node(new DataNode());
  node->impl_ = std::make_unique<Impl>(config);
  node->impl_->on_shutdown = std::move(on_shutdown);
  if (Status started = node->impl_->Start(); !started.ok()) return started.WithContext("cannot start the DataNode");
  return node;
}

DataNodeInfo DataNode::info() const { return impl_->self; }
Status DataNode::ready() const { return impl_->Ready(); }
uint64_t DataNode::cluster_id() const { return impl_->store->identity().cluster(); }
observe::Metrics& DataNode::metrics() { return impl_->metrics; }
DataFolders& DataNode::store() { return *impl_->store; }

void DataNode::Stop() {
  if (impl_) impl_->Stop();
}

}  // namespace tusk::dfs

#include "coordination/server/coordinator.h"

#include <glog/logging.h>

#include <mutex>
#include <optional>

#include "common/base/try.h"
#include "common/http/http_server.h"
#include "common/metadata/marker.h"
#include "common/metadata/space_watch.h"
#include "common/observe/metrics.h"
#include "common/rpc/client.h"
#include "common/rpc/server.h"
#include "common/runtime/task_group.h"
#include "common/runtime/worker_pool.h"
#include "coordination/group/membership_manager.h"
#include "coordination/group/rpc_transport.h"
#include "coordination/log/log_metrics.h"
#include "coordination/protocol/settings.h"
#include "coordination/server/backup.h"
#include "coordination/server/client_service.h"
#include "coordination/server/digest_check.h"
#include "coordination/server/native_service.h"
#include "coordination/server/pages.h"
#include "coordination/server/repair.h"

namespace tusk::coordination {
namespace {

constexpr std::chrono::milliseconds kHousekeeping{1'000};
constexpr std::chrono::milliseconds kRepairPause{50};  // a repaired member is ready at once
constexpr std::chrono::milliseconds kReadyPause{5};
constexpr std::chrono::seconds kReadyPatience{60};
// A leader that is killed is missed after this and up to as much again; heartbeats come every 100 ms.
constexpr raft::Millis kElectionMin = 400;

}  // namespace

struct Coordinator::Impl {
  explicit Impl(const config::Config& given)
      : config(given),
        loop("coordinator"),
        pool({.name = "coordinator-io", .threads = 1, .queue_limit = 256}),
        tasks(loop),
        client(loop, {}),
        server(loop, {}),
        http({}),
        coordinator_metrics(metrics) {}

  Status Recover();
  Status LoadIdentity();
  Status OpenFolder();
  Status RepairFolder(const Status& damage);
  void Connect();
  void CompareState(const Command& command);
  Status Listen();
  Status ListenSecurely();
  void AddPages();
  bool Alone() const;
  Status Ready() const;
  Task<void> RunHousekeeping();
  void Stop();

  const config::Config config;
  storage::Disk& disk = storage::Disk::Posix();
  const Clock& clock = Clock::System();
  observe::Metrics metrics;
  LoopThread loop;
  WorkerPool pool;
  TaskGroup tasks;
  rpc::Client client;
  rpc::Server server;
  std::string directory, address;
  std::vector<std::string> members;  // coordination.members
  MemberIdentity identity;
  std::shared_ptr<metadata::DirectoryMarker> marker;  // may be null
  Status may_bootstrap;                               // see MembershipManager::Options
  uint64_t reserve_bytes = 0;
  std::optional<metadata::SpaceWatch> space;
  Log::Options log_options;
  bool repairing = false;  // the folder lacks what the others will send
  std::unique_ptr<Log> log;
  std::unique_ptr<TreeMachine> machine;
  std::optional<DigestCheck> check;
  std::unique_ptr<RpcTransport> transport;
  std::unique_ptr<SnapshotReceiver> receiver;
  std::unique_ptr<RpcGroups> groups;
  std::unique_ptr<Group> group;
  std::unique_ptr<LeaderForwarder> link;
  std::unique_ptr<MembershipManager> keeper;
  std::unique_ptr<ClientService> service;
  std::unique_ptr<NativeService> native;
  http::HttpServer http;
  CoordinatorMetrics coordinator_metrics;
  net::Endpoint client_endpoint, http_endpoint;
  std::once_flag stopped;
};

Status Coordinator::Impl::Recover() {
  directory = config.Get(kCoordinatorDir);
  if (config.Get(kMinSessionTimeout) > config.Get(kMaxSessionTimeout)) {
    return InvalidArgument("coordination.min_session_timeout is longer than coordination.max_session_timeout");
  }
  if (directory.empty())
    return InvalidArgument("coordination.dir is not set; name the folder of the coordinator's log and snapshots");
  TUSK_ASSIGN(const net::Endpoint endpoint, net::ParseEndpoint(config.Get(kMemberAddress)));
  address = endpoint.ToString();
  TUSK_ASSIGN(members, ParseMembers(config.Get(kMembers), address));
  TUSK_TRY(LoadIdentity());
  space.emplace(disk, directory, reserve_bytes, metrics);
  log_options = LogOptionsOf(identity, directory);
  log_options.segment_bytes = config.Get(kLogSegment) / 512 * 512;
  log_options.persisted = CountLogSyncs(metrics);
  Status opened = CheckForWrongState(disk, directory);
  if (opened.ok()) opened = OpenFolder();
  if (opened.code() == Code::kCorruption) {
    TUSK_TRY(RepairFolder(opened));
    opened = OpenFolder();
  }
  TUSK_TRY(opened);
  Connect();
  return OkStatus();
}

Status Coordinator::Impl::LoadIdentity() {
  TUSK_TRY(metadata::CheckDirectory(disk, metadata::kCoordinatorRole, directory));
  // A member of a larger group may lose its folder and rejoin. A lone one has nobody to get the state from.
  const bool is_alone = members.size() == 1;
  TUSK_ASSIGN(const bool has_identity, metadata::Contains(disk, directory, "identity"));
  if (marker) may_bootstrap = marker->Check(std::nullopt);
  const Status lost =
      FailedPrecondition(may_bootstrap.message() + "; to rejoin a group, name its members in coordination.members");
  if (is_alone && !has_identity && !may_bootstrap.ok()) return lost;
  TUSK_ASSIGN(identity, OpenIdentity(disk, directory));
  if (!marker) return OkStatus();
  if (identity.cluster == 0) {
    if (may_bootstrap.ok()) return OkStatus();
    if (is_alone) return lost;
    LOG(WARNING) << directory << " is empty, but a coordinator has run on it before; it gets the state from the other members";
    // The group that it joins may have been restored meanwhile, and then has another id.
    marker->Record(metadata::kUnknownCluster);
    return OkStatus();
  }
  TUSK_ASSIGN(const bool restored, metadata::Contains(disk, directory, kRestoredFile));
  if (!restored) TUSK_TRY(marker->Check(identity.cluster));
  marker->Record(identity.cluster);
  return restored ? disk.Remove(storage::JoinPath(directory, kRestoredFile)) : OkStatus();
}

Status Coordinator::Impl::RepairFolder(const Status& damage) {
  std::vector<std::string> others = members;
  const raft::Configuration known =
      machine != nullptr && machine->NewestSnapshot() ? machine->NewestSnapshot()->configuration : identity.first;
  for (const auto& [id, text] : known.addresses) others.push_back(MemberInfoOf(text).address);
  std::erase(others, address);
  TUSK_TRY(FindRepairSource(client, identity, others, config.Get(kGroupSecret), damage));
  const bool snapshots_too = machine == nullptr;
  group.reset();
  machine.reset();
  log.reset();
  return BeginRepair(disk, directory, log_options, snapshots_too);
}

Status Coordinator::Impl::OpenFolder() {
  const std::string snapshots = storage::JoinPath(directory, "snapshots");
  TUSK_ASSIGN(machine, TreeMachine::Open(disk, pool, snapshots));
  TUSK_ASSIGN(log, Log::Open(disk, log_options));
  transport = std::make_unique<RpcTransport>(
      loop, client, disk, pool,
      RpcTransport::Options{.cluster_id = identity.cluster, .group = kCoordinationGroup, .address = address});
  receiver = std::make_unique<SnapshotReceiver>(disk, pool, snapshots);
  Group::Options options;
  options.raft.self = identity.self;
  options.raft.election_min = kElectionMin;
  TUSK_ASSIGN(options.lost_up_to, LostUpTo(disk, directory));
  repairing = options.lost_up_to != 0;
  TUSK_ASSIGN(group, Group::Open(loop, clock, *log, *machine, *transport, options, identity.first));
  transport->DeliverAnswersTo(*group);
  return OkStatus();
}

void Coordinator::Impl::CompareState(const Command& command) {
  const std::vector<raft::NodeId>& voters = group->configuration().voters;
  if (command.kind == CommandKind::kNoteState) {
    const DigestReport& told = command.state;
    const DigestCheck::Verdict verdict = check->Take(told, voters);
    if (verdict == DigestCheck::Verdict::kDiffers) {
      LOG(ERROR) << "behind entry " << told.index << " the state of " << MemberInfoOf(group->configuration(), told.member).address
                 << " was another one than that of this member";
    } else if (verdict == DigestCheck::Verdict::kWrong) {
      const Status noted = NoteWrongState(disk, directory);
      LOG(FATAL)
          << "behind entry " << told.index
          << " the state of this member was another one than that of a majority: memory was damaged, or there is a defect. It "
             "ends here, and takes the others' state when it is started again ("
          << noted << ")";
    }
  }
  const auto note = check->OnApplied(machine->applied(), machine->tree().digest());
  if (!note || voters.size() < 2) return;
  Command tell;
  tell.kind = CommandKind::kNoteState;
  tell.state = *note;
  link->Submit(tell);
}

void Coordinator::Impl::Connect() {
  check.emplace(identity.self, group->last());
  groups = std::make_unique<RpcGroups>(identity.cluster);
  link = std::make_unique<LeaderForwarder>(
      loop, *group, client, identity.cluster,
      LeaderForwarder::Callbacks{.lost =
                                     [this](uint64_t request) {
                                       service->OnLost(request);
                                       native->OnLost(request);
                                     },
                                 .heard = [this](SessionId session) { service->OnHeard(session); },
                                 .time = [this] { return service->GroupTime(); }});
  keeper = std::make_unique<MembershipManager>(
      loop, *group, client, pool,
      MembershipManager::Options{.directory = directory,
                                 .address = address,
                                 .members = members,
                                 .secret = config.Get(kGroupSecret),
                                 .may_bootstrap = may_bootstrap},
      identity,
      MembershipManager::Callbacks{.save = [this](const MemberIdentity& next) { return SaveIdentity(disk, directory, next); },
                                   .belongs =
                                       [this](uint64_t cluster) {
                                         transport->set_cluster(cluster);
                                         groups->set_cluster(cluster);
                                         link->set_cluster(cluster);
                                         if (marker) marker->Record(cluster);  // once in a folder's life
                                       },
                                   .removed = [this] { service->OnReplaced(); },
                                   .version = [this] { return machine->ConfigurationVersion(); }});
  ClientService::Options clients;
  clients.min_timeout_ms = static_cast<int32_t>(config.Get(kMinSessionTimeout).count());
  clients.max_timeout_ms = static_cast<int32_t>(config.Get(kMaxSessionTimeout).count());
  clients.reap_interval = config.Get(kReapInterval);
  clients.max_connections = static_cast<size_t>(config.Get(kMaxConnections));
  clients.max_frame_bytes = config.Get(kMaxRequest);
  clients.four_letter_words = config.Get(kFourLetterWords);
  clients.super_digest = config.Get(kSuperDigest);
  clients.directory = directory;
  clients.disk_full = [this] { return space->full(); };
  clients.answered = [this](int64_t wait_ms) { coordinator_metrics.Answered(wait_ms); };
  service = std::make_unique<ClientService>(loop, clock, *machine, *group, *link, *keeper, clients);
  native = std::make_unique<NativeService>(loop, clock, *group, *link, *service, service->feed(),
                                           NativeService::Options{service->server(), config.Get(kMaxRequest)});
  service->set_woken([this](WatcherId follower) { native->OnWatch(follower); });
  machine->Connect({.applied =
                        [this](const Command& command, const Outcome& outcome) {
                          service->OnApplied(command, outcome);
                          native->OnApplied(command, outcome);
                          CompareState(command);
                        },
                    .replaced =
                        [this] {
                          service->OnReplaced();
                          native->OnReplaced();
                          check->Forget();
                        },
                    .role =
                        [this](raft::Role role, Term term, raft::NodeId leader) {
                          service->OnRole(role, term, leader);
                          native->OnRole(term, leader);
                        },
                    .listener = service.get()});
}

// Nobody else has to be asked, or waited for.
bool Coordinator::Impl::Alone() const {
  const std::vector<raft::NodeId>& voters = group->configuration().voters;
  return voters.empty() ? members.size() == 1 : voters == std::vector{group->self()};
}

Status Coordinator::Impl::ListenSecurely() {
  const std::string secure = config.Get(kSecureClientAddress);
  if (secure.empty()) return OkStatus();
  if (config.Get(kTlsCertificate).empty() || config.Get(kTlsKey).empty()) {
    return InvalidArgument(
        "coordination.secure_client_address is set, so coordination.tls_certificate and coordination.tls_key must be");
  }
  TUSK_ASSIGN(const net::Endpoint endpoint, net::ParseEndpoint(secure));
  TUSK_ASSIGN(auto tls,
              net::TlsContext::ForServer({config.Get(kTlsCertificate), config.Get(kTlsKey), config.Get(kTlsClientAuthorities)}));
  return service->Listen(endpoint, std::move(tls), !config.Get(kTlsClientAuthorities).empty())
      .status()
      .WithContext("coordination.secure_client_address");
}

Status Coordinator::Impl::Listen() {
  TUSK_ASSIGN(const net::Endpoint member, net::ParseEndpoint(config.Get(kMemberAddress)));
  TUSK_ASSIGN(client_endpoint, net::ParseEndpoint(config.Get(kClientAddress)));
  TUSK_ASSIGN(http_endpoint, net::ParseEndpoint(config.Get(kCoordinatorHttpAddress)));
  TUSK_TRY(keeper->CheckFolder());
  const bool alone = Alone();
  groups->Serve(server);
  link->Serve(server);
  keeper->Serve(server);
  native->Serve(server);
  ServeBackups(server, disk, pool, *group, *machine, config.Get(kGroupSecret));
  auto port = service->Listen(client_endpoint);
  if (!port.ok()) return port.status().WithContext("coordination.client_address");
  client_endpoint.port = *port;
  TUSK_TRY(ListenSecurely());
  TUSK_TRY(server.Start(member).WithContext("coordination.address"));
  loop.CallBlocking([this] {
    groups->Add(kCoordinationGroup, *group, *receiver);
    group->Start();
    keeper->Start(client_endpoint.ToString());
    return true;
  });
  if (alone) {
    // What is in the log is in the state before the first client is answered.
    const TimePoint deadline = clock.Now() + kReadyPatience;
    for (Status ready = Unavailable("");;) {
      ready = loop.RunBlocking(group->ReadIndex()).status();
      if (ready.ok()) break;
      if (clock.Now() > deadline) return ready;
      std::this_thread::sleep_for(kReadyPause);
    }
  }
  service->Start();
  native->Start();
  AddPages();
  TUSK_TRY(http.Start(http_endpoint).WithContext("coordination.http_address"));
  http_endpoint.port = http.port();
  tasks.Spawn(RunHousekeeping());
  return OkStatus();
}

Status Coordinator::Impl::Ready() const {
  if (repairing) return Unavailable("this member's folder was damaged; the others send what is missing");
  TUSK_TRY(space->CheckRoom());
  if (!keeper->waits_for().empty()) return Unavailable(keeper->waits_for());
  if (group->leader() == raft::kNobody) return Unavailable("no majority of the coordinators has elected a leader");
  return service->Serves() ? OkStatus()
                           : Unavailable("this coordinator has heard no majority lately, and serves nobody until it does");
}

void Coordinator::Impl::AddPages() {
  http::DaemonPages pages;
  pages.title = "Coordinator";
  pages.metrics = &metrics;
  pages.ready = [this] { return loop.CallBlocking([this] { return Ready(); }); };
  pages.status_json = [this] {
    return space->AddToStatus(loop.CallBlocking([this] { return StatusJson(service->Stats(), *group); }));
  };
  http::AddDaemonPages(http, std::move(pages));
  http::AddMonitoringTargets(http, [this] {
    return loop.CallBlocking([this] { return CoordinatorsToMonitor(*group, {http_endpoint.host, http.port()}); });
  });
}

Task<void> Coordinator::Impl::RunHousekeeping() {
  const uint64_t snapshot_every = config.Get(kSnapshotEvery);
  for (;;) {
    coordinator_metrics.Set(service->Stats(), *group);
    space->Update();
    if (repairing && !group->recovering()) {
      const Status ended = co_await pool.Run([this] { return EndRepair(disk, directory); });
      repairing = !ended.ok();
      LOG(WARNING) << "the folder " << directory << " has everything again that it had before it was damaged: " << ended;
    }
    if (machine->log_bytes() >= snapshot_every) {
      const Status saved = co_await machine->Save();
      if (saved.ok()) group->SnapshotSaved();
      LOG_IF(ERROR, !saved.ok()) << "no snapshot of the coordination tree was written, the log grows: " << saved;
    }
    const Status slept = co_await SleepFor(repairing ? kRepairPause : kHousekeeping);
    if (!slept.ok()) co_return;
  }
}

void Coordinator::Impl::Stop() {
  std::call_once(stopped, [this] {
    if (group) loop.RunBlocking(group->HandOver());
    http.Stop();
    tasks.CancelAndWait();
    if (service) service->Stop();
    if (groups) {
      loop.CallBlocking([this] {
        groups->Remove(kCoordinationGroup);
        return true;
      });
    }
    server.Stop();
    if (native) loop.RunBlocking(native->Stop());
    if (keeper) loop.RunBlocking(keeper->Stop());
    if (link) loop.RunBlocking(link->Stop());
    if (group) loop.RunBlocking(group->Stop());
    if (transport) loop.RunBlocking(transport->Stop());
    client.Stop();
    pool.Stop();
    loop.Stop();
  });
}

Coordinator::Coordinator(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
Coordinator::~Coordinator() { Stop(); }
void Coordinator::Stop() { impl_->Stop(); }
net::Endpoint Coordinator::client_endpoint() const { return impl_->client_endpoint; }
net::Endpoint Coordinator::http_endpoint() const { return impl_->http_endpoint; }
bool Coordinator::leads() const {
  return impl_->loop.CallBlocking([this] { return impl_->group->leads(); });
}

Result<std::unique_ptr<Coordinator>> Coordinator::Start(const config::Config& config,
                                                        std::shared_ptr<metadata::DirectoryMarker> marker,
                                                        uint64_t reserve_bytes) {
  // Destroyed, and so stopped, on an error below.
  std::unique_ptr<Coordinator> coordinator(new Coordinator(std::make_unique<Impl>(config)));
  coordinator->impl_->marker = std::move(marker);
  coordinator->impl_->reserve_bytes = reserve_bytes;
  TUSK_TRY(coordinator->impl_->Recover());
  TUSK_TRY(coordinator->impl_->Listen());
  LOG(INFO) << "coordinator answers ZooKeeper clients at " << coordinator->client_endpoint().ToString() << ", pages at "
            << coordinator->http_endpoint().ToString();
  return coordinator;
}

}  // namespace tusk::coordination

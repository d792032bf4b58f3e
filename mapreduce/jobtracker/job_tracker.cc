#include "mapreduce/jobtracker/job_tracker.h"

#include <glog/logging.h>

#include <algorithm>
#include <mutex>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/metadata/directory.h"
#include "common/net/own_address.h"
#include "common/net/socket.h"
#include "common/rpc/leader_client.h"
#include "common/runtime/ticks.h"
#include "common/security/token_follower.h"
#include "dfs/client/admin.h"
#include "dfs/client/users.h"
#include "dfs/protocol/nameservice.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/jobtracker/journal_backup.h"
#include "mapreduce/jobtracker/master_pages.h"
#include "mapreduce/jobtracker/routes.h"
#include "mapreduce/jobtracker/staging.h"
#include "mapreduce/protocol/jobtracker_settings.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::mr {

using namespace jobtracker;  // NOLINT: this file is the folder's main object

namespace {

// The DFS is tried again by whoever needs it; one try must not hold up a stop.
constexpr std::chrono::milliseconds kDfsPatience{5'000};
constexpr std::chrono::milliseconds kNameNodePatience{500};  // with it, of who asks whether this JobTracker is ready
constexpr std::chrono::milliseconds kReportPatience{1000};
constexpr uint64_t kMinJobSegmentBytes = 64 << 10;

JobFinisher::FileSystemSource ConnectLazily(const config::Config& config) {
  const auto connect = [config](const std::string& user) -> Result<std::shared_ptr<dfs::FileSystem>> {
    TUSK_ASSIGN(auto options, dfs::ClientOptions::FromConfig(config));
    options.timeout = std::min(options.timeout, kDfsPatience);
    if (!user.empty()) options.user = user;
    return dfs::FileSystem::Connect(std::move(options));
  };
  return [users = std::make_shared<dfs::Users>(connect)](const std::string& user) { return users->Find(user); };
}

// A program that embeds a JobTracker may have loaded the section "mapreduce" alone.
template <class Setting>
auto JobTrackerSetting(const config::Config& config, const Setting& setting) {
  return (config.Has(setting) ? config : config::Config::Defaults({kJobTrackerSettings})).Get(setting);
}

Status ReachAnyNameNode(const std::vector<net::Endpoint>& namenodes) {
  Status reached;
  for (const net::Endpoint& namenode : namenodes) {
    reached = net::Socket::Connect(namenode, kNameNodePatience).status();
    if (reached.ok()) break;
  }
  return reached;
}

Result<AdminService::DataNodeSource> ConnectToDataNodeReport(const config::Config& config,
                                                             std::function<Status()> reach_namenode) {
  TUSK_ASSIGN(auto options, dfs::ClientOptions::FromConfig(config));
  options.timeout = std::min(options.timeout, kReportPatience);
  TUSK_ASSIGN(const std::shared_ptr<dfs::Admin> admin, dfs::Admin::Connect(std::move(options)));
  return AdminService::DataNodeSource([admin, reach = std::move(reach_namenode)]() -> Result<std::vector<DataNodeState>> {
    // A request would wait for a NameNode that is down, and a stop would wait for that request.
    TUSK_TRY(reach());
    TUSK_ASSIGN(const dfs::ClusterReport report, admin->Report());
    std::vector<DataNodeState> nodes;
    for (const dfs::NodeReport& one : report.nodes) {
      nodes.push_back({one.node.name, one.node.host, one.admin == dfs::NodeAdminState::kInService});
    }
    return nodes;
  });
}

// All JobTrackers may share one configuration, which then names the host of one of them. Each serves its pages on its own host.
Result<net::Endpoint> OwnPagesAddress(const config::Config& config, const coordination::MasterGroup::Options& group) {
  TUSK_ASSIGN(net::Endpoint pages, net::ParseEndpoint(config.Get(kJobTrackerHttpAddress)));
  const bool is_a_masters = std::ranges::any_of(group.addresses, [&](const auto& master) { return master.host == pages.host; });
  if (is_a_masters) pages.host = group.self.host;
  return pages;
}

}  // namespace

struct JobTracker::Impl {
  Impl(const config::Config& given, Surroundings around)
      : config(given),
        surroundings(std::move(around)),
        directory(config.Get(kJobTrackerDir)),
        access(config),
        loop("jobtracker"),
        pool({"jobtracker-dfs", 4, 4096}),
        tasks(loop),
        client(loop, Named<rpc::Client::Options>()),
        server(loop, Named<rpc::Server::Options>()),
        http(Named<http::HttpServer::Options>()),
        figures(metrics) {}

  template <class Options>
  static Options Named() {
    Options options;
    options.name = "jobtracker";
    return options;
  }

  Status OpenGroup();
  Status LoadState();
  Status Listen();
  Status RepairStaging() const;
  net::RunningJobs JobsWithTokens();
  void Tick();
  Task<void> TickForever();
  void Stop();

  const config::Config config;
  const Surroundings surroundings;
  const std::string directory;
  JobAccess access;
  observe::Metrics metrics;
  LoopThread loop;
  WorkerPool pool;
  TaskGroup tasks;
  rpc::Client client;
  rpc::Server server;
  http::HttpServer http;
  Figures figures;
  std::unique_ptr<metadata::SpaceWatch> space;
  std::unique_ptr<coordination::MasterGroup> group;
  std::unique_ptr<MasterContext> context;
  std::unique_ptr<JobMaster> master;
  std::unique_ptr<TrackerService> trackers;
  net::Endpoint endpoint, http_endpoint;
  std::vector<net::Endpoint> namenodes;  // none where a test brings the file system
  int64_t newest_job_serial = 0;
  std::unique_ptr<security::TokenFollower> token_follower;
  bool is_started = false;
  std::once_flag stopped;
};

Status JobTracker::Impl::OpenGroup() {
  storage::Disk& disk = *surroundings.disk;
  coordination::MasterGroup::Options options;
  options.noun = "JobTracker";
  options.addresses_setting = kJobTrackerAddress.name;
  options.admin_command = "tusk haadmin --jobtracker";
  options.name = "jobtracker";
  options.directory = options.log.directory = directory;
  options.log.group = kJournalGroup;
  // Only whole segments are dropped after a snapshot.
  options.log.segment_bytes =
      std::clamp<uint64_t>(4 * JobTrackerSetting(config, kJobSnapshotBytes), kMinJobSegmentBytes, options.log.segment_bytes);
  options.may_found = surroundings.may_found;
  options.cancelled = surroundings.cancelled;
  TUSK_ASSIGN(options.addresses, rpc::ParseAddressList(config.Get(kJobTrackerAddress)));
  TUSK_ASSIGN(options.self, net::FindOwnEndpoint(options.addresses, JobTrackerSetting(config, kJobTrackerOwnAddress),
                                                 kJobTrackerOwnAddress.name));
  endpoint = options.self;
  TUSK_ASSIGN(http_endpoint, OwnPagesAddress(config, options));
  TUSK_ASSIGN(const bool has_log, metadata::Contains(disk, directory, "meta"));
  TUSK_ASSIGN(const bool has_group, metadata::Contains(disk, directory, "group"));
  if (!has_log) options.log.cluster_id = SecureRandom64() | 1;
  if (has_log && !has_group) TUSK_TRY(AllowLogWithoutPrefix(disk, directory));
  TUSK_ASSIGN(group, coordination::MasterGroup::Open(loop, *surroundings.clock, disk, metrics, std::move(options)));
  space = std::make_unique<metadata::SpaceWatch>(disk, directory, surroundings.reserve_bytes, metrics);
  return OkStatus();
}

Status JobTracker::Impl::LoadState() {
  context = std::make_unique<MasterContext>(MasterContext{loop, *surroundings.clock, pool, client, *group, access, figures});
  context->source = surroundings.file_system ? surroundings.file_system : ConnectLazily(config);
  if (!surroundings.file_system) {
    TUSK_ASSIGN(namenodes, rpc::ParseAddressList(config.Get(dfs::kNameNodeAddress), dfs::kNameNodePort));
  }
  context->reach_namenode = [this] { return ReachAnyNameNode(namenodes); };
  if (!namenodes.empty()) {
    TUSK_ASSIGN(context->datanodes, ConnectToDataNodeReport(config, context->reach_namenode));
  }
  TUSK_ASSIGN(auto queues, ParseQueues(config.Get(kQueues)));
  context->engine = {.heartbeat = config.Get(kHeartbeatInterval),
                     .dead_after = config.Get(kTrackerDeadAfter),
                     .history_ms = config.Get(kJobHistory).count(),
                     .staging = config.Get(kStagingDir),
                     .speculation = config.Get(kSpeculation),
                     .locality_wait = config.Get(kLocalityWait),
                     .queues = std::move(queues),
                     .drain_timeout_ms = JobTrackerSetting(config, kDrainTimeout).count()};
  context->service = {config.Get(kHeartbeatInterval), static_cast<uint32_t>(config.Get(kMaxAttempts)), config.Get(kStagingDir),
                      [this] { return RepairStaging(); },
                      [this] { return space->CheckRoom().WithContext("the JobTracker accepts no new jobs"); }};
  context->history = {config.Get(kHistoryDir),
                      {static_cast<size_t>(config.Get(kHistoryJobs)), config.Get(kHistoryAge)},
                      context->service.repair_staging};
  master = std::make_unique<JobMaster>(*context, *surroundings.disk,
                                       JobMaster::Options{directory, JobTrackerSetting(config, kJobSnapshotBytes)});
  trackers = std::make_unique<TrackerService>(*master);
  const Status loaded = master->Load();
  if (loaded.code() != Code::kCorruption) return loaded;
  return Corruption(loaded.message() + "; move " + directory + " aside, and then start this JobTracker again if it has " +
                    "running peers, and otherwise run `tusk restore BACKUP jobtracker`");
}

Status JobTracker::Impl::Listen() {
  AddJobTrackerMethods(server, metrics, *master, *trackers);
  TUSK_TRY(group->Attach(*master, server));
  if (!namenodes.empty()) {
    token_follower = security::TokenFollower::Start(
        {.namenodes = namenodes, .running_jobs = [this] { return loop.CallBlocking([this] { return JobsWithTokens(); }); }});
  }
  TUSK_TRY(server.Start(endpoint).WithContext("mapreduce.jobtracker_address"));
  endpoint.port = server.port();
  AddJobTrackerPages(http, http_endpoint.host, metrics, *master, *space);
  TUSK_TRY(http.Start(http_endpoint).WithContext("mapreduce.jobtracker_http_address"));
  http_endpoint.port = http.port();
  const net::Endpoint pages{http_endpoint.host == "0.0.0.0" ? endpoint.host : http_endpoint.host, http_endpoint.port};
  TUSK_TRY(group->Start(endpoint, pages.ToString()));
  is_started = true;
  tasks.Spawn(TickForever());
  return OkStatus();
}

// Only the leader reports jobs, because a standby's table may be behind. The newest serial number is kept, because the table forgets
// old jobs.
net::RunningJobs JobTracker::Impl::JobsWithTokens() {
  if (master->leadership() == nullptr) return {};
  const auto serial_of = [](const std::string& id) {
    const auto serial = net::JobSerial(id);
    return serial.ok() ? *serial : 0;
  };
  const JobTable& table = master->engine().table();
  net::RunningJobs jobs;
  jobs.newest = std::max(newest_job_serial, serial_of("job_" + std::to_string(table.identifier()) + "_0"));
  for (const auto& [index, job] : table.by_age()) {
    const int64_t serial = serial_of(job->id);
    jobs.newest = std::max(jobs.newest, serial);
    if (!IsFinished(job->phase)) jobs.serials.insert(serial);
  }
  newest_job_serial = jobs.newest;
  return jobs;
}

void JobTracker::Impl::Tick() {
  master->Tick();
  figures.Set(master->engine(), group->term());
  space->Update();
  group->SetUnfit(space->reason());
  const coordination::MasterStatus status = group->status();
  std::vector<std::string> members;
  for (const coordination::MasterMember& member : status.members) members.push_back(member.address);
  trackers->SetMasters(std::move(members));
}

Task<void> JobTracker::Impl::TickForever() {
  using std::chrono::milliseconds;
  const milliseconds pause = std::clamp(config.Get(kHeartbeatInterval) / 2, milliseconds(10), milliseconds(500));
  for (;;) {
    const Status slept = co_await SleepFor(UntilNextTick(pause));
    if (!slept.ok()) co_return;
    Tick();
  }
}

Status JobTracker::Impl::RepairStaging() const {
  TUSK_ASSIGN(auto fs, context->source(""));
  TUSK_TRY(OpenStagingToAll(*fs, context->engine.staging));
  // The history directory is inside by default, and another user must not be the one to create it. The keeper reports errors.
  if (!context->history.folder.empty()) (void)history::PrepareFolder(*fs, context->history.folder);
  return OkStatus();
}

void JobTracker::Impl::Stop() {
  std::call_once(stopped, [this] {
    if (is_started) group->HandOverBeforeStop();
    tasks.CancelAndWait();
    // Held requests are answered before their connections close.
    if (master != nullptr) loop.CallBlocking([this] { master->OnStepDown(); });
    http.Stop();
    server.Stop();
    token_follower.reset();
    if (group != nullptr) group->Stop();
    if (master != nullptr) master->Stop();
    client.Stop();
    pool.Stop();
    // Closes the log, so that another JobTracker can use the directory.
    trackers.reset();
    master.reset();
    group.reset();
    loop.Stop();
  });
}

JobTracker::JobTracker(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
JobTracker::~JobTracker() { Stop(); }
void JobTracker::Stop() { impl_->Stop(); }
net::Endpoint JobTracker::endpoint() const { return impl_->endpoint; }
net::Endpoint JobTracker::http_endpoint() const { return impl_->http_endpoint; }
uint64_t JobTracker::epoch() const {
  return impl_->group == nullptr ? 0 : impl_->loop.CallBlocking([this] { return impl_->group->term(); });
}
bool JobTracker::is_active() const {
  return impl_->master != nullptr && impl_->loop.CallBlocking([this] { return impl_->master->leadership() != nullptr; });
}

Result<std::unique_ptr<JobTracker>> JobTracker::Start(const config::Config& config) { return Start(config, Surroundings{}); }

Result<std::unique_ptr<JobTracker>> JobTracker::Start(const config::Config& config, Surroundings surroundings) {
  if (config.Get(kJobTrackerDir).empty()) {
    return InvalidArgument("mapreduce.jobtracker_dir is not set; name the folder of the JobTracker's journal");
  }
  // Destroyed, and so stopped, on an error below.
  std::unique_ptr<JobTracker> tracker(new JobTracker(std::make_unique<Impl>(config, std::move(surroundings))));
  TUSK_TRY(tracker->impl_->OpenGroup());
  TUSK_TRY(tracker->impl_->LoadState());
  TUSK_TRY(tracker->impl_->Listen());
  LOG(INFO) << "JobTracker answers at " << tracker->endpoint().ToString() << ", pages at " << tracker->http_endpoint().ToString()
            << ", epoch " << tracker->epoch();
  return tracker;
}

}  // namespace tusk::mr

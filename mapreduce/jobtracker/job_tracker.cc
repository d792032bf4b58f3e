#include "mapreduce/jobtracker/job_tracker.h"

#include <glog/logging.h>

#include <algorithm>
#include <atomic>
#include <mutex>

#include "common/base/try.h"
#include "common/http/http_server.h"
#include "common/http/monitoring_targets.h"
#include "common/metadata/space_watch.h"
#include "common/net/socket.h"
#include "common/observe/metrics.h"
#include "common/rpc/client.h"
#include "common/rpc/server.h"
#include "common/runtime/task_group.h"
#include "common/runtime/worker_pool.h"
#include "common/security/token_follower.h"
#include "coordination/log/log_metrics.h"
#include "dfs/client/users.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/jobtracker/history_keeper.h"
#include "mapreduce/jobtracker/job_record.h"
#include "mapreduce/jobtracker/journal_backup.h"
#include "mapreduce/jobtracker/pages.h"
#include "mapreduce/jobtracker/service.h"
#include "mapreduce/jobtracker/staging.h"
#include "mapreduce/jobtracker/stream_driver.h"
#include "mapreduce/jobtracker/web/job_pages.h"
#include "mapreduce/jobtracker/web/stream_section.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::mr {

using namespace jobtracker;  // NOLINT: this file is the folder's main object

namespace {

// The DFS is tried again by whoever needs it; one try must not hold up a stop.
constexpr std::chrono::milliseconds kDfsPatience{5'000};
constexpr std::chrono::milliseconds kNameNodePatience{500};  // with it, of who asks whether this JobTracker is ready
constexpr uint16_t kNameNodePort = 8020;
constexpr std::chrono::minutes kDropInterval{1};
constexpr std::chrono::milliseconds kStagingPause{100};  // until the DFS answers
constexpr std::chrono::milliseconds kRightsPause{1000};  // until somebody has given the right to make the staging folder
constexpr std::chrono::milliseconds kStagingCheckInterval{5'000};

JobFinisher::FileSystemSource ConnectLazily(const config::Config& config) {
  const auto connect = [config](const std::string& user) -> Result<std::shared_ptr<dfs::FileSystem>> {
    TUSK_ASSIGN(auto options, dfs::ClientOptions::FromConfig(config));
    options.timeout = std::min(options.timeout, kDfsPatience);
    if (!user.empty()) options.user = user;
    return dfs::FileSystem::Connect(std::move(options));
  };
  return [users = std::make_shared<dfs::Users>(connect)](const std::string& user) { return users->Find(user); };
}

HistoryKeeper::Options HistoryOptions(const config::Config& config) {
  return {config.Get(kHistoryDir), {static_cast<size_t>(config.Get(kHistoryJobs)), config.Get(kHistoryAge)}};
}

}  // namespace

struct JobTracker::Impl {
  Impl(const config::Config& config, Surroundings given, std::unique_ptr<observe::Metrics> figures_of_log,
       std::unique_ptr<coordination::Log> log)
      : surroundings(std::move(given)),
        clock(*surroundings.clock),
        staging(config.Get(kStagingDir)),
        history_folder(config.Get(kHistoryDir)),
        source(surroundings.file_system ? surroundings.file_system : ConnectLazily(config)),
        access(config),
        metrics_owner(std::move(figures_of_log)),
        loop("jobtracker"),
        pool({"jobtracker-dfs", 4, 4096}),
        tasks(loop),
        client(loop, ClientOptions()),
        server(loop, ServerOptions()),
        journal(loop, std::move(log), clock),
        http(HttpOptions()),
        figures(metrics),
        space(*surroundings.disk, config.Get(kJobTrackerDir), surroundings.reserve_bytes, metrics) {}

  static rpc::Client::Options ClientOptions() {
    rpc::Client::Options options;
    options.name = "jobtracker";
    return options;
  }
  static rpc::Server::Options ServerOptions() {
    rpc::Server::Options options;
    options.name = "jobtracker";
    return options;
  }
  static http::HttpServer::Options HttpOptions() {
    http::HttpServer::Options options;
    options.name = "jobtracker";
    return options;
  }

  Status Recover(const config::Config& config);
  Status Listen(const config::Config& config);
  void KeepHistory(const config::Config& config);
  Task<void> KeepHistoryForever();
  std::optional<history::JobRecord> Snapshot(const std::string& id) const;
  std::vector<EndedJob> EndedJobs() const;
  net::RunningJobs JobsWithTokens();
  void AddPages();
  std::vector<http::MonitoringTarget> ToMonitor();
  Task<Status> SendBackupChunk(metadata::wire::ChunkRequest::Reader request, metadata::wire::ChunkReply::Builder reply);
  Task<void> TickForever();
  Status RepairStaging();
  Task<void> KeepStagingOpen();
  void Stop();

  const Surroundings surroundings;
  const Clock& clock;
  const std::string staging, history_folder;
  const JobFinisher::FileSystemSource source;
  JobAccess access;
  const std::unique_ptr<observe::Metrics> metrics_owner;  // the log counts, too
  observe::Metrics& metrics = *metrics_owner;
  LoopThread loop;
  WorkerPool pool;
  TaskGroup tasks;
  rpc::Client client;
  rpc::Server server;
  Journal journal;
  std::unique_ptr<Engine> engine;
  std::unique_ptr<TrackerLinks> links;
  std::unique_ptr<JobFinisher> finisher;
  std::unique_ptr<Shell> shell;
  std::unique_ptr<HistoryKeeper> keeper;
  std::unique_ptr<Service> service;
  http::HttpServer http;
  Figures figures;
  metadata::SpaceWatch space;
  net::Endpoint endpoint, http_endpoint;
  std::optional<net::Endpoint> namenode;  // none where a test brings the file system
  std::chrono::milliseconds tick{100};
  coordination::LogIndex dropped_below = 0;
  TimePoint next_drop{};
  uint64_t epoch = 0;
  int64_t newest_job_serial = 0;
  std::unique_ptr<security::TokenFollower> token_follower;
  std::atomic<bool> staging_prepared = false;
  std::once_flag stopped;
};

Status JobTracker::Impl::Recover(const config::Config& config) {
  TUSK_ASSIGN(epoch, journal.BeginTerm());
  const auto heartbeat = config.Get(kHeartbeatInterval);
  tick = std::clamp(heartbeat / 2, std::chrono::milliseconds(10), std::chrono::milliseconds(500));
  TUSK_ASSIGN(auto queues, ParseQueues(config.Get(kQueues)));
  engine =
      std::make_unique<Engine>(Engine::Options{epoch, heartbeat, config.Get(kTrackerDeadAfter), config.Get(kJobHistory).count(),
                                               staging, config.Get(kSpeculation), config.Get(kLocalityWait), std::move(queues)});
  TUSK_TRY(journal.Replay([this](auto index, auto term, const Entry& entry) { engine->Replay(index, term, entry); }));
  links = std::make_unique<TrackerLinks>(
      tasks, client, epoch, [this](const std::string& tracker, const std::vector<AttemptId>& attempts, const Status& why) {
        engine->LaunchFailed(tracker, attempts, why);
        shell->Pump();
      });
  finisher = std::make_unique<JobFinisher>(tasks, pool, *links, source, [this](const std::string& job, const Status& status) {
    engine->Published(job, status);
    shell->Pump();
  });
  shell = std::make_unique<Shell>(loop, clock, *engine, journal, *links, *finisher, staging);
  KeepHistory(config);
  journal.Run([this](auto index, auto term, const Entry& entry) { engine->Applied(index, term, entry); },
              [this] { shell->Pump(); });
  // Ids of this term's jobs must differ from all earlier ones, also when the clock went back.
  const uint64_t now = static_cast<uint64_t>(clock.WallMillis() / 1000);
  const auto& table = engine->table();
  Started started{std::max(now, table.identifier() + 1), {table.trackers().begin(), table.trackers().end()}};
  return loop.RunBlocking([](Impl* self, Started fact) -> Task<Status> {
    self->engine->Propose(std::move(fact));
    TUSK_CO_TRY(co_await self->shell->PumpAndWait());
    self->engine->Begin(self->clock.Now());
    self->shell->Pump();
    co_return OkStatus();
  }(this, std::move(started)));
}

void JobTracker::Impl::KeepHistory(const config::Config& config) {
  keeper = std::make_unique<HistoryKeeper>(HistoryOptions(config), loop, clock, pool, journal, source,
                                           [this](const std::string& id) { return Snapshot(id); });
  shell->OnJobEnded([this](const std::string& job, auto last) {
    keeper->Ended(job, last);
    if (const Job* ended = engine->table().Find(job)) figures.Ended(*ended);
  });
}

// The history of jobs from before a restart names their TaskTrackers: these register first.
Task<void> JobTracker::Impl::KeepHistoryForever() {
  while (engine->waiting_for_trackers()) {
    const Status slept = co_await SleepFor(std::chrono::milliseconds(100));
    if (!slept.ok()) co_return;
  }
  co_await keeper->RunForever(EndedJobs());
}

std::optional<history::JobRecord> JobTracker::Impl::Snapshot(const std::string& id) const {
  const Job* job = engine->table().Find(id);
  return job == nullptr ? std::nullopt : std::optional(RecordOf(*engine, *job));
}

std::vector<EndedJob> JobTracker::Impl::EndedJobs() const {
  std::vector<EndedJob> ended;
  for (const auto& [index, job] : engine->table().by_age()) {
    if (IsFinished(job->phase)) ended.push_back({job->id, job->finished_ms});
  }
  return ended;
}

// The newest serial number is kept, because the table forgets old jobs.
net::RunningJobs JobTracker::Impl::JobsWithTokens() {
  const auto serial_of = [](const std::string& id) {
    const auto serial = net::JobSerial(id);
    return serial.ok() ? *serial : 0;
  };
  net::RunningJobs jobs;
  jobs.newest = std::max(newest_job_serial, serial_of("job_" + std::to_string(engine->table().identifier()) + "_0"));
  for (const auto& [index, job] : engine->table().by_age()) {
    const int64_t serial = serial_of(job->id);
    jobs.newest = std::max(jobs.newest, serial);
    if (!IsFinished(job->phase)) jobs.serials.insert(serial);
  }
  newest_job_serial = jobs.newest;
  return jobs;
}

Status JobTracker::Impl::Listen(const config::Config& config) {
  TUSK_ASSIGN(endpoint, net::ParseEndpoint(config.Get(kJobTrackerAddress)));
  TUSK_ASSIGN(http_endpoint, net::ParseEndpoint(config.Get(kJobTrackerHttpAddress)));
  if (!surroundings.file_system) {
    TUSK_ASSIGN(namenode, net::ParseEndpoint(config.Get(dfs::kNameNodeAddress), kNameNodePort));
    token_follower = security::TokenFollower::Start(
        {.namenodes = {*namenode}, .running_jobs = [this] { return loop.CallBlocking([this] { return JobsWithTokens(); }); }});
  }
  Service::Options options{config.Get(kHeartbeatInterval), static_cast<uint32_t>(config.Get(kMaxAttempts)), staging,
                           [this] { return RepairStaging(); }};
  options.check_room = [this] { return space.CheckRoom().WithContext("the JobTracker accepts no new jobs"); };
  service = std::make_unique<Service>(std::move(options), loop, *shell, pool, source, access);
  server.Handle(kBackUpJournal,
                [this](const rpc::CallContext&, auto request, auto reply) { return SendBackupChunk(request, reply); });
  service->AddTo(server, metrics);
  TUSK_TRY(server.Start(endpoint).WithContext("mapreduce.jobtracker_address"));
  endpoint.port = server.port();
  AddPages();
  TUSK_TRY(http.Start(http_endpoint).WithContext("mapreduce.jobtracker_http_address"));
  http_endpoint.port = http.port();
  tasks.Spawn(TickForever());
  tasks.Spawn(KeepStagingOpen());
  tasks.Spawn(KeepHistoryForever());
  return OkStatus();
}

void JobTracker::Impl::AddPages() {
  http::DaemonPages pages;
  pages.title = "JobTracker";
  pages.metrics = &metrics;
  const auto ready = [this]() -> Status {
    TUSK_TRY(space.CheckRoom());
    if (!staging_prepared) return Unavailable("the DFS has not answered yet: " + staging + " is not ready for jobs");
    if (!namenode) return OkStatus();
    return net::Socket::Connect(*namenode, kNameNodePatience)
        .status()
        .WithContext("no job can begin or end without the NameNode");
  };
  pages.ready = ready;
  http::AddDaemonPages(http, std::move(pages));
  http.Route("GET", "/status.json", [this](const http::Request& request) {
    const Viewer viewer = access.ViewerOf(request.user);
    std::string status = loop.CallBlocking([&] { return StatusJson(*engine, clock.WallMillis(), viewer); });
    auto response = http::Response::Json(space.AddToStatus(std::move(status)));
    response.headers["Cache-Control"] = "no-store";
    return response;
  });
  http::AddMonitoringTargets(http, [this] { return ToMonitor(); });
  JobPagesSource jobs;
  jobs.listing = [this, ready] {
    JobListing listing = loop.CallBlocking([this] { return ListJobs(*engine, clock.WallMillis()); });
    listing.ready = ready();
    return listing;
  };
  jobs.record = [this](const std::string& id, const std::string& caller) -> Result<history::JobRecord> {
    auto known = loop.CallBlocking([this, &id] { return Snapshot(id); });
    if (!known) {
      TUSK_ASSIGN(const auto fs, source(""));
      TUSK_ASSIGN(known, history::ReadRecord(*fs, history_folder, id));
    }
    TUSK_TRY(access.Check(caller, known->job.user, "see " + id));
    return *std::move(known);
  };
  jobs.now_ms = [this] { return clock.WallMillis(); };
  jobs.stream = [this](const history::JobRecord& record) -> std::string {
    if (!IsStream(record.job.arguments) || record.job.outcome != history::Outcome::kRunning) return {};
    const auto files = source(record.job.user);
    const auto status = files.ok() ? AskDriver(record, **files) : Result<stream::StreamStatus>(files.status());
    return status.ok() ? StreamSection(*status) : StreamSection(status.status());
  };
  AddJobPages(http, std::move(jobs));
}

std::vector<http::MonitoringTarget> JobTracker::Impl::ToMonitor() {
  std::vector<http::MonitoringTarget> targets{{.job = "jobtracker", .pages = {http_endpoint.host, http.port()}}};
  std::vector<history::JobRecord> streams;
  loop.CallBlocking([&] {
    for (const auto& [name, tracker] : engine->trackers().all()) {
      targets.push_back({.job = "tasktracker", .pages = {tracker.host, tracker.http_port}, .node = name});
    }
    for (const auto& [index, job] : engine->table().by_age()) {
      if (job->phase == JobPhase::kRunning && IsStream(job->spec.arguments)) streams.push_back(RecordOf(*engine, *job));
    }
  });
  for (const history::JobRecord& record : streams) {
    const auto files = source(record.job.user);
    const auto driver = files.ok() ? FindDriver(record, **files) : Result<net::Endpoint>(files.status());
    if (driver.ok()) targets.push_back({.job = "stream", .pages = *driver, .stream = record.job.name});
    // A DFS that is away is waited for once, not for each stream.
    if (IsRetryable(driver.status().code()) || driver.status().code() == Code::kDeadlineExceeded) break;
  }
  return targets;
}

Task<Status> JobTracker::Impl::SendBackupChunk(metadata::wire::ChunkRequest::Reader request,
                                               metadata::wire::ChunkReply::Builder reply) {
  const bool first = request.getPosition() == 0;
  const coordination::LogIndex from = first ? engine->table().keep_from() : request.getPosition();
  const coordination::LogIndex last = first ? journal.applied() : request.getIndex();
  const Result<JournalChunk> chunk =
      co_await pool.Run([this, from, last] { return ReadJournalChunk(journal.log(), from, last); });
  TUSK_CO_TRY(chunk.status());
  reply.setIndex(last);
  reply.setData({reinterpret_cast<const kj::byte*>(chunk->data.data()), chunk->data.size()});
  reply.setNext(chunk->next);
  co_return OkStatus();
}

Task<void> JobTracker::Impl::TickForever() {
  for (;;) {
    const Status slept = co_await SleepFor(tick);
    if (!slept.ok()) co_return;
    engine->Tick(clock.Now(), clock.WallMillis());
    shell->Pump();
    figures.Set(*engine);
    space.Update();
    const auto keep_from = engine->table().keep_from();
    if (keep_from > dropped_below && clock.Now() >= next_drop) {
      dropped_below = keep_from;
      next_drop = clock.Now() + kDropInterval;
      (void)pool.TrySubmit([this, keep_from] { journal.DropBelow(keep_from); });
    }
  }
}

Status JobTracker::Impl::RepairStaging() {
  TUSK_ASSIGN(auto fs, source(""));
  TUSK_TRY(OpenStagingToAll(*fs, staging));
  // The history directory is inside by default, and another user must not be the one to create it. The keeper reports errors.
  if (!history_folder.empty()) (void)history::PrepareFolder(*fs, history_folder);
  return OkStatus();
}

Task<void> JobTracker::Impl::KeepStagingOpen() {
  bool was_open = false, has_warned = false;
  for (;;) {
    const Status opened = co_await pool.Run([this, was_open]() -> Status {
      if (!was_open) return RepairStaging();
      // A request would wait for a NameNode that is down, and a stop would wait for that request.
      if (namenode && !net::Socket::Connect(*namenode, kNameNodePatience).ok()) return OkStatus();
      TUSK_ASSIGN(auto fs, source(""));
      if (!IsStagingIntact(*fs, staging)) return RepairStaging();
      DeleteAbandonedJobDirectories(*fs, staging, [this](const std::string& job) {
        return loop.CallBlocking([&] { return service->IsAbandonedId(job); });
      });
      return OkStatus();
    });
    const bool away = IsRetryable(opened.code()) || opened.code() == Code::kDeadlineExceeded;
    if (!away) {
      staging_prepared = true;
      was_open = opened.ok();
      LOG_IF(WARNING, !was_open && !has_warned) << "other users than this JobTracker's may not be able to submit jobs: " << opened
                                                << "; let the superuser make " << staging << " with mode 1777, or /tmp";
      has_warned = !was_open;
    }
    const auto pause = was_open ? kStagingCheckInterval : away ? kStagingPause : kRightsPause;
    const Status slept = co_await SleepFor(pause);
    if (!slept.ok()) co_return;
  }
}

void JobTracker::Impl::Stop() {
  std::call_once(stopped, [this] {
    if (shell != nullptr) loop.CallBlocking([this] { shell->Stop(); });
    http.Stop();
    server.Stop();
    token_follower.reset();
    tasks.CancelAndWait();
    client.Stop();
    pool.Stop();
    journal.Close();
    loop.Stop();
  });
}

JobTracker::JobTracker(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
JobTracker::~JobTracker() { Stop(); }
void JobTracker::Stop() { impl_->Stop(); }
net::Endpoint JobTracker::endpoint() const { return impl_->endpoint; }
net::Endpoint JobTracker::http_endpoint() const { return impl_->http_endpoint; }
uint64_t JobTracker::epoch() const { return impl_->epoch; }

Result<std::unique_ptr<JobTracker>> JobTracker::Start(const config::Config& config) { return Start(config, Surroundings{}); }

Result<std::unique_ptr<JobTracker>> JobTracker::Start(const config::Config& config, Surroundings surroundings) {
  coordination::Log::Options options;
  options.directory = config.Get(kJobTrackerDir);
  options.group = kJournalGroup;
  if (options.directory.empty()) {
    return InvalidArgument("mapreduce.jobtracker_dir is not set; name the folder of the JobTracker's journal");
  }
  auto metrics = std::make_unique<observe::Metrics>();
  options.persisted = coordination::CountLogSyncs(*metrics);
  TUSK_ASSIGN(auto log, coordination::Log::Open(*surroundings.disk, options));
  // Destroyed, and so stopped, on an error below.
  std::unique_ptr<JobTracker> tracker(
      new JobTracker(std::make_unique<Impl>(config, std::move(surroundings), std::move(metrics), std::move(log))));
  TUSK_TRY(tracker->impl_->Recover(config));
  TUSK_TRY(tracker->impl_->Listen(config));
  LOG(INFO) << "JobTracker answers at " << tracker->endpoint().ToString() << ", pages at " << tracker->http_endpoint().ToString()
            << ", epoch " << tracker->epoch();
  return tracker;
}

}  // namespace tusk::mr

#include "mapreduce/tasktracker/task_tracker.h"

#include <unistd.h>

#include <glog/logging.h>

#include <algorithm>
#include <mutex>
#include <set>

#include "common/base/json_writer.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/http/http_server.h"
#include "common/net/wire_security.h"
#include "common/observe/logging.h"
#include "common/observe/metrics.h"
#include "common/runtime/loop_thread.h"
#include "common/runtime/ticks.h"
#include "dfs/client/users.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/client/setting_flags.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/protocol/tasktracker_settings.h"
#include "mapreduce/shuffle/shuffle_server.h"
#include "mapreduce/tasktracker/job_trackers.h"
#include "mapreduce/tasktracker/log_page.h"
#include "mapreduce/tasktracker/memory_guard.h"
#include "mapreduce/tasktracker/service.h"
#include "mapreduce/tasktracker/task_disks.h"
#include "mapreduce/tasktracker/task_isolation.h"

namespace tusk::mr {

using namespace tasktracker;  // NOLINT: this file is the folder's main object

namespace {

constexpr std::chrono::milliseconds kTaskDfsPatience{20'000};
constexpr std::chrono::minutes kFilePruneInterval{10};
constexpr std::chrono::milliseconds kGuardInterval{100};

uint64_t MachineMemory() {
  return static_cast<uint64_t>(::sysconf(_SC_PHYS_PAGES)) * static_cast<uint64_t>(::sysconf(_SC_PAGESIZE));
}

Runner::FileSystemSource ConnectForTasks(const config::Config& config) {
  const auto connect = [config](const std::string& user) -> Result<std::shared_ptr<dfs::FileSystem>> {
    TUSK_ASSIGN(auto options, dfs::ClientOptions::FromConfig(config));
    options.timeout = std::min(options.timeout, kTaskDfsPatience);
    options.host = config.Get(kTrackerHost);
    if (!user.empty()) options.user = user;
    return dfs::FileSystem::Connect(std::move(options));
  };
  return [users = std::make_shared<dfs::Users>(connect)](const std::string& user) { return users->Find(user); };
}

std::vector<std::string> HostArguments(const config::Config& config, const net::Endpoint& tracker) {
  std::vector<std::string> arguments{"--tusk-task-host"};
  arguments.insert(arguments.end(), {"--tracker", tracker.ToString(), "--host", tracker.host, "--rack", config.Get(dfs::kRack)});
  return arguments;
}

}  // namespace

struct TaskTracker::Impl {
  Impl(const config::Config& given, Surroundings around, std::unique_ptr<TaskDisks> opened)
      : config(given),
        surroundings(std::move(around)),
        clock(*surroundings.clock),
        source(surroundings.file_system ? surroundings.file_system : ConnectForTasks(config)),
        loop("tasktracker"),
        disks(std::move(opened)),
        pool({"tasktracker", 1, 4096}),
        tasks(loop),
        client(loop, Named<rpc::Client::Options>()),
        server(loop, Named<rpc::Server::Options>()),
        http(Named<http::HttpServer::Options>()),
        shuffle(ShuffleOptions(),
                [this](const std::string& job, uint32_t map, uint32_t attempt) { return Locate(job, map, attempt); }),
        running(metrics.Gauge("tusk_tasktracker_running_attempts", "Attempts that run.")),
        hosts(metrics.Gauge("tusk_tasktracker_task_hosts", "Jobs with a process here.")),
        launched(metrics.Gauge("tusk_tasktracker_known_attempts", "Attempts of jobs that have not ended.")),
        shuffled(metrics.Gauge("tusk_tasktracker_shuffle_sent_bytes", "Map output sent to reducers.")),
        segments(metrics.Gauge("tusk_tasktracker_shuffle_sent_segments", "Segments sent, one for each map and reducer.")) {}

  template <class Options>
  static Options Named() {
    Options options;
    options.name = "tasktracker";
    return options;
  }

  ShuffleServer::Options ShuffleOptions();
  Status Start();
  void StartRunners();
  void AddPages();
  std::string StatusJson(const Viewer& viewer) const;
  void TrimLogs();
  Result<OutputPlace> Locate(const std::string& job, uint32_t map, uint32_t attempt) const;
  Task<void> SweepForever();
  Task<void> GuardForever();
  Task<void> Fail(AttemptId id, std::string message);
  Task<void> ForgetQuietly(std::string job);
  size_t CountHosts() const;
  void Stop();

  const config::Config config;
  const Surroundings surroundings;
  const Clock& clock;
  const Runner::FileSystemSource source;
  JobAccess access{config};
  observe::Metrics metrics;
  LoopThread loop;
  const std::unique_ptr<TaskDisks> disks;
  WorkerPool pool;
  TaskGroup tasks;
  rpc::Client client;
  rpc::Server server;
  http::HttpServer http;
  ShuffleServer shuffle;
  AttemptTable table;
  std::unique_ptr<TaskIsolation> isolation;
  // The attempts whose logs were trimmed after their end.
  std::set<AttemptId> trimmed;
  std::unique_ptr<EpochFence> fence;
  std::unique_ptr<JobTrackers> jobtrackers;
  MemoryGuard memory{pool, clock};
  Wakeup launch{loop.context()};
  bool is_idle = true;
  std::unique_ptr<tasktracker::Service> service;
  net::Endpoint endpoint, http_endpoint, shuffle_endpoint;
  std::string name;
  observe::Gauge& running;
  observe::Gauge& hosts;
  observe::Gauge& launched;
  observe::Gauge& shuffled;
  observe::Gauge& segments;
  std::once_flag stopped;
};

ShuffleServer::Options TaskTracker::Impl::ShuffleOptions() {
  ShuffleServer::Options options;
  options.directories = ParseTaskDirectories(config.Get(kTrackerDir)).value();
  options.owner_of = [this](const std::string& job) { return loop.CallBlocking([this, &job] { return disks->UserOf(job); }); };
  return options;
}

void TaskTracker::Impl::StartRunners() {
  const auto news = [this] { jobtrackers->News(); };
  Runner::Options options;
  options.host_arguments = [this] { return HostArguments(config, endpoint); };
  options.setting_flags = [this](const std::string& binary) { return SettingFlagsFor(binary, config); };
  options.environment = VariablesOfAllTasks(config);
  options.isolation = isolation.get();
  options.memory_groups = config.Get(kCgroup);
  options.log_url = "http://" + http_endpoint.ToString() + "/logs/";
  options.task_memory = config.Get(kTaskMemory);
  options.fail = [this](const AttemptId& id, const std::string& message) { tasks.Spawn(Fail(id, message)); };
  const auto make_runner = [this, options, news](WorkerPool& own_pool, JobFiles& files) {
    return std::make_unique<Runner>(options, loop, tasks, own_pool, *jobtrackers, files, table, clock, source, news);
  };
  disks->Start({tasks, table, clock, news, make_runner});
}

Status TaskTracker::Impl::Start() {
  TUSK_ASSIGN(isolation, TaskIsolation::Open(config));
  if (isolation != nullptr) {
    metrics.Gauge("tusk_tasktracker_isolation_gaps", "Ways in which tasks are not confined; /status.json describes them.")
        .Set(static_cast<double>(isolation->gaps().size()));
  }
  TUSK_ASSIGN(auto masters, rpc::ParseAddressList(config.Get(kJobTrackerAddress)));
  jobtrackers = std::make_unique<JobTrackers>(std::move(masters), tasks, client);
  const auto new_leader = [this] { jobtrackers->ReportToAll(); };
  const auto directories = [this] { return disks->WorkingDirectories(); };
  TUSK_ASSIGN(fence, EpochFence::Open(storage::Disk::Posix(), directories, new_leader));
  const std::string host = config.Get(kTrackerHost);
  shuffle_endpoint = {host, static_cast<uint16_t>(config.Get(kShufflePort))};
  TUSK_TRY(shuffle.Start(shuffle_endpoint).WithContext("mapreduce.shuffle_port"));
  shuffle_endpoint.port = shuffle.port();
  http_endpoint = {host, static_cast<uint16_t>(config.Get(kTrackerHttpPort))};
  AddPages();
  TUSK_TRY(http.Start(http_endpoint).WithContext("mapreduce.tasktracker_http_port"));
  http_endpoint.port = http.port();

  endpoint = {host, static_cast<uint16_t>(config.Get(kTrackerPort))};
  loop.CallBlocking([this] { StartRunners(); });  // The shuffle server already asks the loop about them.
  tasktracker::Service::Listener listener;
  listener.news = [this] { jobtrackers->News(); };
  listener.launched = [this] {
    if (std::exchange(is_idle, false)) launch.NotifyAll();
  };
  listener.fail = [this](AttemptId id, std::string message) { return Fail(std::move(id), std::move(message)); };
  listener.forget = [this](std::string job) { return disks->Forget(std::move(job)); };
  service = std::make_unique<tasktracker::Service>(*jobtrackers, *fence, table, *disks, clock, std::move(listener));
  service->AddTo(server);
  TUSK_TRY(server.Start(endpoint).WithContext("mapreduce.tasktracker_port"));

  const uint16_t port = server.port();
  name = config.Get(dfs::kNodeName).empty() ? host + ":" + std::to_string(port) : config.Get(dfs::kNodeName);
  Reporter::Identity identity{name,
                              host,
                              config.Get(dfs::kRack),
                              port,
                              http_endpoint.port,
                              shuffle_endpoint.port,
                              static_cast<uint32_t>(config.Get(kMapSlots)),
                              static_cast<uint32_t>(config.Get(kReduceSlots)),
                              SecureRandom64(),
                              config.Get(kTrackerMemory) != 0 ? config.Get(kTrackerMemory) : MachineMemory()};
  const auto forget = [this](const std::string& job) { tasks.Spawn(ForgetQuietly(job)); };
  loop.CallBlocking([&] {
    endpoint.port = port;
    jobtrackers->Start({std::move(identity), config.Get(kHeartbeatInterval), loop, clock, client, table, *fence, forget,
                        [this] { return disks->health(); }});
  });
  tasks.Spawn(SweepForever());
  tasks.Spawn(GuardForever());
  return OkStatus();
}

Result<OutputPlace> TaskTracker::Impl::Locate(const std::string& job, uint32_t map, uint32_t attempt) const {
  if (!IsJobId(job)) return InvalidArgument("\"" + job.substr(0, 100) + "\" is not a job id");
  // Before its end an attempt has no file in this place; the shuffle server answers kNotFound.
  return disks->PlaceOf({{job, TaskKind::kMap, map}, attempt});
}

void TaskTracker::Impl::AddPages() {
  http::DaemonPages pages;
  pages.title = "TaskTracker " + config.Get(dfs::kNodeName);
  pages.metrics = &metrics;
  pages.ready = [this]() -> Status {
    const Status contact = loop.CallBlocking([this] { return jobtrackers->contact(); });
    return contact.WithContext("no contact with the JobTracker at " + config.Get(kJobTrackerAddress));
  };
  // The front page is made from this, without a look at who asks.
  pages.status_json = [this] {
    const Viewer anybody{.is_administrator = net::WireSecurity::InUse() == nullptr};
    return loop.CallBlocking([&] { return StatusJson(anybody); });
  };
  http::AddDaemonPages(http, std::move(pages));
  http.Route("GET", "/status.json", [this](const http::Request& request) {
    const Viewer viewer = access.ViewerOf(request.user);
    auto response = http::Response::Json(loop.CallBlocking([&] { return StatusJson(viewer); }));
    response.headers["Cache-Control"] = "no-store";
    return response;
  });
  http.Route("GET", "/logs/",
             [this](const http::Request& request) { return ServeTaskLog(disks->WorkingLogs(), access, request); });
}

std::string TaskTracker::Impl::StatusJson(const Viewer& viewer) const {
  return JsonObject([&](JsonWriter& json) {
    json.Add("service", "tasktracker", "name", name, "endpoint", endpoint.ToString(), "shuffle", shuffle_endpoint.ToString());
    json.Add("registered", jobtrackers->registered(), "epoch", fence->highest(), "running", table.CountRunning());
    json.Add("task_hosts", CountHosts());
    json.AddUnlessEmpty("disk_problem", disks->health().problem);
    if (isolation != nullptr) json.Array("isolation_gaps", isolation->gaps());
    json.Array("attempts", [&] {
      size_t known = 0;
      for (const AttemptId& id : table.All()) {
        static constexpr const char* kStates[] = {"LAUNCHING", "RUNNING", "DONE", "FAILED", "KILLED"};
        const Attempt& attempt = *table.Find(id);
        if (++known > 1000) break;
        const bool is_visible = viewer.MaySee(disks->UserOf(id.task.job));
        json.Object("id", id.ToString(), "state", kStates[static_cast<size_t>(attempt.state)], "percent",
                    static_cast<int>(100 * attempt.progress), "message", is_visible ? attempt.message : std::string());
      }
    });
  });
}

size_t TaskTracker::Impl::CountHosts() const {
  size_t count = 0;
  for (const Runner* runner : disks->runners()) count += runner->host_count();
  return count;
}

Task<void> TaskTracker::Impl::Fail(AttemptId id, std::string message) {
  std::string explained = co_await memory.ExplainFailure(std::move(message));
  co_await disks->Fail(std::move(id), std::move(explained));
}

Task<void> TaskTracker::Impl::ForgetQuietly(std::string job) {
  const Status status = co_await disks->Forget(job);
  if (!status.ok()) LOG(WARNING) << "cannot forget " << job << ": " << status;
}

void TaskTracker::Impl::TrimLogs() {
  std::set<std::string> ids;
  std::set<AttemptId> ended;
  for (const AttemptId& id : table.All()) {
    if (HasEnded(table.Find(id)->state)) ended.insert(id);
    if (!trimmed.contains(id)) ids.insert({id.ToString(), id.task.job});
  }
  const bool submitted = ids.empty() || disks->Submit([ids](const JobFiles& files) {
    for (const std::string& id : ids) files.logs().Trim(id, files.log_bytes());
  });
  if (submitted) trimmed = std::move(ended);
}

Task<void> TaskTracker::Impl::SweepForever() {
  const auto timeout = config.Get(kTaskTimeout);
  const auto pause = std::clamp(timeout / 4, std::chrono::milliseconds(25), std::chrono::milliseconds(1000));
  TimePoint next_prune = clock.Now();
  for (;;) {
    const Status slept = co_await SleepFor(UntilNextTick(pause));
    if (!slept.ok()) co_return;
    for (const AttemptId& id : table.Expire(clock.Now(), timeout)) {
      const observe::LogFields fields({{"job", id.task.job}, {"attempt", id.ToString()}});
      LOG(WARNING) << id.ToString() << ": " << table.Find(id)->message;
      disks->KillProcess(id);
      jobtrackers->News();
    }
    for (Runner* runner : disks->runners()) runner->Sweep();
    disks->Check();
    TrimLogs();
    running.Set(static_cast<double>(table.CountRunning()));
    hosts.Set(static_cast<double>(CountHosts()));
    launched.Set(static_cast<double>(table.All().size()));
    shuffled.Set(static_cast<double>(shuffle.totals().bytes));
    segments.Set(static_cast<double>(shuffle.totals().segments));
    if (clock.Now() >= next_prune) {
      next_prune = clock.Now() + kFilePruneInterval;
      (void)disks->Submit([this](const JobFiles& files) { files.logs().Prune(config.Get(kJobHistory)); });
    }
  }
}

// Memory and disks can run out quickly, so they are watched more often than all else while tasks run.
Task<void> TaskTracker::Impl::GuardForever() {
  for (;;) {
    is_idle = table.CountRunning() == 0;
    if (is_idle) {
      const bool notified = co_await launch.WaitUntil(TimePoint::max());
      if (!notified) co_return;
    }
    const Status slept = co_await SleepFor(kGuardInterval);
    if (!slept.ok()) co_return;
    disks->Check();
    std::vector<TaskProcess> processes;
    for (const Runner* runner : disks->runners()) runner->ListProcesses(processes);
    const auto grower = co_await memory.Check(std::move(processes));
    if (grower) disks->Abort(grower->first, grower->second);
  }
}

void TaskTracker::Impl::Stop() {
  std::call_once(stopped, [this] {
    // Attempts fail when the server stops. The JobTracker must not hear of that, or it would count against their tasks.
    loop.CallBlocking([this] {
      if (jobtrackers != nullptr) jobtrackers->Stop();
    });
    http.Stop();
    server.Stop();
    tasks.CancelAndWait();
    std::vector<std::shared_ptr<TaskHost>> left;
    loop.CallBlocking([this, &left] {
      for (Runner* runner : disks->runners()) {
        std::ranges::move(runner->hosts(), std::back_inserter(left));
        runner->DestroyHosts();
      }
    });
    for (const auto& host : left) host->Join();  // every process of every job has ended
    left.clear();
    shuffle.Stop();
    client.Stop();
    pool.Stop();
    disks->Stop();
    if (fence != nullptr) fence->Stop();
    loop.Stop();
  });
}

TaskTracker::TaskTracker(std::unique_ptr<Impl> impl) : impl_(std::move(impl)) {}
TaskTracker::~TaskTracker() { Stop(); }
void TaskTracker::Stop() { impl_->Stop(); }
net::Endpoint TaskTracker::endpoint() const { return impl_->endpoint; }
net::Endpoint TaskTracker::http_endpoint() const { return impl_->http_endpoint; }
net::Endpoint TaskTracker::shuffle_endpoint() const { return impl_->shuffle_endpoint; }
std::string TaskTracker::name() const { return impl_->name; }
size_t TaskTracker::running_attempts() const {
  return impl_->loop.CallBlocking([this] { return impl_->table.CountRunning(); });
}

Result<std::unique_ptr<TaskTracker>> TaskTracker::Start(const config::Config& config) { return Start(config, Surroundings{}); }

Result<std::unique_ptr<TaskTracker>> TaskTracker::Start(const config::Config& config, Surroundings surroundings) {
  TaskDisks::Options options;
  TUSK_ASSIGN(options.directories, ParseTaskDirectories(config.Get(kTrackerDir)));
  // A program that embeds a TaskTracker may have loaded the section "mapreduce" alone.
  const config::Config own = config.Has(kTaskLogBytes) ? config : config::Config::Defaults({kTaskTrackerSettings});
  options.log_bytes = own.Get(kTaskLogBytes);
  options.task_bytes = own.Get(kTaskDiskBytes);
  options.reserved_bytes = own.Get(kReservedDiskBytes);
  // A recycled file would show one job the map output of another.
  options.recycled_bytes = net::WireSecurity::InUse() != nullptr ? 0 : config.Get(kRecycledBytes);
  TUSK_ASSIGN(auto disks, TaskDisks::Open(std::move(options)));
  // Destroyed, and so stopped, on an error below.
  std::unique_ptr<TaskTracker> tracker(
      new TaskTracker(std::make_unique<Impl>(config, std::move(surroundings), std::move(disks))));
  TUSK_TRY(tracker->impl_->Start());
  LOG(INFO) << "TaskTracker " << tracker->name() << " answers at " << tracker->endpoint().ToString() << ", pages at "
            << tracker->http_endpoint().ToString() << ", map output at " << tracker->shuffle_endpoint().ToString();
  return tracker;
}

}  // namespace tusk::mr

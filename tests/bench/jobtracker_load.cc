// The processor time of a real JobTracker, with its log, requests and history, for one job and for many jobs of many users with as
// many tasks. The TaskTrackers are simulated in this process. Each has its own connections, and makes the requests of a real one.
//
// usage: jobtracker_load [--nodes 1000] [--jobs 1000] [--users 100] [--maps 100000]
#include <cstdio>
#include <map>
#include <set>
#include <thread>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/flags.h"
#include "common/observe/machine_metrics.h"
#include "common/process/file_limit.h"
#include "common/rpc/client.h"
#include "common/rpc/server.h"
#include "common/runtime/task_group.h"
#include "common/runtime/wakeup.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/client/http_get.h"
#include "mapreduce/client/job_client.h"
#include "mapreduce/protocol/ids.h"
#include "mapreduce/protocol/methods.h"
#include "mapreduce/protocol/settings.h"
#include "tests/harness/process_cluster.h"

namespace tusk::mr {
namespace {

constexpr std::chrono::milliseconds kLoadHeartbeat{500};
constexpr uint32_t kLoadMapSlots = 4;

struct LoadSize {
  uint64_t nodes = 1000, jobs = 1000, users = 100, maps = 100'000;
};

std::string LoadHost(uint64_t node) { return "127.250." + std::to_string(node / 250) + "." + std::to_string(node % 250 + 1); }

// Its tasks take two to four seconds, and write nothing.
class SimulatedTaskTracker {
 public:
  SimulatedTaskTracker(LoopThread& loop, TaskGroup& tasks, net::Endpoint jobtracker, uint64_t node)
      : tasks_(tasks),
        jobtracker_(std::move(jobtracker)),
        host_(LoadHost(node)),
        random_(node),
        server_(loop, {}),
        client_(loop, {}),
        due_(loop.context()) {
    server_.Handle(kLaunch, [this](const rpc::CallContext&, auto request, auto) -> Task<Status> {
      for (const auto id : request.getAttempts()) tasks_.Spawn(RunAttempt(FromWire(id).value()));
      co_return OkStatus();
    });
    server_.Handle(kKillAttempt, [](const rpc::CallContext&, auto, auto) -> Task<Status> { co_return OkStatus(); });
    server_.Handle(kForgetJob, [](const rpc::CallContext&, auto, auto) -> Task<Status> { co_return OkStatus(); });
  }

  Status Start() {
    TUSK_TRY(server_.Start({host_, 0}));
    tasks_.Spawn(Report());
    return OkStatus();
  }
  void Stop() {
    server_.Stop();
    client_.Stop();
  }

 private:
  Task<void> RunAttempt(AttemptId id) {
    attempts_[id] = wire::AttemptState::RUNNING;
    if (jobs_.insert(id.task.job).second) {
      const auto spec = co_await client_.Call(jobtracker_, kGetJob, [&id](auto request) { request.setId(id.task.job); }, {});
    }
    const Status slept = co_await SleepFor(std::chrono::milliseconds(2000 + random_.Below(2000)));
    if (!slept.ok()) co_return;
    const auto answer =
        co_await client_.Call(jobtracker_, kCanCommit, [&id](auto request) { ToWire(id, request.initAttempt()); }, {});
    attempts_[id] = answer.ok() && (*answer)->getGranted() ? wire::AttemptState::SUCCEEDED : wire::AttemptState::KILLED;
    due_.NotifyAll();
  }

  void FillHeartbeat(const std::map<AttemptId, wire::AttemptState>& attempts, wire::TrackerHeartbeatRequest::Builder request) {
    request.setName(host_);
    auto updates = request.initUpdates(static_cast<unsigned>(attempts.size()));
    unsigned next = 0;
    for (const auto& [id, state] : attempts) {
      auto update = updates[next++];
      ToWire(id, update.initAttempt());
      update.setState(state);
      update.setProgress(static_cast<float>(random_.Below(100)) / 100);
      auto counters = update.initCounters(state == wire::AttemptState::SUCCEEDED ? 8 : 0);
      for (unsigned i = 0; i < counters.size(); ++i) counters[i].setName("MAP_OUTPUT_RECORDS_" + std::to_string(i));
    }
  }

  Task<void> Report() {
    const auto identify = [this](auto request) {
      request.setName(host_);
      request.setHost(host_);
      request.setRack("/rack" + host_.substr(host_.size() - 1));
      request.setRpcPort(server_.port());
      request.setMapSlots(kLoadMapSlots);
      request.setReduceSlots(1);
    };
    for (;;) {
      const auto sent = attempts_;
      const auto reply =
          co_await client_.Call(jobtracker_, kTrackerHeartbeat, [&](auto request) { FillHeartbeat(sent, request); }, {});
      if (reply.status().code() == Code::kCancelled) co_return;
      if (reply.ok() && (*reply)->getRegister())
        static_cast<void>(co_await client_.Call(jobtracker_, kTrackerRegister, identify, {}));
      for (const auto& [id, state] : sent) {
        if (reply.ok() && state != wire::AttemptState::RUNNING) attempts_.erase(id);
      }
      static_cast<void>(co_await due_.WaitUntil(std::chrono::steady_clock::now() + kLoadHeartbeat));
    }
  }

  TaskGroup& tasks_;
  const net::Endpoint jobtracker_;
  const std::string host_;
  Random random_;
  rpc::Server server_;
  rpc::Client client_;
  Wakeup due_;
  std::set<std::string> jobs_;
  std::map<AttemptId, wire::AttemptState> attempts_;
};

Result<double> ReadProcessorSeconds(const config::Config& config) {
  TUSK_ASSIGN(const std::string metrics, HttpGet("http://" + config.Get(kJobTrackerHttpAddress) + "/metrics"));
  const std::optional<double> seconds = observe::ProcNumber(metrics, "process_cpu_seconds_total");
  return seconds ? Result<double>(*seconds) : NotFound("the JobTracker does not tell its processor time");
}

Status RunLoad(config::Config config, const LoadSize& size, const std::shared_ptr<dfs::FileSystem>& files) {
  TUSK_TRY(files->Mkdirs("/out"));
  TUSK_TRY(files->SetPermission("/out", 0777));
  Random random(1);
  JobDescription job;
  job.binary = "/bin/true";
  job.reducers = 0;
  std::vector<std::unique_ptr<JobClient>> clients;
  for (uint64_t user = 0; user < std::min(size.users, size.jobs); ++user) {
    TUSK_TRY(config.Set(dfs::kClientUser.name, "user" + std::to_string(user)));
    TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
    TUSK_ASSIGN(auto own_files, dfs::FileSystem::Connect(options));
    TUSK_ASSIGN(clients.emplace_back(), JobClient::Connect(config, std::move(own_files)));
  }
  const auto host = [&] { return LoadHost(random.Below(size.nodes)); };
  for (uint64_t number = 0; number < size.jobs; ++number) {
    job.output = "/out/" + std::to_string(number);
    job.splits.clear();
    for (uint64_t map = 0; map < size.maps / size.jobs; ++map)
      job.splits.push_back({"/in/part-" + std::to_string(map), 0, 1, {host(), host(), host()}, 1});
    TUSK_TRY(clients[number % clients.size()]->Submit(job).status());
  }
  for (;; std::this_thread::sleep_for(std::chrono::seconds(1))) {
    TUSK_ASSIGN(const std::vector<JobStatus> unfinished, clients[0]->List(false));
    if (unfinished.empty()) break;
  }
  TUSK_ASSIGN(const std::vector<JobStatus> ended, clients[0]->List(true));
  for (const JobStatus& status : ended) {
    if (status.state != JobState::kSucceeded) return Internal(status.id + " has not succeeded: " + status.failure);
  }
  return OkStatus();
}

Result<double> MeasureLoad(const LoadSize& size) {
  TUSK_ASSIGN(const auto cluster, testing::ProcessCluster::Start({.nodes = 1, .settings = {{"mapreduce.speculation", "false"}}}));
  TUSK_TRY(cluster->Kill("node1/tasktracker"));
  TUSK_ASSIGN(const config::Config config, cluster->LoadConfig());
  TUSK_ASSIGN(const auto files, cluster->Connect());
  TUSK_ASSIGN(const net::Endpoint jobtracker, net::ParseEndpoint(config.Get(kJobTrackerAddress)));
  LoopThread loop("trackers");
  TaskGroup tasks(loop);
  std::vector<std::unique_ptr<SimulatedTaskTracker>> trackers;
  const auto measure = [&]() -> Result<double> {
    for (uint64_t node = 0; node < size.nodes; ++node) {
      TUSK_TRY(trackers.emplace_back(std::make_unique<SimulatedTaskTracker>(loop, tasks, jobtracker, node))->Start());
    }
    TUSK_ASSIGN(const double before, ReadProcessorSeconds(config));
    const auto begin = std::chrono::steady_clock::now();
    TUSK_TRY(RunLoad(config, size, files));
    TUSK_ASSIGN(const double after, ReadProcessorSeconds(config));
    std::printf("| %llu | %.1f s | %.1f s |\n", static_cast<unsigned long long>(size.jobs), after - before,
                std::chrono::duration<double>(std::chrono::steady_clock::now() - begin).count());
    std::fflush(stdout);
    return after - before;
  };
  Result<double> seconds = measure();
  for (const auto& tracker : trackers) tracker->Stop();
  tasks.CancelAndWait();
  loop.Stop();
  return seconds;
}

Status CompareLoads(const LoadSize& size) {
  std::puts("| Jobs | Processor time of the JobTracker | Elapsed |\n|-|-|-|");
  TUSK_ASSIGN(const double one, MeasureLoad({size.nodes, 1, 1, size.maps}));
  TUSK_ASSIGN(const double many, MeasureLoad(size));
  std::printf("\nThe many jobs take %.2f times the processor time of the one.\n", many / one);
  return OkStatus();
}

}  // namespace
}  // namespace tusk::mr

int main(int argc, char** argv) {
  tusk::mr::LoadSize size;
  tusk::cli::Flags line("Measures a JobTracker with simulated TaskTrackers.", "jobtracker_load");
  line.Add("--nodes", size.nodes, "TaskTrackers, with four map slots each");
  line.Add("--jobs", size.jobs, "Jobs that are compared with one");
  line.Add("--users", size.users, "Their users");
  line.Add("--maps", size.maps, "Of all jobs together");
  if (const auto code = line.Parse(argc, argv)) return *code;
  if (size.nodes == 0 || size.jobs == 0 || size.users == 0) {
    std::fputs("jobtracker_load: --nodes, --jobs and --users must be at least 1\n", stderr);
    return 2;
  }
  tusk::process::RaiseOpenFileLimit();
  const tusk::Status status = tusk::mr::CompareLoads(size);
  if (!status.ok()) std::fprintf(stderr, "jobtracker_load: %s\n", status.message().c_str());
  return status.ok() ? 0 : 1;
}

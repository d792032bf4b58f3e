// How long changes wait when the active master of a local cluster is killed, and when it hands over. tests/bench/failover runs it.
//
// A kill is timed from the signal to the next acknowledged change of the NameNode, or to the moment at which another JobTracker
// serves. A handover is timed by the slowest of the changes that a client makes, one after the other, while it takes place.
#include <signal.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <cstdio>
#include <thread>

#include "cluster/launcher/control_client.h"
#include "common/base/try.h"
#include "common/cli/flags.h"
#include "common/observe/logging.h"
#include "common/rpc/leader_client.h"
#include "coordination/master/master_admin.h"
#include "dfs/client/file_system.h"
#include "dfs/protocol/settings.h"

namespace tusk::bench {
namespace {

using FailoverClock = std::chrono::steady_clock;

double MillisSince(FailoverClock::time_point begin) {
  return std::chrono::duration<double, std::milli>(FailoverClock::now() - begin).count();
}

void PrintPercentiles(const std::string& what, std::vector<double> millis) {
  if (millis.empty()) return;
  std::ranges::sort(millis);
  std::printf("| %s, %zu times | p50 %.0f ms, p99 %.0f ms, maximum %.0f ms |\n", what.c_str(), millis.size(),
              millis[millis.size() / 2], millis[millis.size() * 99 / 100], millis.back());
  std::fflush(stdout);
}

rpc::Client::Options QuickReconnects() {
  rpc::Client::Options options;
  options.backoff_max = options.breaker_open = std::chrono::milliseconds(10);
  return options;
}

class FailoverBench {
 public:
  FailoverBench(std::string directory, std::shared_ptr<dfs::FileSystem> fs, std::vector<net::Endpoint> namenodes)
      : directory_(std::move(directory)),
        fs_(std::move(fs)),
        namenodes_(std::move(namenodes)),
        loop_("bench"),
        client_(loop_, QuickReconnects()) {}
  ~FailoverBench() { client_.Stop(); }

  Status Kill(const std::string& role, int count) {
    std::vector<double> millis;
    for (int round = 1; round <= count; ++round) {
      TUSK_TRY(Change());
      TUSK_ASSIGN(const cluster::ProcessStatus leader, AwaitActive(role, ""));
      const auto begin = FailoverClock::now();
      ::kill(leader.pid, SIGKILL);
      TUSK_TRY(role == "namenode" ? Change() : AwaitActive(role, leader.name).status());
      millis.push_back(MillisSince(begin));
      TUSK_TRY(cluster::AskSupervisor(directory_, cluster::Control::kRestart, leader.name).status());
      if (round % 100 == 0) std::fprintf(stderr, "%d of %d kills of the active %s\n", round, count, role.c_str());
    }
    PrintPercentiles(role == "namenode" ? "Active NameNode killed, until a change is acknowledged"
                                        : "Active JobTracker killed, until another one serves",
                     std::move(millis));
    return OkStatus();
  }

  Status HandOver(int count) {
    std::vector<double> millis;
    for (int round = 0; round < count; ++round) {
      std::atomic<bool> done{false};
      Status handed, changed;
      std::jthread admin([&] {
        handed = coordination::HandOverMaster(client_, namenodes_, "").status();
        done = true;
      });
      double slowest = 0;
      // One more change follows the handover, so that the client's way to the new leader counts too.
      for (bool last = false; !last && changed.ok();) {
        last = done;
        const auto begin = FailoverClock::now();
        changed = Change();
        slowest = std::max(slowest, MillisSince(begin));
      }
      admin.join();
      TUSK_TRY(handed);
      TUSK_TRY(changed.WithContext("a request failed during a handover"));
      millis.push_back(slowest);
    }
    PrintPercentiles("Slowest change during a planned handover, no failed request", std::move(millis));
    return OkStatus();
  }

 private:
  Status Change() { return fs_->SetTimes("/", ++changes_, 1); }

  Result<cluster::ProcessStatus> AwaitActive(const std::string& role, const std::string& except) {
    TUSK_ASSIGN(const auto processes, cluster::AskSupervisor(directory_, cluster::Control::kStatus));
    for (const auto begin = FailoverClock::now(); MillisSince(begin) < 60'000;
         std::this_thread::sleep_for(std::chrono::milliseconds(2))) {
      for (const cluster::ProcessStatus& process : processes) {
        if (process.role != role || process.name == except) continue;
        TUSK_ASSIGN(const net::Endpoint address, net::ParseEndpoint(process.master_address));
        const auto status = coordination::FetchMasterStatus(client_, address);
        if (status.ok() && status->role == coordination::MasterRole::kActive) return process;
      }
    }
    return DeadlineExceeded("no " + role + " was active for a minute");
  }

  const std::string directory_;
  const std::shared_ptr<dfs::FileSystem> fs_;
  const std::vector<net::Endpoint> namenodes_;
  int64_t changes_ = 0;
  LoopThread loop_;
  rpc::Client client_;
};

Status RunFailoverBench(const std::string& directory, int kills, int jobtracker_kills, int handovers) {
  TUSK_ASSIGN(const auto config,
              config::Config::Load({dfs::kDfsSettings}, {.file = directory + "/tusk.toml", .allow_unknown_sections = true}));
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  TUSK_ASSIGN(auto fs, dfs::FileSystem::Connect(options));
  TUSK_ASSIGN(auto namenodes, rpc::ParseAddressList(config.Get(dfs::kNameNodeAddress)));
  FailoverBench bench(directory, std::move(fs), std::move(namenodes));
  TUSK_TRY(bench.Kill("namenode", kills));
  TUSK_TRY(bench.Kill("jobtracker", jobtracker_kills));
  return bench.HandOver(handovers);
}

}  // namespace
}  // namespace tusk::bench

int main(int argc, char** argv) {
  std::string directory;
  int kills = 1000, jobtracker_kills = 100, handovers = 200;
  tusk::cli::Flags line("Kills the active master of a local cluster again and again, and lets it hand over.", "master_failover");
  line.Require("--dir", directory, "The directory of a running cluster with several masters");
  line.Add("--kills", kills, "Of the active NameNode");
  line.Add("--jobtracker-kills", jobtracker_kills, "Of the active JobTracker");
  line.Add("--handovers", handovers, "Of the active NameNode");
  if (const auto code = line.Parse(argc, argv)) return *code;
  tusk::observe::InitLogging({.component = "master_failover"});
  const tusk::Status status = tusk::bench::RunFailoverBench(directory, kills, jobtracker_kills, handovers);
  return status.ok() ? 0 : tusk::cli::Fail("master_failover", status);
}

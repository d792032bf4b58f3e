// One simulated cluster: one or three NameNodes, some DataNodes, clients; and what happens to them, by seed.
//
// With several NameNodes, some runs begin with a failover drill, and FailoverWatch checks the DataNodes' epochs throughout. In every
// eighth run, each NameNode's machine also has a JobTracker, and one more client submits jobs.
//
// Thread: the first thread of the simulation drives it. Owner: the run.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "dfs/client/file_system.h"
#include "tests/faults/simulation/failover_watch.h"
#include "tests/faults/simulation/job_workload.h"
#include "tests/faults/simulation/kernel/machine.h"
#include "tests/faults/simulation/nemesis.h"
#include "tests/faults/simulation/node_config.h"
#include "tests/faults/simulation/operator.h"
#include "tests/faults/simulation/run_plan.h"
#include "tests/faults/simulation/workload.h"

namespace tusk::sim {

struct WorldOptions {
  uint64_t seed = 1;
  int namenodes = 1;
  RunPlan plan{};
  int operations = 10;  // of each client
  bool faults = true;
  // With several NameNodes, so many runs share one drill. Drills vary less than random faults do.
  uint64_t drill_one_in = 3;
  // If set, each client does this instead of working on files, and calls `promised` at each acknowledgement. At the end, the
  // verifier calls `check`. Both return what was broken, or nothing.
  std::function<std::string(const std::shared_ptr<dfs::FileSystem>& fs, const std::function<void()>& promised)> work{};
  std::function<std::string(dfs::FileSystem& fs)> check{};
};

class World {
 public:
  explicit World(const WorldOptions& options);

  // Empty: every promise was kept. Otherwise what was broken.
  std::string Run();

  static constexpr int kFirstNameNode = kFirstNameNodeMachine;
  static constexpr int kFirstDataNode = kFirstDataNodeMachine;
  static constexpr int kVerifier = kFirstClientMachine;
  static constexpr int kFirstClient = kVerifier + 1;
  static constexpr int kOperator = 39;

 private:
  config::Config ConfigOf(int node) const;
  // With a `namenode`, the client knows only that one.
  dfs::ClientOptions ClientOptionsOf(int node, int namenode = 0) const;
  std::shared_ptr<dfs::FileSystem> Connect(int node) const;
  std::shared_ptr<dfs::Admin> ConnectAdmin(int node) const;
  void RunNameNode(int node);
  void RunJobTracker(int node);
  void RunDataNode(int node);
  void RunClient(int node);
  void RunJobClient(int node);
  void RunOperator();
  void EndClient(int node);
  void NotePromise();
  void RunDrill();
  void Fail(const std::string& broken);
  bool has_group() const { return options_.namenodes > 1; }
  bool has_jobtrackers() const { return has_group() && options_.seed % 16 < 2; }
  // The DFS's timeouts and the faults are multiples of this. An idle group costs processor time, so its runs are four times as fast.
  Nanos heartbeat() const { return has_group() ? kSecond / 4 : kSecond; }
  static bool IsNameNode(int node) { return node < kFirstDataNode; }
  static bool IsDataNode(int node) { return node >= kFirstDataNode && node < kVerifier; }
  int clients_at_work() const { return clients_begun_ - clients_done_ - nemesis_->clients_lost(); }
  Machine& MachineOf(int node);
  void Work();
  void StopAll();
  void BootAll();
  void Verify();
  std::string VerifyFiles(dfs::FileSystem& fs);
  std::string VerifyRepairs(dfs::FileSystem& fs);
  // Waits until `find` returns nothing. Returns what it found last.
  std::string AwaitHealing(const std::function<std::string()>& find);
  void NodeDied();
  __attribute__((noreturn)) static void Died();  // the type that glog wants

  const WorldOptions options_;
  Random random_;  // of the faults and the work: not the scheduler's, so that a change of code disturbs it less
  std::vector<std::unique_ptr<Machine>> machines_;
  Workload::Shared work_;
  Operator operator_;
  FailoverWatch watch_;
  JobWorkload jobs_;
  std::unique_ptr<Nemesis> nemesis_;
  int clients_begun_ = 0;
  int clients_done_ = 0;
  uint64_t promises_ = 0;
  uint64_t last_promise_ = UINT64_MAX;  // with which the machines lose their power: what was only on its way is not there then
  std::string failure_;
  std::string doing_;  // the verifier
  std::map<int, dfs::DataNodeId> started_datanodes_;
  bool drilled_ = false;
  bool verified_ = false;
};

}  // namespace tusk::sim

// The machines of a simulated cluster with stripes, and the faults that destroy nothing.
//
// Thread: any of the simulation. Owner: the history.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include "dfs/client/admin.h"
#include "dfs/client/file_system.h"
#include "tests/faults/simulation/failover_watch.h"
#include "tests/faults/simulation/nemesis.h"
#include "tests/faults/simulation/node_config.h"
#include "tests/faults/simulation/stripes/stripe_plan.h"

namespace tusk::sim {

class StripeCluster {
 public:
  // No fault hits the auditor's machine or its links.
  static constexpr int kAuditor = kFirstClientMachine;
  static constexpr int kWorker = kAuditor + 1;
  static constexpr int kOperator = kAuditor + 2;

  StripeCluster(const StripePlan& plan, Random& random, std::function<void(const std::string&)> fail);

  // Both are for the calling thread's machine.
  std::shared_ptr<dfs::FileSystem> Connect() const;
  std::shared_ptr<dfs::Admin> ConnectAdmin() const;

  Machine& MachineOf(int node) { return *machines_.at(node); }
  Machine& Leader();
  Nemesis& nemesis() { return *nemesis_; }

  // Waits for one of the next changes of a daemon's disk, so that a fault can hit the middle of a step. Returns that daemon, or
  // nothing when the time is up.
  Machine* AwaitDiskChange(Nanos patience);
  // Ends the nemesis's faults, and starts each daemon that is not away.
  void EndFaults();

  // A DataNode that is away stays down until it is brought back.
  void SendAway(int node);
  void BringBack(int node);
  const std::set<int>& away() const { return away_; }
  // The DataNodes that are not away.
  std::vector<int> Present() const;
  // Whether the DataNode's process has opened its disks. After a power cut, they may not show all replicas before that.
  bool IsUp(int node) const;
  // Whether these DataNodes can hold a stripe, with at most as many members in a rack as the code has parity blocks.
  bool CanHold(const std::vector<int>& nodes, dfs::ErasureCode code) const;

  // Gives a DataNode empty disks, with which it starts again unless it is away.
  void Wipe(int node);
  // By node, for those that have started since they were last wiped or sent away.
  const std::map<int, dfs::DataNodeId>& identities() const { return identities_; }

 private:
  config::Config ConfigOf(int node) const;
  dfs::ClientOptions OptionsOfCaller() const;
  void RunNameNode(int node);
  void RunDataNode(int node);
  __attribute__((noreturn)) static void DaemonDied();  // the type that glog wants

  const StripePlan& plan_;
  Random& random_;
  const std::function<void(const std::string&)> fail_;
  std::map<int, std::unique_ptr<Machine>> machines_;
  std::vector<Machine*> namenodes_, datanodes_;
  FailoverWatch watch_;
  std::unique_ptr<Nemesis> nemesis_;
  std::set<int> away_;
  std::map<int, dfs::DataNodeId> identities_;
  std::map<int, uint64_t> started_lives_;
};

}  // namespace tusk::sim

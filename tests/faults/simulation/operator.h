// What an operator does to a simulated cluster: takes nodes out of service and back, and relies on what the NameNode then reports.
//
// Thread: the operator's machine, and at the end the verifier. Owner: the world.
#pragma once

#include <functional>
#include <set>
#include <string>

#include "dfs/client/admin.h"
#include "dfs/client/file_system.h"
#include "tests/faults/simulation/kernel/scheduler.h"

namespace tusk::sim {

class Operator {
 public:
  // `reinstall` gives the DataNode with this identity empty disks, or returns false. Only nodes that `may_take` accepts are
  // taken out of service, so that several threads can work side by side.
  [[noreturn]] void Work(dfs::Admin& admin, Random random, Nanos heartbeat, const std::function<bool(dfs::DataNodeId)>& reinstall,
                         const std::function<bool(const dfs::DataNodeInfo&)>& may_take = nullptr);
  // Recommissions each node of the report that is out of service and still has its disks.
  void Recommission(dfs::Admin& admin, const dfs::ClusterReport& report);
  // Does so for ever, also for a node that registers late.
  [[noreturn]] void KeepAllInService(dfs::Admin& admin);

 private:
  std::set<dfs::DataNodeId> retired_;
};

// Forces the recovery of each file that stays open, as an operator must after a node is lost for good.
[[noreturn]] void ForceStuckRecoveries(dfs::Admin& admin, dfs::FileSystem& fs);

// Returns why the blocks do not all have their replicas yet, or nothing.
std::string FindLackOfHealth(dfs::Admin& admin);

}  // namespace tusk::sim

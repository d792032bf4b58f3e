// Looks at the NameNodes of a group and their DataNodes from inside each machine, and says who leads.
//
// The promise that it checks: the epoch that a DataNode obeys never falls, not even across a restart or a loss of power.
// Thread: any of the simulation; the questions take a moment of simulated time. Owner: the world.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "dfs/datanode/datanode.h"
#include "dfs/namenode/namenode.h"
#include "tests/faults/simulation/kernel/scheduler.h"

namespace tusk::sim {

class FailoverWatch {
 public:
  FailoverWatch(int daemons, std::function<void(const std::string&)> fail) : daemons_(daemons), fail_(std::move(fail)) {}

  // Call these on a thread of the daemon's machine, so that the watching ends with the daemon.
  [[noreturn]] void WatchNameNode(int node, const dfs::NameNode& namenode);
  [[noreturn]] void WatchDataNode(int node, dfs::DataNode& datanode);

  // Returns the node that was last seen active in the highest epoch, which may have ended since, or 0 if none has led yet.
  int FindLeader();
  // Returns an empty string if every daemon runs and is ready, and exactly one NameNode is active. Otherwise, what is amiss.
  std::string FindTrouble();

  uint64_t epoch() const { return epoch_; }
  // These two may be called only while all DataNodes run.
  bool AllDataNodesObeyAbove(uint64_t old_epoch) const;
  std::set<int> Holders(dfs::BlockId block) const;

 private:
  struct Sighting {
    uint64_t round = 0;
    Status ready{};
    bool active = false;                // of a NameNode
    dfs::DataNode* datanode = nullptr;  // never destroyed
    uint64_t obeyed = 0;                // the highest epoch that the DataNode was seen to obey
  };
  // Makes each daemon that runs update its sighting.
  void AskAll();

  const int daemons_;
  const std::function<void(const std::string&)> fail_;
  std::map<int, Sighting> sightings_;
  uint64_t round_ = 0;
  int leader_ = 0;
  uint64_t epoch_ = 0;
};

}  // namespace tusk::sim

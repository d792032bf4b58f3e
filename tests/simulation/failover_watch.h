// Watches the NameNodes of a group and their DataNodes from inside each machine, and says who leads.
//
// The promise that it checks: the epoch that a DataNode obeys never falls, not even across a restart or a loss of power.
// Thread: the one of the simulation. Owner: the world.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "dfs/datanode/datanode.h"
#include "dfs/namenode/namenode.h"
#include "tests/simulation/kernel/scheduler.h"

namespace tusk::sim {

class FailoverWatch {
 public:
  FailoverWatch(int namenodes, int datanodes, std::function<void(const std::string&)> fail)
      : namenode_count_(namenodes), datanode_count_(datanodes), fail_(std::move(fail)) {}

  // Call these on a thread of the daemon's machine, so that the watching ends with the daemon.
  [[noreturn]] void WatchNameNode(int node, const dfs::NameNode& namenode);
  [[noreturn]] void WatchDataNode(int node, dfs::DataNode& datanode);

  // The node that was last seen active in the highest epoch, which may have ended since. 0: none has led yet.
  int leader() const { return leader_; }
  uint64_t epoch() const { return epoch_; }
  bool AllDataNodesObeyAbove(uint64_t old_epoch) const;
  // The DataNodes that have a replica of the block. Only while all of them run.
  std::set<int> Holders(dfs::BlockId block) const;
  // Returns an empty string if every daemon runs and is ready, and exactly one NameNode is active. Otherwise, what is amiss.
  std::string Trouble() const;

 private:
  struct Sighting {
    Nanos at = 0;
    Status ready{};
    bool active = false;               // of a NameNode
    dfs::DataNode* datanode = nullptr;  // never destroyed
    uint64_t obeyed = 0;               // the highest epoch that the DataNode was seen to obey
  };

  const int namenode_count_;
  const int datanode_count_;
  const std::function<void(const std::string&)> fail_;
  std::map<int, Sighting> sightings_;
  int leader_ = 0;
  uint64_t epoch_ = 0;
};

}  // namespace tusk::sim

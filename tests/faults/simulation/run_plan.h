// The shape and the settings of one simulated cluster, and the mix of its operations and faults.
//
// A run that leaves most kinds out has many of the others, and so gets to states that an even mix hardly reaches (swarm testing).
// Thread: values.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "common/base/random.h"

namespace tusk::sim {

struct RunPlan {
  int datanodes = 4;
  int racks = 2;
  int clients = 2;
  int folders = 1;  // of each DataNode
  int replication = 3;
  uint32_t chunk_bytes = 512;
  std::map<std::string, std::string> settings{};
  std::map<std::string, int> settings_in_heartbeats{};
  // Whether the nemesis may destroy a disk whose blocks two other nodes have.
  bool loses_disks = true;
  // An operator decommissions nodes and puts them into maintenance.
  bool has_operator = false;
  // Whether the weights of operations and faults are drawn, instead of the usual ones.
  bool is_swarm = false;
  // At the end, the daemons stop all at once. Otherwise they must recover from the faults without that restart.
  bool restarts_all = true;
  // At the end, each block must get all its replicas back.
  bool awaits_health = false;
};

template <class T>
T OneOf(Random& random, std::initializer_list<T> values) {
  return std::data(values)[random.Below(values.size())];
}

// A group of NameNodes keeps four DataNodes with one folder each, which its drills expect.
RunPlan DrawRunPlan(uint64_t seed, bool has_group);

// Chooses one of several kinds, by their weights.
class Mix {
 public:
  Mix(std::span<const uint64_t> usual_weights, bool is_swarm, Random& random);
  size_t Draw(Random& random) const { return kinds_[random.Below(kinds_.size())]; }

 private:
  std::vector<size_t> kinds_;  // each as often as its weight says
};

std::string DataFolderOf(int index);

}  // namespace tusk::sim

// Damage to stored replicas and journals, only as much as the replicas of a block can survive together. And whether the cluster has
// found and repaired it.
//
// A run has one victim, which may lose anything that two other nodes have too. Or each replica of one block loses another chunk.
// Thread: the one of the simulation. Owner: the nemesis.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "common/base/random.h"
#include "tests/faults/simulation/stored_replicas.h"

namespace tusk::sim {

class BitRot {
 public:
  // The nodes of all DataNodes; it is `victim` whose replicas rot.
  BitRot(const RunPlan& plan, std::vector<int> datanodes, int victim)
      : plan_(plan), datanodes_(std::move(datanodes)), victim_(victim) {}

  // Flips a bit of a finalized replica of the victim, or makes one of its sectors unreadable.
  void Strike(Random& random);
  // Does that to any finalized replica of this node. The caller answers for the block's survival.
  void StrikeAnyOf(int node, Random& random);
  // Hits the files of an open replica of the victim, or its journal. The DataNodes must be down.
  void StrikeUnfinished(Random& random) const;
  // These hit every replica of one block. For the second, the DataNodes must be down.
  void StrikeAllFinalized(Random& random);
  void StrikeAllUnfinished(Random& random) const;
  // Whether two other nodes have all that the victim has.
  bool IsVictimDispensable() const;
  int victim() const { return victim_; }
  // A sentence naming a replica that is still there with its damage; empty: all were repaired.
  std::string Remaining() const;
  // Once all are repaired, keeps a power cut from bringing a damaged replica back.
  void Forget();

 private:
  struct Spot {
    int node = 0;
    dfs::BlockId block;
    Place place;  // a byte of a later copy elsewhere in the file may look like the wrong one
    uint64_t offset = 0;
    std::byte wrong{};
    bool is_unreadable = false;
  };
  using Holders = std::map<int, StoredReplica>;
  // The replicas of each block that have its highest generation, by node.
  std::map<dfs::BlockId, Holders> FindHolders(StoredReplicas (*replicas_of)(int, const RunPlan&)) const;
  void Damage(int node, dfs::BlockId block, const StoredReplica& replica, Random& random);
  void Flip(int node, dfs::BlockId block, const Place& place, uint64_t offset, Random& random);

  const RunPlan& plan_;
  const std::vector<int> datanodes_;
  const int victim_;
  std::vector<Spot> spots_;
};

}  // namespace tusk::sim

// Replicas that move because they lie in the wrong place, not because any is missing: from full nodes to empty ones (balancer.h
// decides), and onto the types of storage that a policy wants (policy_moves.h decides).
//
// A move to another node is a copy (copies_under_way.h) and, once that is reported, a deletion, which the replication planner
// orders. One between the folders of a node is an order to that node.
//
// Thread:   namespace loop.
// Recovery: volatile: what still lies wrong is found again.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "common/base/random.h"
#include "dfs/namenode/blocks/balancer.h"
#include "dfs/namenode/blocks/block_options.h"
#include "dfs/namenode/blocks/copies_under_way.h"
#include "dfs/namenode/blocks/node_orders.h"
#include "dfs/namenode/blocks/planner_view.h"
#include "dfs/namenode/blocks/policy_moves.h"

namespace tusk::dfs::namenode {

class ReplicaMoves {
 public:
  struct Parts {
    const BlockOptions& options;
    const Clock& clock;
    Random& random;
    const NodeTable& nodes;
    const BlockTable& table;
    const NodeStanding& standing;
    NodeOrders& orders;
    CopiesUnderWay& copies;
    const PlannerView& view;
    Balancer& balancer;
  };
  explicit ReplicaMoves(const Parts& parts) : parts_(parts) {}

  // Judges how evenly the nodes are filled and, if the balancer runs, begins a few moves.
  void Balance();
  // Orders a move, if a replica of the block lies where this policy does not want it. kStuck: there is no better place for it.
  enum class PolicyStep { kContent, kMoving, kWaiting, kStuck };
  PolicyStep Satisfy(BlockId id, const StoragePolicy& policy);
  size_t relocating() const { return relocations_.size(); }  // blocks that a node was told to move between its folders

  void Deleted(BlockId id, NodeIndex from);  // a surplus replica, perhaps the one that was copied elsewhere
  void Forget(BlockId id) { relocations_.erase(id); }

 private:
  using TargetRule = std::function<bool(NodeIndex)>;
  // Returns which nodes the block's stripe allows as targets, or nothing if the block must not move now.
  std::optional<TargetRule> RuleFor(const BlockEntry& entry) const;
  void Consider(NodeIndex source, BlockId id);
  std::optional<PolicyMove> PlanMove(const BlockEntry& entry, const PlannerBlock& block, const StoragePolicy& policy,
                                     const TargetRule& allows);

  const Parts parts_;
  struct Relocation {  // of a replica between the folders of its node
    TypedTarget to;
    TimePoint deadline;
  };
  std::map<BlockId, Relocation> relocations_;
  std::vector<BalanceNode> balance_nodes_;  // while Balance has work
  BalanceView balance_view_;
};

}  // namespace tusk::dfs::namenode

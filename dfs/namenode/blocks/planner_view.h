// What the planners are shown of blocks and nodes (replication_planner.h, balancer.h, policy_moves.h). Thread: namespace loop.
#pragma once

#include <functional>
#include <vector>

#include "dfs/namenode/blocks/balancer.h"
#include "dfs/namenode/blocks/block_table.h"
#include "dfs/namenode/blocks/copies_under_way.h"
#include "dfs/namenode/blocks/node_standing.h"
#include "dfs/namenode/blocks/node_table.h"
#include "dfs/namenode/blocks/stripe_planner.h"

namespace tusk::dfs::namenode {

class PlannerView {
 public:
  PlannerView(const NodeTable& nodes, const BlockTable& table, const NodeStanding& standing, const CopiesUnderWay& copies,
              const Balancer& balancer)
      : nodes_(nodes), table_(table), standing_(standing), copies_(copies), balancer_(balancer) {}

  // The policy of a file's inode; without it all is HOT.
  void OnPolicy(std::function<uint8_t(InodeId)> policy_of) { policy_of_ = std::move(policy_of); }
  PlannerBlock Of(BlockId id) const;
  PlannerStripe Of(const Stripe& stripe) const;
  std::vector<PlannerNode> Nodes() const;
  // Whether all nodes that hold this block have said what they hold: else nothing of it is deleted.
  bool IsSettled(const BlockEntry& entry) const;

 private:
  void AddStorage(const BlockEntry& entry, PlannerBlock& block) const;

  const NodeTable& nodes_;
  const BlockTable& table_;
  const NodeStanding& standing_;
  const CopiesUnderWay& copies_;
  const Balancer& balancer_;
  std::function<uint8_t(InodeId)> policy_of_;
};

}  // namespace tusk::dfs::namenode

// Copies of replicas that were ordered and are not reported yet, and replicas that the end of a client's pipeline still owes.
//
// A block has one set of targets at a time. What its copies cost is taken from the streams of the nodes until they are reported,
// late, or their node is gone; then the block is planned again.
//
// Thread:   namespace loop.
// Recovery: volatile. After a restart nothing is under way, and copies that arrive count.
#pragma once

#include <map>
#include <vector>

#include "common/base/clock.h"
#include "dfs/namenode/blocks/block_options.h"
#include "dfs/namenode/blocks/block_table.h"
#include "dfs/namenode/blocks/node_orders.h"
#include "dfs/namenode/blocks/node_table.h"
#include "dfs/namenode/blocks/stripe_planner.h"

namespace tusk::dfs::namenode {

class CopiesUnderWay {
 public:
  CopiesUnderWay(const BlockOptions& options, const Clock& clock, NodeTable& nodes, BlockTable& table, NodeOrders& orders)
      : options_(options), clock_(clock), nodes_(nodes), table_(table), orders_(orders) {}

  // `move`: to balance, or for a storage policy.
  void Begin(const TransferDecision& copy, uint64_t bytes_per_second, bool move);
  // A repair counts as a copy from its node to itself.
  void BeginRepair(const RepairDecision& repair);
  // So does a rebuild.
  void BeginRebuild(const RebuildDecision& rebuild, StripeLayout stripe);
  // Replicas of a block whose writer has ended: these nodes will report them in a moment.
  void Expect(BlockId id, std::vector<NodeIndex> targets);

  void End(BlockId id);
  void EndAt(BlockId id, NodeIndex target);  // reported, or not to be expected there
  void EndOf(NodeIndex node);                // to and from a process that is gone: nobody will report them
  void EndLate();
  // The source could not make it: another one is planned at once, to other nodes.
  void Failed(DataNodeId source, const Block& block);
  void ForgetFailure(BlockId id, NodeIndex target);
  std::vector<NodeIndex> FailedTargets(BlockId id) const;  // a moment ago
  void Extend(Duration by);                                // nobody could be heard for that long

  uint64_t planned() const;  // without those that pipelines owe
  // What may still be ordered out of a node, or into it, that is busy with so much.
  uint64_t Free(uint64_t busy) const;

 private:
  struct FailedCopy {
    std::vector<NodeIndex> targets;  // are not tried again until then
    TimePoint until;
  };

  const BlockOptions& options_;
  const Clock& clock_;
  NodeTable& nodes_;
  BlockTable& table_;
  NodeOrders& orders_;
  std::map<BlockId, FailedCopy> failed_;
};

}  // namespace tusk::dfs::namenode

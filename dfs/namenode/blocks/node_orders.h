// What each DataNode is to do: orders that leave with the next reply to it, and replicas to delete.
//
// A deletion is remembered until the node says that the replica is gone, also across restarts; it is repeated while nothing is
// heard of it, three times for a replica that the node has not named.
//
// A replica whose generation this namespace has not issued is retained instead, until an operator has confirmed the NameNode's
// directory and dfs.unknown_block_grace has passed. It stays where it is, so the other copy of the directory finds it again.
//
// Invariant: no order deletes what is left of a block: by the time it leaves, the replica may be the only readable one.
// Thread:    namespace loop.
// Recovery:  deletions are soft state (block_records.h); other orders are given again by who wants them.
#pragma once

#include <functional>
#include <vector>

#include "common/base/clock.h"
#include "dfs/namenode/blocks/block_options.h"
#include "dfs/namenode/blocks/block_table.h"
#include "dfs/namenode/blocks/generation_history.h"
#include "dfs/namenode/blocks/node_table.h"

namespace tusk::dfs::namenode {

class NodeOrders {
 public:
  NodeOrders(const BlockOptions& options, const Clock& clock, StateStore& store, NodeTable& nodes, const BlockTable& table,
             const GenerationHistory& history)
      : options_(options), clock_(clock), store_(store), nodes_(nodes), table_(table), history_(history) {}

  void Give(DataNodeId id, NodeCommand command);  // nothing for a node that is not live
  void Give(NodeIndex node, NodeCommand command);
  uint64_t Given(DataNodeId id) const;  // since the start, without deletions, which can wait
  // Makes the node send its next heartbeat at once.
  void Summon(NodeIndex node);
  // Runs after each order but deletions.
  void OnOrder(std::function<void(DataNodeId)> hook) { on_order_ = std::move(hook); }
  // An order to recover a block is given to several nodes. The first that takes it is the primary, and the others never see it.
  // The hook runs when it is taken.
  using RecoveryHook = std::function<void(DataNodeId primary, const NodeCommand& order)>;
  void OnRecoveryTaken(RecoveryHook hook) { on_recovery_taken_ = std::move(hook); }

  void Delete(NodeIndex node, const Block& replica);
  // Takes over a deletion that the last run has stored.
  void RestoreDeletion(NodeIndex node, const Block& replica);
  void EndDeletion(NodeIndex node, BlockId id);
  uint64_t Deletions() const;  // that live nodes have not reported
  uint64_t Retained() const;   // on live nodes

  struct Taken {
    std::vector<NodeCommand> commands;
    std::vector<Block> spared;  // replicas that were to be deleted and are needed: they count again
    std::vector<Block> spared_damaged;
  };
  // What leaves with a reply. Deletions and calls for reports only when `act` (not in safe mode).
  Taken Take(NodeIndex node, bool act);

 private:
  void ClaimRecovery(NodeIndex primary, const NodeCommand& order);
  void ReleaseRetained(NodeIndex node);
  void TakeDeletions(NodeIndex node, TimePoint now, Taken* taken);
  bool IsConfirmedElsewhere(const BlockEntry& entry, NodeIndex index) const;
  bool IsNeeded(NodeIndex node, const Block& replica) const;

  const BlockOptions& options_;
  const Clock& clock_;
  StateStore& store_;
  NodeTable& nodes_;
  const BlockTable& table_;
  const GenerationHistory& history_;
  std::function<void(DataNodeId)> on_order_;
  RecoveryHook on_recovery_taken_;
};

}  // namespace tusk::dfs::namenode

// What a change of leader means for blocks and DataNodes.
//
// Every member of a group keeps a block map from the log and from the DataNodes' reports, but only the leader gives orders. A new
// leader does not know which orders its predecessor gave. If both deleted a surplus replica of one block, none might be left. A
// DataNode that hears of a new epoch therefore drops the orders of older ones, reports what they have changed, and then says that
// it has settled (Node::settled).
#include <algorithm>

#include "dfs/namenode/blocks/block_manager.h"

namespace tusk::dfs::namenode {
namespace {

// A DataNode that is alive but was out of this member's reach is back within this many heartbeats.
constexpr int kHeartbeatsOfTakeover = 3;

}  // namespace

void BlockManager::StepDown() {
  leads_ = false;
  taking_over_since_.reset();
  DropOrders();
}

void BlockManager::BecomeLeader(bool has_peers) {
  leads_ = true;
  if (has_peers) {
    taking_over_since_ = clock_.Now();
    DropOrders();
  }
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    Node& node = nodes_[index];
    if (!node.live) continue;
    node.settled = false;
    for (auto& [id, deletion] : node.deletions) deletion.sent = 0;
    orders.Summon(index);
  }
}

// Deletions of good replicas were this member's or a predecessor's choice among surplus ones, and the next leader chooses anew.
// Deletions that follow from the log, of removed blocks and old generations, are the same on every member and stay.
void BlockManager::DropOrders() {
  std::vector<BlockId> planned;
  for (const auto& [id, copy] : table_.pending) {
    if (copy.planned) planned.push_back(id);
  }
  for (const BlockId id : planned) copies.End(id);
  balancer.moves.clear();
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    Node& node = nodes_[index];
    node.orders.clear();
    std::vector<Block> surplus;
    for (const auto& [id, deletion] : node.deletions) {
      table_.Trim();
      const BlockEntry* entry = table_.Find(id);
      if (entry == nullptr || entry->state == BlockState::kOpen || deletion.block.generation != entry->generation) continue;
      const auto replica = node.replicas.Find(id);
      if (replica && replica->generation == deletion.block.generation) surplus.push_back(*replica);
    }
    for (const Block& replica : surplus) {
      orders.EndDeletion(index, replica.id);
      AddReplica(index, replica, false);
    }
  }
  store_.SoftDone();
}

// Nothing is planned while the block map may lack what DataNodes have not told this member yet. A node that never settles holds
// repairs no longer than a dead one does.
bool BlockManager::IsTakingOver() {
  if (!taking_over_since_) return false;
  const Duration elapsed = clock_.Now() - *taking_over_since_;
  bool all_settled = true;
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const Node& node = nodes_[static_cast<NodeIndex>(i)];
    all_settled = all_settled && (node.settled || !node.live);
  }
  if (elapsed <= options_.dead_after && (!all_settled || elapsed < kHeartbeatsOfTakeover * options_.heartbeat)) return true;
  taking_over_since_.reset();
  return false;
}

void BlockManager::AwaitSettling(DataNodeId id) {
  const auto index = nodes_.Find(id);
  if (!index) return;
  nodes_[*index].reports_to_all = true;
  nodes_[*index].settled = false;
}

void BlockManager::SetSettled(DataNodeId id, bool settled) {
  const auto index = nodes_.Find(id);
  if (index && nodes_[*index].reports_to_all) nodes_[*index].settled = settled;
}

bool BlockManager::MustRegisterAgain(DataNodeId id) const {
  const auto index = nodes_.Find(id);
  return index && !nodes_[*index].reports_to_all && (!leads_ || !nodes_[*index].settled);
}

bool BlockManager::MayFollowLeaderOutOfSafeMode() const {
  return leader_started_ && clock_.Now() - created_ >= kHeartbeatsOfTakeover * options_.heartbeat && nodes_.unconfirmed() == 0;
}

}  // namespace tusk::dfs::namenode

// Orders leave in replies: the NameNode opens no connection to DataNodes, so one that hangs cannot hold it up.
#include "dfs/namenode/blocks/node_orders.h"

#include <algorithm>

#include "common/fault/rare_branch.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kInvalidatesPerReply = 1000;
constexpr int kMaxDeletionOrders = 3;

}  // namespace

void NodeOrders::Give(DataNodeId id, NodeCommand command) {
  if (const auto node = nodes_.Find(id); node && nodes_[*node].live) Give(*node, std::move(command));
}

void NodeOrders::Give(NodeIndex index, NodeCommand command) {
  nodes_[index].orders.push_back(std::move(command));
  Summon(index);
}

void NodeOrders::Summon(NodeIndex index) {
  Node& node = nodes_[index];
  ++node.orders_given;
  if (on_order_) on_order_(node.info.id);
}

uint64_t NodeOrders::Given(DataNodeId id) const {
  const auto node = nodes_.Find(id);
  return node ? nodes_[*node].orders_given : 0;
}

void NodeOrders::Delete(NodeIndex index, const Block& replica) {
  RestoreDeletion(index, replica);
  store_.PutSoft(DeletionKey(index, replica.id), EncodeReplica(replica));
}

void NodeOrders::RestoreDeletion(NodeIndex index, const Block& replica) {
  Node& node = nodes_[index];
  if (history_.OriginOf(replica.generation) == GenerationHistory::Origin::kIssued) {
    node.retained.erase(replica.id);
    nodes_.AddDeletion(index, replica);
  } else {
    nodes_.EraseDeletion(index, replica.id);
    node.retained[replica.id] = replica;
  }
}

void NodeOrders::ReleaseRetained(NodeIndex index) {
  Node& node = nodes_[index];
  if (node.retained.empty() || !history_.GraceIsOver(clock_.WallMillis(), options_.unknown_grace)) return;
  std::erase_if(node.retained, [&](const auto& entry) {
    if (history_.OriginOf(entry.second.generation) == GenerationHistory::Origin::kForeign) return false;
    nodes_.AddDeletion(index, entry.second);
    return true;
  });
}

void NodeOrders::EndDeletion(NodeIndex index, BlockId id) {
  const bool was_retained = nodes_[index].retained.erase(id) > 0;
  if (nodes_.EraseDeletion(index, id) || was_retained) store_.DeleteSoft(DeletionKey(index, id));
}

uint64_t NodeOrders::Retained() const {
  uint64_t count = 0;
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const Node& node = nodes_[static_cast<NodeIndex>(i)];
    if (node.live) count += node.retained.size();
  }
  return count;
}

uint64_t NodeOrders::Deletions() const {
  uint64_t count = 0;
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const Node& node = nodes_[static_cast<NodeIndex>(i)];
    if (node.live) count += node.deletions.size();
  }
  return count;
}

// It was surplus or bad when the deletion was ordered, perhaps before a restart; by now it may be all that is left.
bool NodeOrders::IsNeeded(NodeIndex index, const Block& replica) const {
  const BlockEntry* entry = table_.Find(replica.id);
  if (entry == nullptr) return false;
  // While a block is written, its pipeline has what older generations have, and more.
  if (replica.generation < entry->generation && entry->state == BlockState::kOpen) return false;
  if (IsConfirmedElsewhere(*entry, index)) return false;
  // An outdated replica would keep its node from rebuilding the block, and a stripe may have no other node to spare.
  const std::optional<Stripe> stripe = table_.StripeOf(*entry);
  if (!stripe || stripe->state != StripeState::kActive || replica.generation >= entry->generation) return true;
  const auto sources = std::ranges::count_if(stripe->members, [&](const StripeMember& member) {
    const BlockEntry* source = table_.Find(member.block.id);
    return source != nullptr && IsConfirmedElsewhere(*source, index);
  });
  return sources < stripe->code.data;
}

bool NodeOrders::IsConfirmedElsewhere(const BlockEntry& entry, NodeIndex index) const {
  const uint16_t bucket = InventoryDigest::BucketOf(entry.id);
  return std::ranges::any_of(entry.replicas, [&](NodeIndex other) {
    return other != index && nodes_[other].live && nodes_[other].settled && !nodes_[other].unreported[bucket];
  });
}

NodeOrders::Taken NodeOrders::Take(NodeIndex index, bool act) {
  Taken taken;
  Node& node = nodes_[index];
  taken.commands.swap(node.orders);
  for (const NodeCommand& order : taken.commands) {
    if (order.kind == NodeCommand::Kind::kRecover) ClaimRecovery(index, order);
  }
  if (!table_.queues_started() || !act) return taken;
  const TimePoint now = clock_.Now();
  if (node.report_wanted && !node.report && now >= node.ask_for_report_at) {
    node.ask_for_report_at = now + options_.pending_timeout;
    taken.commands.push_back({.kind = NodeCommand::Kind::kReportAll});
  }
  ReleaseRetained(index);
  TakeDeletions(index, now, &taken);
  return taken;
}

void NodeOrders::ClaimRecovery(NodeIndex primary, const NodeCommand& order) {
  for (const DataNodeInfo& target : order.targets) {
    const auto other = nodes_.Find(target.id);
    if (!other) continue;
    std::erase_if(nodes_[*other].orders, [&](const NodeCommand& waiting) {
      return waiting.kind == NodeCommand::Kind::kRecover && waiting.block.id == order.block.id &&
             waiting.new_generation <= order.new_generation;
    });
  }
  if (on_recovery_taken_) on_recovery_taken_(nodes_[primary].info.id, order);
}

void NodeOrders::TakeDeletions(NodeIndex index, TimePoint now, Taken* taken) {
  Node& node = nodes_[index];
  NodeCommand invalidate{.kind = NodeCommand::Kind::kInvalidate};
  std::vector<BlockId> hopeless, needed;
  for (auto& [block, deletion] : node.deletions) {
    if (invalidate.blocks.size() == kInvalidatesPerReply) break;
    if (deletion.sent > 0 && now - deletion.sent_at < options_.pending_timeout) continue;
    // What the node has not named may not be there at all: it says nothing then.
    if (deletion.sent >= kMaxDeletionOrders && !node.replicas.contains(block)) {
      hopeless.push_back(block);
      continue;
    }
    if (IsNeeded(index, deletion.block)) {
      // One of an older generation is no replica again, but may be the last bytes of its block: it stays until a current one is
      // known to be readable.
      const BlockEntry* entry = table_.Find(block);
      if (entry == nullptr || deletion.block.generation >= entry->generation) needed.push_back(block);
      continue;
    }
    ++deletion.sent;
    deletion.sent_at = now;
    invalidate.blocks.push_back(deletion.block);
    const BlockEntry* entry = table_.Find(block);
    if (entry == nullptr || deletion.block.generation >= entry->generation) continue;
    // A failed recovery may have reopened the replica and raised its generation, and then its deletion is not reported.
    invalidate.blocks.back().generation = Generation(entry->generation.value() - 1);
    node.replicas.Erase(block);
  }
  for (const BlockId block : hopeless) EndDeletion(index, block);
  for (const BlockId block : needed) {
    const Block doomed = node.deletions.at(block).block;
    EndDeletion(index, block);
    fault::Reached<"a replica that was to be deleted is spared">();
    // A replica that its node has reported as damaged is not among node.replicas.
    if (const auto replica = node.replicas.Find(block)) {
      taken->spared.push_back(*replica);
    } else {
      taken->spared_damaged.push_back(doomed);
    }
  }
  if (!invalidate.blocks.empty()) taken->commands.push_back(std::move(invalidate));
}

}  // namespace tusk::dfs::namenode

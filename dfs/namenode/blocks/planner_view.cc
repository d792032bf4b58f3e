#include "dfs/namenode/blocks/planner_view.h"

#include <algorithm>

#include "dfs/namenode/blocks/policy_moves.h"

namespace tusk::dfs::namenode {

std::vector<PlannerNode> PlannerView::Nodes() const {
  std::vector<PlannerNode> described(nodes_.size());
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    const Node& node = nodes_[index];
    PlannerNode& to = described[i];
    to.live = node.live;
    to.duty = node.duty;
    to.silent = standing_.Silent(index);
    to.slow = node.slow;
    to.host = node.info.host;
    to.rack = node.info.rack;
    to.rack_number = table_.SiteOf(index).rack;
    to.decodes = node.decodes;
    to.capacity = node.figures.capacity;
    to.remaining = node.figures.remaining > node.receiving ? node.figures.remaining - node.receiving : 0;
    to.transfers = node.figures.transfers;
    to.free_sends = node.live ? copies_.Free(node.sending) : 0;
    to.free_receives = node.live ? copies_.Free(node.receiving) : 0;
    if (node.storage.types != kOnlyDisks) to.room = node.Room();
  }
  return described;
}

PlannerBlock PlannerView::Of(BlockId id) const {
  const BlockEntry& entry = *table_.Find(id);
  PlannerBlock block;
  block.block = {id, entry.generation, entry.length};
  block.expected = entry.wanted();
  for (const NodeIndex node : entry.replicas) {
    if (nodes_[node].live) {
      block.live.push_back(node);
    } else if (nodes_[node].duty == Duty::kAbsent) {
      ++block.absent;
    }
  }
  if (const auto it = table_.corrupt.find(id); it != table_.corrupt.end()) block.corrupt = it->second;
  if (const auto it = table_.pending.find(id); it != table_.pending.end()) block.pending = it->second.targets;
  block.deleting = nodes_.Deleting(id);
  // A node does not confirm the deletion of an unfinished or absent replica, so that order is repeated for minutes. If it names an
  // older generation, it cannot delete a new copy.
  std::erase_if(block.deleting, [&](NodeIndex node) {
    const Node::Deletion& deletion = nodes_[node].deletions.at(id);
    return deletion.sent > 0 && deletion.block.generation < entry.generation && !nodes_[node].replicas.contains(id);
  });
  block.failed = copies_.FailedTargets(id);
  if (const auto move = balancer_.moves.find(id); move != balancer_.moves.end()) block.moving_from = move->second.source;
  if (nodes_.typed()) AddStorage(entry, block);
  return block;
}

PlannerStripe PlannerView::Of(const Stripe& stripe) const {
  PlannerStripe described{stripe.code, {}, stripe.state == StripeState::kDissolving, true};
  for (const StripeMember& each : stripe.members) {
    const BlockEntry& entry = *table_.Find(each.block.id);
    PlannerMember& member = described.members.emplace_back(PlannerMember{Of(entry.id)});
    member.is_returning = entry.role == StripeRole::kReturning;
    for (const NodeIndex node : entry.replicas) {
      if (nodes_[node].duty == Duty::kAbsent) member.absent.push_back(node);
      member.is_awaited = member.is_awaited || standing_.MayReturnSoon(node);
    }
    described.is_confirmed = described.is_confirmed && IsSettled(entry);
  }
  return described;
}

bool PlannerView::IsSettled(const BlockEntry& entry) const {
  return std::all_of(entry.replicas.begin(), entry.replicas.end(), [&](NodeIndex index) {
    const Node& node = nodes_[index];
    return (node.settled || !node.live) && !node.unreported[InventoryDigest::BucketOf(entry.id)];
  });
}

void PlannerView::AddStorage(const BlockEntry& entry, PlannerBlock& block) const {
  block.policy = &StoragePolicyOrHot(policy_of_ ? policy_of_(entry.inode) : kNoStoragePolicy);
  std::vector<PlacedReplica> replicas;
  for (const NodeIndex node : block.live) {
    block.live_types.push_back(nodes_[node].StorageOf(entry.id));
    replicas.push_back({node, block.live_types.back()});
  }
  if (entry.role == StripeRole::kNone || entry.role == StripeRole::kReturning) {
    block.misplaced = Misplaced(*block.policy, entry.expected, replicas);
    return;
  }
  // Any replica of a member may be the one that stays.
  for (const PlacedReplica& replica : replicas) {
    if (!Misplaced(*block.policy, 1, {&replica, 1}).empty()) block.misplaced.push_back(replica.node);
  }
}

}  // namespace tusk::dfs::namenode

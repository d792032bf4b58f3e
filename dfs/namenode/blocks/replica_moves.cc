#include "dfs/namenode/blocks/replica_moves.h"

#include <algorithm>
#include <string>

namespace tusk::dfs::namenode {
namespace {

constexpr uint32_t kMovesPerNode = 4;
constexpr size_t kExaminedPerTick = 2'000;

}  // namespace

void ReplicaMoves::Balance() {
  const NodeTable& nodes = parts_.nodes;
  const BlockTable& table = parts_.table;
  Balancer& balancer = parts_.balancer;
  std::erase_if(balancer.moves, [&table](const auto& move) {
    const BlockEntry* entry = table.Find(move.first);
    return entry == nullptr || (!table.pending.contains(move.first) && entry->state != BlockState::kOver);
  });
  balance_nodes_.assign(nodes.size(), {});
  for (size_t i = 0; i < nodes.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    const Node& node = nodes[index];
    const bool takes_part = node.live && node.duty == Duty::kInService;
    balance_nodes_[i] = {takes_part,
                         takes_part && !parts_.standing.Silent(index) && !node.slow,
                         node.info.rack,
                         node.figures.used,
                         node.figures.remaining,
                         0,
                         node.storage.types};
  }
  for (const auto& [id, move] : balancer.moves) {
    BalanceNode& source = balance_nodes_[move.source];
    BalanceNode& target = balance_nodes_[move.target];
    const uint64_t out = std::min(move.bytes, source.used);
    source.used -= out;
    source.remaining += out;
    const uint64_t in = std::min(move.bytes, target.remaining);
    target.used += in;
    target.remaining -= in;
    ++source.moves;
    ++target.moves;
  }
  balance_view_ = JudgeBalance(balance_nodes_, balancer.threshold);
  balancer.remaining_bytes = balance_view_.remaining_bytes;
  if (!balancer.running) return;
  size_t examined = 0;
  for (const NodeIndex source : balance_view_.givers) {
    const auto& replicas = nodes[source].replicas;
    // Another part of the replicas at each tick, so that some that cannot move do not hide the others.
    const auto bucket = static_cast<uint16_t>(replicas.size() <= kExaminedPerTick ? 0 : parts_.random.Below(kInventoryBuckets));
    Inventory::Position position{bucket, BlockId()};
    for (const BlockId id : replicas.Next(&position, kExaminedPerTick)) {
      if (examined == kExaminedPerTick || balance_nodes_[source].moves >= kMovesPerNode) break;
      ++examined;
      Consider(source, id);
    }
  }
}

// One member of a stripe moves at a time, so two never choose the same node.
std::optional<ReplicaMoves::TargetRule> ReplicaMoves::RuleFor(const BlockEntry& entry) const {
  const BlockTable& table = parts_.table;
  const std::optional<Stripe> stripe = table.StripeOf(entry);
  if (!stripe) return [](NodeIndex) { return true; };
  const std::optional<Keepers> keepers = table.KeepersAtRest(*stripe);
  if (!keepers) return std::nullopt;
  const Site source = *keepers->of_member[stripe->IndexOf(entry.id).value()];
  return [&table, keepers = *keepers, source, per_rack = table.PerRack(stripe->code)](NodeIndex node) {
    const uint16_t rack = table.SiteOf(node).rack;
    return !keepers.Has(node) && (rack == source.rack || keepers.InRack(rack) < per_rack);
  };
}

void ReplicaMoves::Consider(NodeIndex source, BlockId id) {
  const BlockTable& table = parts_.table;
  const BlockEntry* entry = table.Find(id);
  if (entry == nullptr || entry->state != BlockState::kOk || entry->length == 0 || table.pending.contains(id) ||
      table.corrupt.contains(id)) {
    return;
  }
  const PlannerBlock block = parts_.view.Of(id);
  if (block.absent > 0 || !block.deleting.empty() ||
      std::find(block.live.begin(), block.live.end(), source) == block.live.end()) {
    return;
  }
  const std::optional<TargetRule> rule = RuleFor(*entry);
  if (!rule) return;
  const StorageType storage = parts_.nodes[source].StorageOf(id);
  const auto target = ChooseMoveTarget({source, entry->length, block.live, storage, *rule}, balance_nodes_, balance_view_,
                                       parts_.balancer.threshold, kMovesPerNode);
  if (!target) return;
  parts_.copies.Begin({block.block, source, {*target}, "nodes are filled unevenly", {storage}}, parts_.balancer.bandwidth, true);
  parts_.balancer.moves[id] = {source, *target, block.block.length};
  ++balance_nodes_[source].moves;
  ++balance_nodes_[*target].moves;
}

void ReplicaMoves::Deleted(BlockId id, NodeIndex from) {
  Balancer& balancer = parts_.balancer;
  const auto move = balancer.moves.find(id);
  if (move == balancer.moves.end()) return;
  if (move->second.source == from) balancer.Done(parts_.clock.Now(), move->second);
  balancer.moves.erase(move);
}

ReplicaMoves::PolicyStep ReplicaMoves::Satisfy(BlockId id, const StoragePolicy& policy) {
  const BlockTable& table = parts_.table;
  const BlockEntry* entry = table.Find(id);
  if (!parts_.nodes.typed() || entry == nullptr || entry->length == 0) return PolicyStep::kContent;
  // A repair puts new replicas where the policy wants them; where the old ones lie is looked at after it.
  const bool in_repair = entry->state == BlockState::kUnder || entry->state == BlockState::kOver || table.corrupt.contains(id);
  if (table.pending.contains(id) || in_repair) return PolicyStep::kWaiting;
  if (entry->state != BlockState::kOk) return PolicyStep::kContent;
  if (const auto going = relocations_.find(id); going != relocations_.end()) {
    const bool arrived = parts_.nodes[going->second.to.node].StorageOf(id) == going->second.to.storage;
    if (!arrived && parts_.clock.Now() < going->second.deadline) return PolicyStep::kWaiting;
    relocations_.erase(going);
  }
  const PlannerBlock block = parts_.view.Of(id);
  const std::optional<TargetRule> rule = RuleFor(*entry);
  if (!block.deleting.empty() || !rule) return PolicyStep::kWaiting;
  const auto move = PlanMove(*entry, block, policy, *rule);
  if (!move) return block.misplaced.empty() ? PolicyStep::kContent : PolicyStep::kStuck;
  const uint64_t bandwidth = parts_.balancer.bandwidth;
  if (move->to.node == move->from) {
    NodeCommand order{.kind = NodeCommand::Kind::kRelocate, .block = block.block};
    order.block.storage = move->to.storage;
    order.bytes_per_second = bandwidth;
    parts_.orders.Give(move->from, std::move(order));
    relocations_[id] = {move->to, parts_.clock.Now() + parts_.options.pending_timeout};
  } else {
    const std::string reason = "the storage policy " + std::string(policy.name);
    parts_.copies.Begin({block.block, move->from, {move->to.node}, reason, {move->to.storage}}, bandwidth, true);
    parts_.balancer.moves[id] = {move->from, move->to.node, block.block.length};
  }
  return PolicyStep::kMoving;
}

std::optional<PolicyMove> ReplicaMoves::PlanMove(const BlockEntry& entry, const PlannerBlock& block, const StoragePolicy& policy,
                                                 const TargetRule& allows) {
  const NodeTable& nodes = parts_.nodes;
  std::vector<StorageRoom> rooms;
  std::vector<std::string_view> racks;
  std::vector<PlacementNode> candidates;
  for (size_t i = 0; i < nodes.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    const Node& node = nodes[index];
    rooms.push_back(node.Room());
    racks.push_back(node.info.rack);
    const bool has_one = std::find(entry.replicas.begin(), entry.replicas.end(), index) != entry.replicas.end();
    const bool failed = std::find(block.failed.begin(), block.failed.end(), index) != block.failed.end();
    if (!node.live || node.duty != Duty::kInService || parts_.standing.Silent(index) || has_one || failed) continue;
    if (!allows(index)) continue;
    candidates.push_back({index, node.info.host, node.info.rack, 0, node.figures.transfers, node.slow});
  }
  PolicyMoveRequest request{&policy, entry.wanted(), entry.length, {}, rooms, racks, candidates};
  for (size_t i = 0; i < block.live.size(); ++i) request.replicas.push_back({block.live[i], block.live_types[i]});
  return PlanPolicyMove(request, parts_.random);
}

}  // namespace tusk::dfs::namenode

#include "dfs/namenode/blocks/replication_planner.h"

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <set>
#include <tuple>

#include "dfs/namenode/blocks/node_sampler.h"

namespace tusk::dfs::namenode {
namespace {

// Targets of one copy: a long pipeline breaks easily, and with each copy there are more sources.
constexpr size_t kFewTargets = 4;
constexpr size_t kManyTargets = 16;

constexpr std::array kLastingTypes{StorageType::kDisk, StorageType::kArchive, StorageType::kSsd};
constexpr StoragePolicy kAnyLastingType{kNoStoragePolicy, "ANY", {kLastingTypes.data(), 1}, {}, kLastingTypes};

bool Contains(const std::vector<NodeIndex>& nodes, NodeIndex node) {
  return std::find(nodes.begin(), nodes.end(), node) != nodes.end();
}

class Planner {
 public:
  Planner(std::vector<PlannerNode> nodes, Random& random) : nodes_(std::move(nodes)), random_(random) {
    for (size_t i = 0; i < nodes_.size(); ++i) {
      const PlannerNode& node = nodes_[i];
      if (!TakesReplicas(node)) continue;
      racks_.insert(node.rack);
      if (node.free_receives > 0) receivers_.insert(static_cast<NodeIndex>(i));
    }
    FillSampler();
  }

  void Add(const PlannerBlock& block) {
    if (block.live.empty()) return PlanRepair(block);
    const size_t transfers_before = plan_.transfers.size();
    ReplicaTally tally;
    tally.absent = block.absent;
    for (const NodeIndex node : block.live) tally.Add(nodes_[node].duty);
    PlanCopies(block, tally);
    if (tally.Wanted(block.expected) == 0) {
      for (const NodeIndex node : block.corrupt) DeleteCorrupt(block, node);
    } else if (block.pending.empty() && plan_.transfers.size() == transfers_before) {
      PlanWithoutTarget(block);
    }
    PlanSurplus(block);
  }
  ReplicationPlan Take() { return std::move(plan_); }

 private:
  // A node that works, then one that is not slow, then the one with most free streams.
  std::optional<NodeIndex> ChooseSource(const PlannerBlock& block) {
    const auto rank = [&](NodeIndex node) {
      return std::tuple(!nodes_[node].silent, !nodes_[node].slow, nodes_[node].free_sends);
    };
    std::optional<NodeIndex> best;
    uint64_t equals = 0;
    for (const NodeIndex node : block.live) {
      if (nodes_[node].free_sends == 0) continue;
      if (!best || rank(node) > rank(*best)) {
        best = node;
        equals = 1;
      } else if (rank(node) == rank(*best) && random_.OneIn(++equals)) {
        best = node;
      }
    }
    return best;
  }

  void PlanRepair(const PlannerBlock& block) {
    if (!block.pending.empty()) return;
    std::vector<NodeIndex> peers = block.corrupt;
    std::erase_if(peers, [&](NodeIndex node) { return !nodes_[node].live; });
    const auto chosen = std::ranges::find_if(peers, [&](NodeIndex node) {
      return nodes_[node].free_sends > 0 && !nodes_[node].silent && !Contains(block.failed, node) &&
             !Contains(block.deleting, node);
    });
    if (chosen == peers.end()) return;
    const NodeIndex node = *chosen;
    peers.erase(chosen);
    peers.insert(peers.begin(), block.live.begin(), block.live.end());
    nodes_[node].free_sends -= std::min(nodes_[node].free_sends, CopyCost(block.block.length));
    plan_.repairs.push_back({block.block, node, std::move(peers)});
  }

  bool OnOneRack(const PlannerBlock& block) const {
    std::set<std::string_view> racks;
    for (const NodeIndex node : block.live) {
      if (nodes_[node].duty != Duty::kLeaving) racks.insert(nodes_[node].rack);
    }
    for (const NodeIndex node : block.pending) racks.insert(nodes_[node].rack);
    return racks.size() == 1;
  }

  void FillSampler() {
    sampler_ = NodeSampler();
    for (const NodeIndex node : receivers_) sampler_.Add(node, nodes_[node].rack);
    sampled_receivers_ = receivers_.size();
  }

  bool MayGetCopy(const PlannerBlock& block, bool spread, NodeIndex node) const {
    return !Contains(block.live, node) && !Contains(block.corrupt, node) && !Contains(block.pending, node) &&
           !Contains(block.deleting, node) && !Contains(block.failed, node) &&
           (!spread || nodes_[node].rack != nodes_[block.live[0]].rack);
  }

  // Nothing: the node may not get a copy of this block.
  std::optional<TargetCandidate> DescribeTarget(const PlannerBlock& block, bool spread, NodeIndex node) const {
    const PlannerNode& at = nodes_[node];
    if (at.free_receives == 0 || !MayGetCopy(block, spread, node)) return std::nullopt;
    return TargetCandidate{{node, at.host, at.rack, at.remaining, at.transfers, at.slow},
                           at.room.value_or(StorageRoom{at.remaining})};
  }

  std::vector<TypedTarget> ChooseCopyTargets(const PlannerBlock& block, bool spread, TypedRequest request) {
    // Otherwise most draws would hit nodes whose streams this plan has used up.
    if (receivers_.size() < sampled_receivers_ / 2) FillSampler();
    NodeSampler::Cluster cluster;
    cluster.describe = [&](NodeIndex node) { return DescribeTarget(block, spread, node); };
    cluster.has_several_racks = racks_.size() > 1;
    if (auto sampled = sampler_.Choose(request, cluster, random_)) return std::move(*sampled);
    std::vector<PlacementNode> candidates;
    std::vector<StorageRoom> rooms;
    for (const NodeIndex node : receivers_) {
      const std::optional<TargetCandidate> candidate = DescribeTarget(block, spread, node);
      if (!candidate) continue;
      candidates.push_back(candidate->place);
      rooms.push_back(candidate->room);
    }
    request.where.candidates = candidates;
    request.rooms = rooms;
    return ChooseTypedTargets(std::move(request), random_);
  }

  void PlanCopies(const PlannerBlock& block, const ReplicaTally& tally) {
    const size_t wanted = tally.Wanted(block.expected);
    size_t count = wanted > block.pending.size() ? wanted - block.pending.size() : 0;
    const bool spread = wanted == 0 && block.pending.empty() && block.absent == 0 && block.expected > 1 && racks_.size() > 1 &&
                        OnOneRack(block) && tally.Surplus(block.expected) == 0;
    if (spread) count = 1;
    if (count == 0) return;
    const auto source = ChooseSource(block);
    if (!source) return;
    TypedRequest request;
    for (size_t i = 0; i < block.live.size(); ++i) {
      if (nodes_[block.live[i]].duty == Duty::kLeaving) continue;
      request.where.taken_racks.push_back(nodes_[block.live[i]].rack);
      request.there.push_back(block.live_types.empty() ? StorageType::kDisk : block.live_types[i]);
    }
    for (const NodeIndex node : block.pending) request.where.taken_racks.push_back(nodes_[node].rack);
    request.where.count = std::min(count, std::clamp(block.live.size(), kFewTargets, kManyTargets));
    request.where.block_bytes = block.block.length;
    request.policy = &PolicyForCopy(block, nodes_, [&](NodeIndex node) { return MayGetCopy(block, spread, node); });
    request.replication = request.there.size() + request.where.count;
    request.creating = false;
    std::vector<NodeIndex> targets;
    std::vector<StorageType> types;
    for (const TypedTarget& target : ChooseCopyTargets(block, spread, std::move(request))) {
      targets.push_back(target.node);
      types.push_back(target.storage);
    }
    if (targets.empty()) return;
    const auto spend = [&](uint64_t& free) { free -= std::min(free, CopyCost(block.block.length)); };
    spend(nodes_[*source].free_sends);
    for (const NodeIndex target : targets) {
      spend(nodes_[target].free_receives);
      if (nodes_[target].free_receives == 0) receivers_.erase(target);
    }
    plan_.transfers.push_back({block.block, *source, std::move(targets),
                               spread ? std::string("all replicas are on one rack")
                                      : std::to_string(tally.in_service) + " of " + std::to_string(block.expected) +
                                            " replicas are on nodes in service",
                               std::move(types)});
  }

  // The only live replica may be damaged too, elsewhere, which its copy will show.
  bool KeepsLastCorrupt(const PlannerBlock& block) const {
    if (block.corrupt.empty() || block.live.size() > 1 || block.expected < 2 || block.absent > 0) return false;
    if (block.corrupt.size() > 1 || !block.deleting.empty()) return true;
    for (size_t i = 0; i < nodes_.size(); ++i) {
      const auto node = static_cast<NodeIndex>(i);
      const bool has_room = TakesReplicas(nodes_[i]) && nodes_[i].remaining > block.block.length;
      if (has_room && !Contains(block.live, node) && !Contains(block.corrupt, node)) return true;
    }
    return false;
  }

  void DeleteCorrupt(const PlannerBlock& block, NodeIndex node) {
    if (!Contains(block.deleting, node)) plan_.invalidates.push_back({block.block, node, true});
  }

  // A replica that cannot be repaired makes room for a copy.
  void PlanWithoutTarget(const PlannerBlock& block) {
    const size_t repairs_before = plan_.repairs.size();
    PlanRepair(block);
    if (plan_.repairs.size() > repairs_before) return;
    for (const NodeIndex node : std::span(block.corrupt).subspan(KeepsLastCorrupt(block) ? 1 : 0)) {
      if (Contains(block.failed, node)) DeleteCorrupt(block, node);
    }
  }

  void PlanSurplus(const PlannerBlock& block) {
    if (!block.pending.empty()) return;
    std::vector<NodeIndex> left;
    for (const NodeIndex node : block.live) {
      if (nodes_[node].duty == Duty::kInService && !nodes_[node].silent) left.push_back(node);
    }
    while (left.size() > std::max<size_t>(block.expected, 1)) {
      const auto victim = ChooseVictim(block, left);
      plan_.invalidates.push_back({block.block, *victim, false});
      left.erase(victim);
    }
  }

  std::vector<NodeIndex>::iterator ChooseVictim(const PlannerBlock& block, std::vector<NodeIndex>& left) const {
    std::map<std::string_view, size_t> on_rack;
    for (const NodeIndex node : left) ++on_rack[nodes_[node].rack];
    if (block.moving_from) {
      const auto source = std::find(left.begin(), left.end(), *block.moving_from);
      // Not when it would leave one rack where two could be kept.
      if (source != left.end() && (on_rack.size() != 2 || block.expected < 2 || on_rack[nodes_[*source].rack] > 1)) return source;
    }
    const auto fullness = [&](NodeIndex node) {
      const PlannerNode& at = nodes_[node];
      return at.capacity == 0 ? 0.0 : -static_cast<double>(at.remaining) / static_cast<double>(at.capacity);
    };
    return std::min_element(left.begin(), left.end(), [&](NodeIndex a, NodeIndex b) {
      const size_t rack_a = on_rack[nodes_[a].rack];
      const size_t rack_b = on_rack[nodes_[b].rack];
      if (rack_a != rack_b) return rack_a > rack_b;
      if (Contains(block.misplaced, a) != Contains(block.misplaced, b)) return Contains(block.misplaced, a);
      if (fullness(a) != fullness(b)) return fullness(a) > fullness(b);
      return nodes_[a].remaining < nodes_[b].remaining;
    });
  }

  std::vector<PlannerNode> nodes_;
  Random& random_;
  std::set<std::string_view> racks_;  // that can take replicas
  std::set<NodeIndex> receivers_;     // that can take replicas and have a free stream
  NodeSampler sampler_;
  size_t sampled_receivers_ = 0;
  ReplicationPlan plan_;
};

}  // namespace

bool HasRoomUnder(const StoragePolicy& policy, const PlannerNode& node, uint64_t length) {
  const StorageRoom room = node.room.value_or(StorageRoom{node.remaining});
  const auto has_room = [&](StorageType type) {
    return type != StorageType::kRamDisk && RoomOn(room, type) >= std::max<uint64_t>(length, 1);
  };
  return std::ranges::any_of(policy.types, has_room) || std::ranges::any_of(policy.replication_fallbacks, has_room);
}

const StoragePolicy& PolicyForCopy(const PlannerBlock& block, std::span<const PlannerNode> nodes,
                                   const std::function<bool(NodeIndex)>& allows) {
  if (block.policy == nullptr) return StoragePolicyOrHot(kHotPolicy);
  for (size_t i = 0; i < nodes.size(); ++i) {
    const bool has_room = TakesReplicas(nodes[i]) && HasRoomUnder(*block.policy, nodes[i], block.block.length);
    if (has_room && allows(static_cast<NodeIndex>(i))) return *block.policy;
  }
  return kAnyLastingType;
}

ReplicationPlan PlanReplication(std::span<const PlannerBlock> blocks, std::vector<PlannerNode> nodes, Random& random) {
  Planner planner(std::move(nodes), random);
  for (const PlannerBlock& block : blocks) planner.Add(block);
  return planner.Take();
}

}  // namespace tusk::dfs::namenode

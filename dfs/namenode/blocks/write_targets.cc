#include "dfs/namenode/blocks/write_targets.h"

#include <algorithm>

#include "dfs/namenode/blocks/typed_placement.h"

namespace tusk::dfs::namenode {
namespace {

// On one of the types that a new block of the policy may lie on.
uint64_t MostRoomFor(const StoragePolicy& policy, const StorageRoom& room) {
  uint64_t most = 0;
  for (const auto types : {policy.types, policy.creation_fallbacks}) {
    for (const StorageType type : types) most = std::max(most, RoomOn(room, type));
  }
  return most;
}

bool IsAmongNodes(const std::vector<DataNodeId>& ids, DataNodeId id) { return std::ranges::find(ids, id) != ids.end(); }

}  // namespace

void WriteTargets::AssignStorage(uint8_t policy, uint64_t block_bytes, std::vector<DataNodeInfo>& pipeline) const {
  if (!nodes_.typed()) return;
  std::vector<StorageRoom> rooms;
  for (const DataNodeInfo& node : pipeline) {
    const auto index = nodes_.Find(node.id);
    rooms.push_back(index ? nodes_[*index].Room() : StorageRoom{});
  }
  const std::vector<StorageType> types = AssignTypes(StoragePolicyOrHot(policy), rooms, block_bytes);
  for (size_t i = 0; i < pipeline.size(); ++i) pipeline[i].storage = types[i];
}

TargetCandidate WriteTargets::Describe(NodeIndex index) const {
  const Node& node = nodes_[index];
  return {{index, node.info.host, node.info.rack, 0, node.figures.transfers, node.slow}, node.Room()};
}

std::vector<DataNodeId> WriteTargets::IdsOf(const std::vector<TypedTarget>& targets) const {
  std::vector<DataNodeId> ids;
  for (const TypedTarget& target : targets) ids.push_back(nodes_[target.node].info.id);
  return ids;
}

std::optional<std::vector<TypedTarget>> WriteTargets::ChooseFromSample(const TypedRequest& request,
                                                                       const std::vector<DataNodeId>& exclude,
                                                                       const std::vector<DataNodeId>& existing) {
  if (sampled_rack_changes_ != nodes_.rack_changes()) {
    sampled_rack_changes_ = nodes_.rack_changes();
    sampler_ = NodeSampler();
    for (size_t i = 0; i < nodes_.size(); ++i) {
      const auto index = static_cast<NodeIndex>(i);
      sampler_.Add(index, nodes_[index].info.rack);
    }
  }
  NodeSampler::Cluster cluster;
  cluster.describe = [&](NodeIndex index) -> std::optional<TargetCandidate> {
    const Node& node = nodes_[index];
    if (!node.live || node.duty != Duty::kInService || standing_.Silent(index)) return std::nullopt;
    if (IsAmongNodes(exclude, node.info.id) || IsAmongNodes(existing, node.info.id)) return std::nullopt;
    return Describe(index);
  };
  cluster.on_writer_host = nodes_.OnHost(request.where.writer_host);
  cluster.has_several_racks = nodes_.racks_in_service() > 1;
  return sampler_.Choose(request, cluster, random_);
}

Result<std::vector<DataNodeId>> WriteTargets::Choose(std::string_view host, size_t count, uint64_t block_bytes,
                                                     const std::vector<DataNodeId>& exclude,
                                                     const std::vector<DataNodeId>& existing, uint8_t policy) {
  const StoragePolicy& wanted = StoragePolicyOrHot(policy);
  TypedRequest request{.policy = &wanted, .replication = count};
  request.where.count = count;
  request.where.block_bytes = block_bytes;
  request.where.writer_host = host;
  for (const DataNodeId id : existing) {
    if (const auto node = nodes_.Find(id)) request.where.taken_racks.push_back(nodes_[*node].info.rack);
  }
  if (const auto sampled = ChooseFromSample(request, exclude, existing)) return IdsOf(*sampled);

  PlacementRefusals refusals;
  std::vector<PlacementNode> candidates;
  std::vector<PlacementNode> silent;
  std::vector<StorageRoom> rooms, silent_rooms;
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    const Node& node = nodes_[index];
    if (IsAmongNodes(existing, node.info.id)) continue;
    ++refusals.nodes;
    const auto [candidate, room] = Describe(index);
    if (!node.live) {
      ++refusals.dead;
    } else if (node.duty != Duty::kInService) {
      ++refusals.leaving;
    } else if (IsAmongNodes(exclude, node.info.id)) {
      ++refusals.excluded;
    } else if (standing_.Silent(index)) {
      ++refusals.silent;
      silent.push_back(candidate);
      silent_rooms.push_back(room);
    } else {
      if (MostRoomFor(wanted, room) < block_bytes) ++refusals.full;
      candidates.push_back(candidate);
      rooms.push_back(room);
    }
  }
  request.where.candidates = candidates;
  request.rooms = rooms;
  const size_t needed = existing.empty() ? std::clamp<size_t>(options_.min_replication, 1, std::max<size_t>(count, 1)) : 1;
  std::vector<TypedTarget> chosen = ChooseTypedTargets(request, random_);
  if (chosen.size() < needed && !silent.empty()) {  // perhaps it is this process that was stopped
    for (PlacementNode& node : silent) {
      node.avoid = true;
      candidates.push_back(node);
    }
    rooms.insert(rooms.end(), silent_rooms.begin(), silent_rooms.end());
    request.where.candidates = candidates;
    request.rooms = rooms;
    chosen = ChooseTypedTargets(request, random_);
  }
  if (chosen.size() >= needed) return IdsOf(chosen);
  const std::string what = "cannot place a block of " + std::to_string(block_bytes) + " bytes" +
                           (nodes_.typed() ? " by the storage policy " + std::string(wanted.name) : "");
  if (nodes_.live() == 0 || clock_.Now() - started_ < options_.dead_after) {
    return Status(Code::kUnavailable, Reason::kTooFewDataNodes,
                  what + ": " + std::to_string(nodes_.live()) + " DataNodes are registered and " + std::to_string(chosen.size()) +
                      " of the " + std::to_string(needed) + " needed can take it; wait until more have started");
  }
  return Status(Code::kNoSpace, what + ": " + Explain(refusals) + "; " + std::to_string(chosen.size()) + " of the " +
                                    std::to_string(needed) + " needed can take it; add DataNodes or delete files");
}

}  // namespace tusk::dfs::namenode

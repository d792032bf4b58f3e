#include "dfs/namenode/blocks/node_sampler.h"

#include <algorithm>
#include <utility>

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kFewestSampledGroups = 3;
constexpr size_t kSampledGroupSize = 3;
// A sample for more targets would be a large part of most clusters.
constexpr size_t kMostSampledTargets = 16;

// The nodes that have been drawn for one block. All of them can take a replica, and none is to be avoided.
class NodeSample {
 public:
  NodeSample(const NodeSampler::Cluster& cluster, std::span<const StorageType> wanted, uint64_t block_bytes, Random& random)
      : cluster_(cluster), wanted_(wanted), block_bytes_(block_bytes), random_(random) {}

  // Draws without replacement (a partial Fisher-Yates shuffle) until `count` nodes are added. False: the pool has too few.
  bool Draw(std::span<NodeIndex> pool, size_t count, std::optional<std::string_view> except_rack = std::nullopt) {
    for (size_t i = 0; i < pool.size() && count > 0; ++i) {
      std::swap(pool[i], pool[i + random_.Below(pool.size() - i)]);
      if (TryAdd(pool[i], except_rack)) --count;
    }
    return count == 0;
  }

  std::string_view RackOf(NodeIndex node) const { return std::ranges::find(places, node, &PlacementNode::node)->rack; }

  std::vector<PlacementNode> places;
  std::vector<StorageRoom> rooms;

 private:
  bool TryAdd(NodeIndex node, std::optional<std::string_view> except_rack) {
    if (std::ranges::find(places, node, &PlacementNode::node) != places.end()) return false;
    const std::optional<TargetCandidate> candidate = cluster_.describe(node);
    if (!candidate || candidate->place.avoid || candidate->place.rack == except_rack) return false;
    const auto has_room = [&](StorageType type) { return RoomOn(candidate->room, type) >= block_bytes_; };
    if (std::ranges::none_of(wanted_, has_room)) return false;
    places.push_back(candidate->place);
    rooms.push_back(candidate->room);
    return true;
  }

  const NodeSampler::Cluster& cluster_;
  const std::span<const StorageType> wanted_;
  const uint64_t block_bytes_;
  Random& random_;
};

bool UsesNoFallbackStorage(const std::vector<TypedTarget>& targets, std::vector<StorageType> wanted) {
  for (const TypedTarget& target : targets) {
    const auto type = std::ranges::find(wanted, target.storage);
    if (type == wanted.end()) return false;
    wanted.erase(type);
  }
  return true;
}

bool CrowdsOneRack(const std::vector<TypedTarget>& targets, const NodeSample& sample, std::vector<std::string_view> racks) {
  for (const TypedTarget& target : targets) racks.push_back(sample.RackOf(target.node));
  return racks.size() > 1 && std::ranges::all_of(racks, [&](std::string_view rack) { return rack == racks.front(); });
}

}  // namespace

void NodeSampler::Add(NodeIndex node, std::string_view rack) {
  all_.push_back(node);
  by_rack_[std::string(rack)].push_back(node);
}

std::optional<std::vector<TypedTarget>> NodeSampler::Choose(const TypedRequest& request, const Cluster& cluster, Random& random) {
  const PlacementRequest& where = request.where;
  if (all_.size() <= kSmallCluster || where.count == 0 || where.count > kMostSampledTargets) return std::nullopt;
  const std::vector<StorageType> wanted =
      MissingStorage({request.policy, request.replication, request.there, 0, request.creating});
  NodeSample sample(cluster, wanted, where.block_bytes, random);
  const auto draw_on_rack = [&](std::string_view rack, size_t count) {
    if (const auto nodes = by_rack_.find(rack); nodes != by_rack_.end()) sample.Draw(nodes->second, count);
  };
  const auto draw_group = [&](std::optional<std::string_view> except_rack) {
    if (!sample.Draw(all_, 1, except_rack)) return false;
    draw_on_rack(sample.places.back().rack, kSampledGroupSize - 1);
    return true;
  };

  // The third replica goes to the rack of the second.
  if (where.taken_racks.size() == 2) draw_on_rack(where.taken_racks[1], kSampledGroupSize);
  for (size_t group = 0; group < std::max(kFewestSampledGroups, where.count); ++group) {
    if (!draw_group(std::nullopt)) return std::nullopt;
  }
  const std::string_view first_rack = sample.places.front().rack;
  const auto is_first_rack = [&](std::string_view rack) { return rack == first_rack; };
  if (cluster.has_several_racks && std::ranges::all_of(where.taken_racks, is_first_rack) &&
      std::ranges::all_of(sample.places, is_first_rack, &PlacementNode::rack)) {
    draw_group(first_rack);
  }
  if (where.taken_racks.empty()) {
    std::vector<NodeIndex> local(cluster.on_writer_host.begin(), cluster.on_writer_host.end());
    sample.Draw(local, kSampledGroupSize);
  }

  TypedRequest sampled = request;
  sampled.where.candidates = sample.places;
  sampled.rooms = sample.rooms;
  std::vector<TypedTarget> targets = ChooseTypedTargets(std::move(sampled), random);
  if (targets.size() < where.count || !UsesNoFallbackStorage(targets, wanted)) return std::nullopt;
  if (cluster.has_several_racks && CrowdsOneRack(targets, sample, where.taken_racks)) return std::nullopt;
  return targets;
}

}  // namespace tusk::dfs::namenode

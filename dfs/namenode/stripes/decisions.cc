#include "dfs/namenode/stripes/decisions.h"

#include <algorithm>
#include <functional>
#include <span>

namespace tusk::dfs::namenode {
namespace {

// With more parity for each byte of data, a stripe would save little against three replicas.
constexpr double kMaxParityShare = 1.25;
// A stripe that can never again survive as many failures as three replicas do is dissolved.
constexpr size_t kFailuresOfReplicas = 2;

uint64_t BytesIn(std::span<const ColdBlock> blocks) {
  uint64_t bytes = 0;
  for (const ColdBlock& cold : blocks) bytes += cold.block.length;
  return bytes;
}

}  // namespace

uint64_t BlockGroup::bytes() const { return BytesIn(blocks); }

std::vector<BlockGroup> TakeGroups(ErasureCode code, std::vector<ColdBlock>& blocks) {
  std::ranges::stable_sort(blocks, std::greater(), [](const ColdBlock& cold) { return cold.block.length; });
  std::vector<BlockGroup> groups;
  std::vector<ColdBlock> left;
  for (std::span<const ColdBlock> rest(blocks); !rest.empty();) {
    const std::span<const ColdBlock> next = rest.first(std::min<size_t>(code.data, rest.size()));
    const auto parity_bytes = static_cast<double>(code.parity * next.front().block.length);
    if (next.size() == code.data && parity_bytes <= kMaxParityShare * static_cast<double>(BytesIn(next))) {
      groups.push_back({code, {next.begin(), next.end()}});
      rest = rest.subspan(next.size());
    } else {
      left.push_back(rest.front());
      rest = rest.subspan(1);
    }
  }
  blocks = std::move(left);
  return groups;
}

std::string FindObstacle(ErasureCode code, const ClusterShape& shape) {
  // One node more than the members, so that a lost one can be rebuilt.
  if (const size_t needed = code.members() + 1; shape.nodes < needed) {
    const bool has_smaller = shape.nodes > kErasureCodes.front().members();
    return Name(code) + " needs " + std::to_string(needed) + " DataNodes in service, and the cluster has " +
           std::to_string(shape.nodes) + "; add DataNodes" + (has_smaller ? ", or choose " + Name(kErasureCodes.front()) : "");
  }
  if (shape.room < code.members()) {
    return "to survive the loss of a rack, " + Name(code) + " may put only " + std::to_string(code.parity) + " of its " +
           std::to_string(code.members()) + " blocks into each, and the racks in service can take " + std::to_string(shape.room) +
           "; spread the DataNodes over at least 3 racks";
  }
  if (shape.outdated > 0) {
    return std::to_string(shape.outdated) + " of the DataNodes run a release without erasure coding; upgrade them";
  }
  return {};
}

Dissolution DecideDissolution(const Stripe& stripe, const StripeSituation& situation) {
  if (situation.is_lost) return {"it cannot be decoded, so its other blocks need replicas", true};
  if (situation.usable_nodes < stripe.code.data + kFailuresOfReplicas) return {"too few DataNodes are left for it", true};
  if (situation.has_other_policy) return {"its policy no longer applies"};
  const auto has_more_replicas = [&](const StripeMember& member) { return !MayEncode(stripe.code, member.replication); };
  if (std::ranges::any_of(stripe.members, has_more_replicas)) return {"a file has been given more replicas"};
  if (stripe.deleted_ms == 0) return {};
  // Its parity must stay, so dissolving it would free nothing.
  if (situation.guards_single_replica) return {};
  StripeTotals sums;
  sums.Add(stripe, 1);
  // Files with fewer replicas are encoded to be safer, so they count as three here.
  const uint64_t as_replicas = std::max(sums.replicated_bytes, (kFailuresOfReplicas + 1) * sums.data_bytes);
  if (sums.data_bytes + sums.parity_bytes + sums.deleted_bytes > as_replicas) return {"most of it is deleted"};
  if (situation.now_ms - stripe.deleted_ms >= situation.reclaim_after.count()) return {"it has kept a deleted block long enough"};
  return {};
}

}  // namespace tusk::dfs::namenode

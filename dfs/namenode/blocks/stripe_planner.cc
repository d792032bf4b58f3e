#include "dfs/namenode/blocks/stripe_planner.h"

#include <algorithm>
#include <functional>
#include <tuple>

#include "common/fault/rare_branch.h"

namespace tusk::dfs::namenode {
namespace {

// In a large cluster, a target is chosen among so many nodes.
constexpr size_t kMemberCandidates = 24;

bool Lists(const std::vector<NodeIndex>& nodes, NodeIndex node) { return std::ranges::count(nodes, node) > 0; }

bool IsLiveNode(const PlannerNode& node) { return node.live; }

size_t CountReadable(const PlannerStripe& stripe) {
  return static_cast<size_t>(
      std::ranges::count_if(stripe.members, [](const PlannerMember& member) { return !member.replicas.live.empty(); }));
}

class StripePlanner {
 public:
  StripePlanner(std::vector<PlannerNode> nodes, Random& random) : nodes_(std::move(nodes)), random_(random) {
    for (const PlannerNode& node : nodes_) {
      if (!node.live || node.duty != Duty::kInService) continue;
      if (node.rack_number >= serving_by_rack_.size()) serving_by_rack_.resize(node.rack_number + size_t{1});
      if (serving_by_rack_[node.rack_number]++ == 0) ++racks_;
    }
  }

  void Add(const PlannerStripe& stripe) {
    const size_t orders_before = CountOrders();
    MemberSites sites = FutureSites(stripe);
    // Members that cannot be read come first.
    for (const bool is_readable : {false, true}) {
      for (size_t i = 0; i < sites.size(); ++i) {
        if (stripe.members[i].replicas.live.empty() != is_readable) PlaceMember(stripe, i, sites);
      }
    }
    if (stripe.is_dissolving || !stripe.is_confirmed) return;
    DeleteCorrupt(stripe);
    const auto is_coming = [](const PlannerMember& member) { return !member.replicas.pending.empty(); };
    if (CountOrders() > orders_before || std::ranges::any_of(stripe.members, is_coming)) return;
    if (racks_ > 1) CopyOutOfFatalRacks(stripe, std::move(sites));
    if (CountOrders() == orders_before) Trim(stripe);
  }
  StripePlan Take() { return std::move(plan_); }

  std::optional<ParityPlan> PlaceParity(const PlannerStripe& stripe) {
    const size_t per_rack = MembersPerRack(stripe.code, racks_);
    ParityPlan plan{{}, ChooseKeepers(SitesWhere(stripe, TakesReplicas), per_rack)};
    for (size_t i = stripe.code.data; i < stripe.members.size(); ++i) {
      const auto target = ChooseTarget(stripe.members[i].replicas, [&](Site site) {
        return nodes_[site.node].decodes && !plan.keepers.Has(site.node) && plan.keepers.InRack(site.rack) < per_rack;
      });
      if (!target) return std::nullopt;
      plan.targets.push_back(*target);
      plan.keepers.of_member[i] = SiteOf(target->node);
    }
    return plan;
  }

 private:
  size_t CountOrders() const { return plan_.rebuilds.size() + plan_.transfers.size(); }
  Site SiteOf(NodeIndex node) const { return {node, nodes_[node].rack_number}; }

  // The order is the same at each look, so that the replicas which the encoder has read are those that stay.
  MemberSites SitesWhere(const PlannerStripe& stripe, const std::function<bool(const PlannerNode&)>& counts) const {
    MemberSites members;
    for (const PlannerMember& member : stripe.members) {
      const PlannerBlock& block = member.replicas;
      Sites& sites = members.emplace_back();
      for (const NodeIndex node : block.live) {
        if (counts(nodes_[node])) sites.push_back(SiteOf(node));
      }
      const auto rank = [&block](Site site) {
        const bool is_misplaced = block.policy != nullptr && Lists(block.misplaced, site.node);
        return std::tuple(block.moving_from == site.node, is_misplaced, Random(block.block.id.value() << 16 | site.node)());
      };
      std::ranges::sort(sites, {}, rank);
    }
    return members;
  }

  // Where the members will lie when the copies under way have arrived. Nodes in maintenance count while the others can decode.
  MemberSites FutureSites(const PlannerStripe& stripe) const {
    const auto is_serving = [](const PlannerNode& node) { return node.duty == Duty::kInService; };
    const bool counts_resting = MarginOf(stripe.code, SitesWhere(stripe, is_serving)) >= 0;
    MemberSites members = SitesWhere(
        stripe, [&](const PlannerNode& node) { return is_serving(node) || (counts_resting && node.duty == Duty::kMaintenance); });
    for (size_t i = 0; i < members.size(); ++i) {
      for (const NodeIndex node : stripe.members[i].replicas.pending) members[i].push_back(SiteOf(node));
      if (!counts_resting) continue;
      for (const NodeIndex node : stripe.members[i].absent) members[i].push_back(SiteOf(node));
    }
    return members;
  }

  // Damaged replicas may still give the chunks that are needed. The rebuilt block's checksum shows whether they did.
  bool MayRebuild(const PlannerStripe& stripe, size_t index) const {
    size_t sources = 0;
    for (size_t i = 0; i < stripe.members.size(); ++i) {
      const PlannerBlock& other = stripe.members[i].replicas;
      const bool is_damaged = std::ranges::any_of(other.corrupt, [this](NodeIndex node) { return nodes_[node].live; });
      if (i != index && (!other.live.empty() || is_damaged)) ++sources;
    }
    const bool waits = stripe.members[index].is_awaited && CountReadable(stripe) + 1 == stripe.members.size();
    return sources >= stripe.code.data && !waits;
  }

  // A rebuilt block replaces a corrupt one on its node, unless another member may need that.
  bool MayTake(const PlannerStripe& stripe, const PlannerBlock& block, NodeIndex node) const {
    const bool is_rebuilt = block.live.empty();
    if (is_rebuilt && !nodes_[node].decodes) return false;
    return !Lists(block.corrupt, node) || (is_rebuilt && CountReadable(stripe) >= stripe.code.data);
  }

  void PlaceMember(const PlannerStripe& stripe, size_t index, MemberSites& sites) {
    const PlannerMember& member = stripe.members[index];
    const PlannerBlock& block = member.replicas;
    const bool is_readable = !block.live.empty();
    if (!block.pending.empty() || (is_readable ? member.is_returning : !MayRebuild(stripe, index))) return;
    const size_t per_rack = MembersPerRack(stripe.code, racks_);
    const Keepers spread = ChooseKeepers(sites, per_rack);
    if (spread.of_member[index]) return;
    const Keepers all = ExtendKeepers(sites, spread);
    const bool has_own_node = all.of_member[index].has_value();
    const bool can_spread = RoomForMembers(stripe.code, serving_by_rack_) >= sites.size();
    if (has_own_node && (!can_spread || !is_readable)) return;
    const auto is_free = [&](Site site) { return !all.Has(site.node) && MayTake(stripe, block, site.node); };
    auto target = ChooseTarget(block, [&](Site site) { return is_free(site) && spread.InRack(site.rack) < per_rack; });
    if (!target && !has_own_node) {
      const bool keeps_rack_rule = ChooseKeepers(SitesWhere(stripe, IsLiveNode), per_rack).is_complete();
      if (!keeps_rack_rule) target = ChooseTarget(block, is_free);
    }
    if (!target && member.is_returning)
      target = ChooseTarget(block, [&](Site site) { return MayTake(stripe, block, site.node); });
    if (target && (is_readable ? Copy(block, *target, "a member of a stripe needs a place of its own")
                               : Rebuild(stripe.code, block, *target))) {
      sites[index].push_back(SiteOf(target->node));
    }
  }

  // Whether the members can come to lie by the rule, when the nodes are less busy.
  bool HasRoomByRule(const PlannerStripe& stripe) const {
    std::vector<size_t> usable_by_rack(serving_by_rack_.size());
    for (size_t i = 0; i < nodes_.size(); ++i) {
      const PlannerNode& node = nodes_[i];
      const auto holds = [i](const PlannerMember& member) { return Lists(member.replicas.live, static_cast<NodeIndex>(i)); };
      if (!node.live || node.duty != Duty::kInService) continue;
      const bool has_room = node.remaining >= stripe.members.back().replicas.block.length;
      if (has_room || std::ranges::any_of(stripe.members, holds)) ++usable_by_rack[node.rack_number];
    }
    size_t room = 0;
    for (const size_t usable : usable_by_rack) room += std::min<size_t>(usable, stripe.code.parity);
    return room >= stripe.members.size();
  }

  void CopyOutOfFatalRacks(const PlannerStripe& stripe, MemberSites sites) {
    const MemberSites live = SitesWhere(stripe, IsLiveNode);
    for (size_t i = 0; i < sites.size(); ++i) {
      if (live[i].empty() && sites[i].empty() && stripe.members[i].is_awaited) return;
      // A node that leaves stays until its member has a place.
      if (sites[i].empty()) sites[i] = live[i];
    }
    if (CountReadable(stripe) < stripe.code.data || SurvivesRackLoss(stripe.code, sites) || HasRoomByRule(stripe)) return;
    for (size_t i = 0; i < sites.size(); ++i) {
      if (live[i].empty() || !LiesInFatalRack(stripe.code, sites, i)) continue;
      const PlannerBlock& block = stripe.members[i].replicas;
      const uint16_t fatal_rack = sites[i].front().rack;
      const auto target =
          ChooseTarget(block, [&](Site site) { return site.rack != fatal_rack && MayTake(stripe, block, site.node); });
      if (!target || !Copy(block, *target, "a stripe would not survive the loss of a rack")) continue;
      fault::Reached<"a member of a stripe gets a replica in a second rack">();
      sites[i].push_back(SiteOf(target->node));
    }
  }

  std::optional<TypedTarget> ChooseTarget(const PlannerBlock& block, const std::function<bool(Site)>& allows) {
    const auto may_get_copy = [&](NodeIndex node) {
      return !Lists(block.live, node) && !Lists(block.deleting, node) && !Lists(block.failed, node) && allows(SiteOf(node));
    };
    const StoragePolicy* const policy = &PolicyForCopy(block, nodes_, may_get_copy);
    std::vector<PlacementNode> candidates;
    std::vector<StorageRoom> rooms;
    const size_t first = nodes_.empty() ? 0 : random_.Below(nodes_.size());
    for (size_t i = 0; i < nodes_.size() && candidates.size() < kMemberCandidates; ++i) {
      const auto index = static_cast<NodeIndex>((first + i) % nodes_.size());
      const PlannerNode& node = nodes_[index];
      if (!TakesReplicas(node) || node.free_receives == 0 || node.remaining < block.block.length) continue;
      if (!HasRoomUnder(*policy, node, block.block.length) || !may_get_copy(index)) continue;
      candidates.push_back({index, node.host, node.rack, node.remaining, node.transfers, node.slow});
      rooms.push_back(node.room.value_or(StorageRoom{node.remaining}));
    }
    TypedRequest request{.rooms = rooms, .replication = 1, .creating = false};
    request.where.candidates = candidates;
    request.where.block_bytes = block.block.length;
    request.policy = policy;
    const std::vector<TypedTarget> chosen = ChooseTypedTargets(std::move(request), random_);
    if (chosen.empty()) return std::nullopt;
    return chosen.front();
  }

  static void Spend(uint64_t& free, uint64_t cost) { free -= std::min(free, cost); }

  bool Rebuild(ErasureCode code, const PlannerBlock& block, TypedTarget target) {
    Spend(nodes_[target.node].free_receives, RebuildCost(code, block.block.length));
    plan_.rebuilds.push_back({block.block, target});
    return true;
  }

  bool Copy(const PlannerBlock& block, TypedTarget target, const char* reason) {
    const NodeIndex source = std::ranges::max(block.live, {}, [this](NodeIndex node) {
      return std::tuple(nodes_[node].free_sends > 0, !nodes_[node].silent, nodes_[node].free_sends);
    });
    if (nodes_[source].free_sends == 0) return false;
    Spend(nodes_[source].free_sends, CopyCost(block.block.length));
    Spend(nodes_[target.node].free_receives, CopyCost(block.block.length));
    plan_.transfers.push_back({block.block, source, {target.node}, reason, {target.storage}});
    return true;
  }

  void DeleteCorrupt(const PlannerStripe& stripe) {
    if (CountReadable(stripe) <= stripe.code.data) return;
    for (const PlannerMember& member : stripe.members) {
      const PlannerBlock& block = member.replicas;
      if (std::ranges::none_of(block.live, [this](NodeIndex node) { return TakesReplicas(nodes_[node]); })) continue;
      for (const NodeIndex node : block.corrupt) {
        if (!Lists(block.deleting, node)) plan_.invalidates.push_back({block.block, node, true});
      }
    }
  }

  void Trim(const PlannerStripe& stripe) {
    const MemberSites sites = SitesWhere(stripe, TakesReplicas);
    if (!ChooseKeepers(sites, kAnyPerRack).is_complete()) return;
    const MemberSites kept = WithoutSpareReplicas(stripe.code, sites, MembersPerRack(stripe.code, racks_));
    for (size_t i = 0; i < sites.size(); ++i) {
      for (const Site site : sites[i]) {
        if (std::ranges::count(kept[i], site) == 0)
          plan_.invalidates.push_back({stripe.members[i].replicas.block, site.node, false});
      }
    }
  }

  std::vector<PlannerNode> nodes_;
  Random& random_;
  std::vector<size_t> serving_by_rack_;
  size_t racks_ = 0;
  StripePlan plan_;
};

}  // namespace

StripePlan PlanStripes(std::span<const PlannerStripe> stripes, std::vector<PlannerNode> nodes, Random& random) {
  StripePlanner planner(std::move(nodes), random);
  for (const PlannerStripe& stripe : stripes) planner.Add(stripe);
  return planner.Take();
}

std::optional<ParityPlan> PlanParity(const PlannerStripe& stripe, std::vector<PlannerNode> nodes, Random& random) {
  return StripePlanner(std::move(nodes), random).PlaceParity(stripe);
}

}  // namespace tusk::dfs::namenode

// Choosing keepers is a maximum flow from the members through their nodes to the racks, found by augmenting paths.
#include "dfs/namenode/blocks/stripe_placement.h"

#include <algorithm>
#include <iterator>

namespace tusk::dfs::namenode {
namespace {

class KeeperSearch {
 public:
  KeeperSearch(const MemberSites& members, size_t per_rack, Keepers& keepers)
      : members_(members), per_rack_(per_rack), keepers_(keepers) {}

  void Run() {
    for (size_t member = 0; member < members_.size(); ++member) {
      visited_.clear();
      if (!keepers_.of_member[member]) Place(member);
    }
  }

 private:
  // Returns false if this search has been at the node before.
  bool Visit(NodeIndex node) {
    if (std::ranges::count(visited_, node) > 0) return false;
    visited_.push_back(node);
    return true;
  }

  // Finds another keeper for the member, and moves other members only if no replica is free.
  bool Place(size_t member) {
    const Sites& sites = members_[member];
    auto site = std::ranges::find_if(sites, [this](Site each) { return IsFree(each); });
    if (site == sites.end()) site = std::ranges::find_if(sites, [this](Site each) { return Visit(each.node) && Vacate(each); });
    if (site == sites.end()) return false;
    keepers_.of_member[member] = *site;
    return true;
  }

  bool IsFree(Site site) const { return !keepers_.Has(site.node) && keepers_.InRack(site.rack) < per_rack_; }

  // Moves the member that has the node or, if there is none, one that fills the rack.
  bool Vacate(Site site) {
    const bool is_taken = keepers_.Has(site.node);
    for (size_t other = 0; other < members_.size(); ++other) {
      const std::optional<Site> keeper = keepers_.of_member[other];
      if (!keeper) continue;
      const bool is_in_the_way = is_taken ? keeper->node == site.node : keeper->rack == site.rack && Visit(keeper->node);
      if (is_in_the_way && Place(other)) return true;
    }
    return false;
  }

  const MemberSites& members_;
  const size_t per_rack_;
  Keepers& keepers_;
  boost::container::small_vector<NodeIndex, 32> visited_;
};

bool LiesOutside(const Sites& sites, uint16_t rack) {
  return std::ranges::any_of(sites, [rack](Site site) { return site.rack != rack; });
}

bool IsFatalRack(ErasureCode code, const MemberSites& members, uint16_t rack) {
  return std::ranges::count_if(members, [rack](const Sites& sites) { return LiesOutside(sites, rack); }) < code.data;
}

bool IsSpareReplica(ErasureCode code, const MemberSites& members, size_t per_rack, size_t index, Site site) {
  MemberSites without = members;
  without[index].erase(std::ranges::find(without[index], site));
  if (without[index].empty()) return false;
  const bool guards_rack = LiesInFatalRack(code, without, index) && !LiesInFatalRack(code, members, index);
  if (per_rack != kAnyPerRack && guards_rack) return false;
  const auto has_same_keepers = [&](size_t limit) {
    return ChooseKeepers(without, limit).size() == ChooseKeepers(members, limit).size();
  };
  return has_same_keepers(per_rack) && has_same_keepers(kAnyPerRack);
}

}  // namespace

size_t Keepers::size() const {
  return of_member.size() - static_cast<size_t>(std::count(of_member.begin(), of_member.end(), std::nullopt));
}

bool Keepers::Has(NodeIndex node) const {
  return std::ranges::any_of(of_member, [node](const auto& keeper) { return keeper && keeper->node == node; });
}

size_t Keepers::InRack(uint16_t rack) const {
  return static_cast<size_t>(
      std::ranges::count_if(of_member, [rack](const auto& keeper) { return keeper && keeper->rack == rack; }));
}

Keepers ChooseKeepers(const MemberSites& members, size_t per_rack) {
  Keepers keepers;
  keepers.of_member.resize(members.size());
  KeeperSearch(members, per_rack, keepers).Run();
  return keepers;
}

Keepers ExtendKeepers(const MemberSites& members, Keepers keepers) {
  KeeperSearch(members, kAnyPerRack, keepers).Run();
  return keepers;
}

int MarginOf(ErasureCode code, const MemberSites& members) {
  const auto present = std::ranges::count_if(members, [](const Sites& sites) { return !sites.empty(); });
  if (present < code.data) return -1;
  return std::max(static_cast<int>(ChooseKeepers(members, kAnyPerRack).size()) - code.data, 0);
}

bool SurvivesRackLoss(ErasureCode code, const MemberSites& members) {
  bool has_replica = false;
  for (const Sites& sites : members) {
    for (const Site site : sites) {
      if (IsFatalRack(code, members, site.rack)) return false;
      has_replica = true;
    }
  }
  return has_replica;
}

bool LiesInFatalRack(ErasureCode code, const MemberSites& members, size_t index) {
  const Sites& sites = members[index];
  return !sites.empty() && !LiesOutside(sites, sites.front().rack) && IsFatalRack(code, members, sites.front().rack);
}

MemberSites WithoutSpareReplicas(ErasureCode code, MemberSites members, size_t per_rack) {
  if (std::ranges::all_of(members, [](const Sites& sites) { return sites.size() <= 1; })) return members;
  if (const Keepers keepers = ChooseKeepers(members, per_rack); keepers.is_complete()) {
    for (size_t i = 0; i < members.size(); ++i) members[i].assign(1, *keepers.of_member[i]);
    return members;
  }
  for (size_t i = 0; i < members.size(); ++i) {
    Sites& sites = members[i];
    for (auto at = std::ssize(sites) - 1; at >= 0; --at) {
      if (IsSpareReplica(code, members, per_rack, i, sites.begin()[at])) sites.erase(sites.begin() + at);
    }
  }
  return members;
}

size_t RoomForMembers(ErasureCode code, std::span<const size_t> nodes_by_rack) {
  const auto racks = static_cast<size_t>(std::ranges::count_if(nodes_by_rack, [](size_t nodes) { return nodes > 0; }));
  size_t room = 0;
  for (const size_t nodes : nodes_by_rack) room += std::min(nodes, MembersPerRack(code, racks));
  return room;
}

}  // namespace tusk::dfs::namenode

// Where the members of a stripe have to lie: each on a node of its own and, in a cluster of several racks, at most as many in
// one rack as the stripe has parity blocks. Then the stripe survives the loss of that many nodes, or of a rack.
//
// A member may have several replicas, as it has just after encoding. The one that counts for this rule is its keeper. Where
// the racks have too few nodes for the rule, some members keep a second replica in another rack, which may share a node.
//
// Thread: pure functions.
#pragma once

#include <boost/container/small_vector.hpp>
#include <optional>
#include <span>

#include "dfs/namenode/blocks/placement.h"
#include "dfs/protocol/erasure_code.h"

namespace tusk::dfs::namenode {

struct Site {
  NodeIndex node = 0;
  uint16_t rack = 0;
  bool operator==(const Site&) const = default;
};
using Sites = boost::container::small_vector<Site, 4>;
// The replicas of each member, the preferred ones first.
using MemberSites = boost::container::small_vector<Sites, 9>;

struct Keepers {
  boost::container::small_vector<std::optional<Site>, 9> of_member;

  size_t size() const;
  bool is_complete() const { return size() == of_member.size(); }
  bool Has(NodeIndex node) const;
  size_t InRack(uint16_t rack) const;
};

inline constexpr size_t kAnyPerRack = SIZE_MAX;
inline size_t MembersPerRack(ErasureCode code, size_t racks) { return racks > 1 ? code.parity : kAnyPerRack; }

// Gives as many members as possible a keeper, on different nodes and at most `per_rack` in a rack.
Keepers ChooseKeepers(const MemberSites& members, size_t per_rack);
// Gives keepers to further members, whatever their racks.
Keepers ExtendKeepers(const MemberSites& members, Keepers keepers);

// As StripeStatus::margin. Members that share a node count once, because they fail together.
int MarginOf(ErasureCode code, const MemberSites& members);
// Whether the stripe can be decoded after the loss of any one rack.
bool SurvivesRackLoss(ErasureCode code, const MemberSites& members);
// Whether all replicas of this member lie in one rack, without which the stripe cannot be decoded.
bool LiesInFatalRack(ErasureCode code, const MemberSites& members, size_t index);
// Leaves out the replicas that add nothing to the stripe's safety, the least preferred ones first.
MemberSites WithoutSpareReplicas(ErasureCode code, MemberSites members, size_t per_rack);
// How many members the rule allows in a cluster with so many nodes in each rack.
size_t RoomForMembers(ErasureCode code, std::span<const size_t> nodes_by_rack);

}  // namespace tusk::dfs::namenode

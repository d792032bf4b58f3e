// Which members of stripes are rebuilt, copied or deleted, and where the parity of a new stripe goes. The rule for their places is
// in stripe_placement.h.
//
//   state of a member                                      decision
//   no readable replica                                    a node that has no keeper rebuilds it, in any rack if need be
//   the same, but it is the only one and its node is       wait, because the node is probably just restarting
//   awaited
//   readable, but without a keeper                         copy it to a node that has none
//   a corrupt replica beside a good one                    delete the corrupt one
//   only in a rack that the stripe cannot lose, and the    copy it to another rack, even to a node that has a member
//   racks have no room for the rule
//   all members have keepers on nodes that are confirmed   delete the replicas that add no safety
//
// Invariants: no decision lowers the number of nodes or racks whose loss the stripe survives once it is trimmed, or deletes a
//             member's last replica. Nothing of a dissolving stripe is deleted.
// Thread:     pure functions.
#pragma once

#include <optional>
#include <span>
#include <vector>

#include "dfs/namenode/blocks/replication_planner.h"
#include "dfs/namenode/blocks/stripe_placement.h"

namespace tusk::dfs::namenode {

struct PlannerMember {
  PlannerBlock replicas;
  std::vector<NodeIndex> absent{};  // hold it, and are down for maintenance
  bool is_awaited = false;          // a node that holds it has died less than ec.repair_delay ago
  bool is_returning = false;        // StripeRole::kReturning
};

struct PlannerStripe {
  ErasureCode code;
  std::vector<PlannerMember> members;
  bool is_dissolving = false;
  bool is_confirmed = false;  // all nodes that hold members have said what they hold
};

struct RebuildDecision {
  Block block;
  TypedTarget target;
};

struct StripePlan {
  std::vector<RebuildDecision> rebuilds;
  std::vector<TransferDecision> transfers;
  std::vector<InvalidateDecision> invalidates;
};

// Rebuilding reads as many blocks as the stripe has data blocks.
inline uint64_t RebuildCost(ErasureCode code, uint64_t length) { return CopyCost(length) * code.data; }

// `nodes` is indexed by NodeIndex.
StripePlan PlanStripes(std::span<const PlannerStripe> stripes, std::vector<PlannerNode> nodes, Random& random);

struct ParityPlan {
  std::vector<TypedTarget> targets;
  Keepers keepers;  // of the data blocks, as far as they have some: the encoder reads these replicas, and so verifies them
};
// `stripe` has its parity blocks as members without replicas. Returns nothing if the nodes have no place for them.
std::optional<ParityPlan> PlanParity(const PlannerStripe& stripe, std::vector<PlannerNode> nodes, Random& random);

}  // namespace tusk::dfs::namenode

// Which blocks form a stripe, whether a cluster can hold stripes, and when a stripe is dissolved.
//
// Thread: pure functions.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "dfs/namenode/records/stripe.h"

namespace tusk::dfs::namenode {

struct ColdBlock {
  InodeId file;
  uint32_t index = 0;  // in the file
  Block block;
};

// The data blocks of a stripe to come.
struct BlockGroup {
  ErasureCode code;
  std::vector<ColdBlock> blocks;
  uint64_t bytes() const;
};

// A file with more replicas survives more failures than a stripe does, and so stays replicated.
inline bool MayEncode(ErasureCode code, uint16_t replication) { return replication <= code.parity + 1; }

// Takes groups out of `blocks`, and leaves those that fit into none. Parity is as long as the longest block, so a group has blocks
// of similar length. Blocks of equal length keep their order, because neighbours tend to be deleted together.
std::vector<BlockGroup> TakeGroups(ErasureCode code, std::vector<ColdBlock>& blocks);

struct ClusterShape {
  size_t nodes = 0;     // in service
  size_t outdated = 0;  // of these, with a program that has no erasure coding
  size_t room = 0;      // for the members of one stripe (RoomForMembers)
};
// Returns why no stripe of this code can be begun, with the remedy, or an empty string.
std::string FindObstacle(ErasureCode code, const ClusterShape& shape);

struct StripeSituation {
  bool has_other_policy = false;       // for a file that has one of its blocks
  bool guards_single_replica = false;  // of a file that still has its policy
  bool is_lost = false;                // it cannot be decoded, and no node that holds a member is awaited
  size_t usable_nodes = SIZE_MAX;
  int64_t now_ms = 0;
  std::chrono::milliseconds reclaim_after{0};
};
struct Dissolution {
  std::string_view reason;  // empty: the stripe stays
  bool is_urgent = false;   // its blocks are in danger
};
Dissolution DecideDissolution(const Stripe& stripe, const StripeSituation& situation);

}  // namespace tusk::dfs::namenode

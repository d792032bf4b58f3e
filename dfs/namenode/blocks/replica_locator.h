// Which replicas of a block a reader gets, and in which order: the nearest first, silent and slow nodes last.
// Thread: namespace loop.
#pragma once

#include <string_view>
#include <vector>

#include "common/base/random.h"
#include "dfs/namenode/blocks/block_table.h"
#include "dfs/namenode/blocks/node_standing.h"
#include "dfs/namenode/blocks/node_table.h"

namespace tusk::dfs::namenode {

class ReplicaLocator {
 public:
  ReplicaLocator(Random& random, const NodeTable& nodes, const BlockTable& table, const NodeStanding& standing)
      : random_(random), nodes_(nodes), table_(table), standing_(standing) {}

  // Live replicas; the corrupt ones when there are no others. An encoded block gets decoders too, also while its replica is
  // healthy, because some clients ask only once.
  LocatedBlock Locate(const BlockRecord& record, uint64_t offset, std::string_view host);
  // Leaves out decommissioned nodes, which could otherwise end up with the only replica of the next generation.
  LocatedBlock LocateToReopen(const BlockRecord& record);
  // Of a block under construction.
  LocatedBlock LocateOpen(const BlockRecord& record, uint64_t offset, std::string_view host) const;
  // Its pipeline as last agreed, and nodes that have reported it finished.
  std::vector<DataNodeId> MayHaveReplica(const BlockRecord& record) const;
  // The nodes, dead or alive, with a good replica of a finished or open block.
  std::vector<NodeIndex> HoldersOf(const BlockEntry& entry) const;
  std::vector<NodeIndex> LiveHoldersOf(BlockId id) const;
  // Without tokens. A member's corrupt replicas come after its good ones.
  StripeLayout LayoutOf(const Stripe& stripe) const;

 private:
  struct Decoders {
    std::vector<NodeIndex> nodes;
    bool need_corrupt_replicas = false;
  };

  void Order(std::vector<NodeIndex>& nodes, std::string_view host);
  std::vector<NodeIndex> LiveCorruptOf(BlockId id) const;
  Decoders ChooseDecoders(const Stripe& stripe, BlockId id, std::string_view host);

  Random& random_;
  const NodeTable& nodes_;
  const BlockTable& table_;
  const NodeStanding& standing_;
};

}  // namespace tusk::dfs::namenode

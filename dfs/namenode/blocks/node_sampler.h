// Places replicas in a large cluster by looking at a random sample of its nodes, so that a block costs the same at any size.
//
// The sample has the nodes that the rules of placement.h need: some on the writer's host, and a few groups of nodes that share a
// rack. Each group begins with a node that is drawn from the whole cluster, so a small rack gets no more than its share. Free
// space and load are compared, and replicas beyond the third are spread over racks, within the sample.
//
// Invariant: a sample never costs a replica, a second rack or a wanted type of storage. If it would, the caller is told to look
//            at all nodes.
// Thread:    that of its owner.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/random.h"
#include "dfs/namenode/blocks/typed_placement.h"

namespace tusk::dfs::namenode {

struct TargetCandidate {
  PlacementNode place{};
  StorageRoom room{};
};

class NodeSampler {
 public:
  // Up to this many nodes, looking at all of them costs hardly more than a sample.
  static constexpr size_t kSmallCluster = 32;

  struct Cluster {
    // Returns nothing for a node that may not take this replica. A node's rack must be the one that Add was given.
    std::function<std::optional<TargetCandidate>(NodeIndex)> describe{};
    std::span<const NodeIndex> on_writer_host{};
    bool has_several_racks = false;  // that can take replicas
  };

  void Add(NodeIndex node, std::string_view rack);

  // The request has no candidates yet. Returns nothing if the caller must choose among all nodes.
  std::optional<std::vector<TypedTarget>> Choose(const TypedRequest& request, const Cluster& cluster, Random& random);

 private:
  // Drawing reorders these lists.
  std::vector<NodeIndex> all_;
  std::map<std::string, std::vector<NodeIndex>, std::less<>> by_rack_;
};

}  // namespace tusk::dfs::namenode

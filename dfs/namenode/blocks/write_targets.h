// Where a writer writes: the nodes that may take a block, and why the others may not. Thread: namespace loop.
#pragma once

#include <optional>
#include <string_view>
#include <vector>

#include "common/base/random.h"
#include "common/base/result.h"
#include "dfs/namenode/blocks/block_options.h"
#include "dfs/namenode/blocks/node_sampler.h"
#include "dfs/namenode/blocks/node_standing.h"
#include "dfs/namenode/blocks/node_table.h"

namespace tusk::dfs::namenode {

class WriteTargets {
 public:
  WriteTargets(const BlockOptions& options, const Clock& clock, Random& random, const NodeTable& nodes,
               const NodeStanding& standing)
      : options_(options), clock_(clock), started_(clock.Now()), random_(random), nodes_(nodes), standing_(standing) {}

  // A pipeline of up to `count` nodes, beside the `existing` ones of a pipeline that goes on. A silent node is taken only when
  // fewer than min_replication others are there. kNoSpace, kUnavailable (no DataNode is there yet).
  Result<std::vector<DataNodeId>> Choose(std::string_view host, size_t count, uint64_t block_bytes,
                                         const std::vector<DataNodeId>& exclude, const std::vector<DataNodeId>& existing = {},
                                         uint8_t policy = 0);
  // Says of each node of a new pipeline which type of storage the replica there shall lie on.
  void AssignStorage(uint8_t policy, uint64_t block_bytes, std::vector<DataNodeInfo>& pipeline) const;

 private:
  TargetCandidate Describe(NodeIndex index) const;
  std::optional<std::vector<TypedTarget>> ChooseFromSample(const TypedRequest& request, const std::vector<DataNodeId>& exclude,
                                                           const std::vector<DataNodeId>& existing);
  std::vector<DataNodeId> IdsOf(const std::vector<TypedTarget>& targets) const;

  const BlockOptions& options_;
  const Clock& clock_;
  const TimePoint started_;
  Random& random_;
  const NodeTable& nodes_;
  const NodeStanding& standing_;
  NodeSampler sampler_;
  uint64_t sampled_rack_changes_ = 0;  // NodeTable::rack_changes when the sampler was filled
};

}  // namespace tusk::dfs::namenode

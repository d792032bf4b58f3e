// Watches the blocks that are being written. Block reports name only finalized replicas, so the leader probes the DataNodes of each
// block that stays open, and carries out what open_block_plan.h decides.
//
// Thread:   namespace loop.
// Recovery: nothing is stored. A new leader probes again.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <vector>

#include "dfs/namenode/blocks/node_orders.h"
#include "dfs/namenode/blocks/open_block_plan.h"
#include "dfs/namenode/blocks/write_targets.h"

namespace tusk::dfs::namenode {

class OpenBlocks {
 public:
  struct Dependencies {
    const BlockOptions& options;
    const Clock& clock;
    const NodeTable& nodes;
    BlockTable& table;
    const NodeStanding& standing;
    NodeOrders& orders;
    WriteTargets& targets;
  };
  explicit OpenBlocks(const Dependencies& with) : with_(with) {}

  void OnPolicy(std::function<uint8_t(InodeId)> policy_of) { policy_of_ = std::move(policy_of); }
  // Answers to the probes of earlier terms no longer count.
  void BecomeLeader(uint64_t term);
  // Counts the blocks that lack replicas and, if `act`, repairs them.
  void Tick(bool act);
  uint64_t under_replicated() const { return under_replicated_; }
  uint64_t missing() const { return missing_; }
  // How many open blocks keep this node from leaving service.
  uint64_t CountBlocking(NodeIndex index) const;
  std::optional<PipelineRepair> RepairFor(BlockId id) const;

  // Asks the live holders of these blocks, and returns the number of the probe.
  uint64_t Probe(const std::vector<BlockId>& ids);
  void TakeAnswer(DataNodeId node, uint64_t probe, const ProbedReplica& replica);
  // The block with the answers to this probe and later ones. Returns nothing if it is not open.
  std::optional<OpenBlockView> Describe(BlockId id, uint64_t probe = UINT64_MAX) const;
  // Whether all holders have answered, apart from silent ones.
  bool IsAnswered(const OpenBlockView& view) const;

 private:
  struct Answered {
    uint64_t probe = 0;
    ProbedReplica replica;
  };
  // All of this belongs to one generation of the block.
  struct Watch {
    Generation generation;
    TimePoint next_probe{};
    TimePoint next_copy{};
    std::optional<TimePoint> degraded_since{};
    // The next decision takes the answers from this probe on.
    uint64_t round = 0;
    // From this probe on, every node of the pipeline must have a replica.
    uint64_t written_before = UINT64_MAX;
    size_t copy_attempts = 0;
    bool has_stopped = false;
    // It has neither bytes nor a writer, so there is nothing to protect.
    bool is_unused = false;
    std::map<DataNodeId, Answered> answers{};
  };

  Watch& WatchOf(const Block& block);
  // Returns whether the block is to be probed now.
  bool Advance(const OpenBlockView& known, Watch& watch);
  void Decide(const OpenBlockView& view, Watch& watch);
  void OrderCopy(const OpenBlockView& view, const OpenBlockPlan& plan);

  const Dependencies with_;
  std::function<uint8_t(InodeId)> policy_of_;
  std::map<BlockId, Watch> watches_;
  uint64_t next_probe_ = 1;
  uint64_t under_replicated_ = 0;
  uint64_t missing_ = 0;
  bool acts_ = false;
};

}  // namespace tusk::dfs::namenode

// Watches the blocks that are being written. Block reports name only finalized replicas, so the leader probes the DataNodes of each
// block that stays open, and carries out what open_block_plan.h decides.
//
// A tick visits the blocks that are being repaired, and a bounded number of the others in turn. That number is larger for one
// round after a DataNode has changed its duty.
//
// Thread:   namespace loop.
// Recovery: nothing is stored. A new leader probes again.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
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
  static constexpr size_t kBlocksPerTick = 1'000, kUrgentBlocksPerTick = 10'000;

  explicit OpenBlocks(const Dependencies& with) : with_(with) {}

  void OnPolicy(std::function<uint8_t(InodeId)> policy_of) { policy_of_ = std::move(policy_of); }
  // Answers to the probes of earlier terms no longer count.
  void BecomeLeader(uint64_t term);
  // Counts the blocks that lack replicas and, if `act`, repairs them. A leader asks for known bytes even before it may act.
  void Tick(bool leads, bool act);
  uint64_t under_replicated() const { return under_replicated_.size(); }
  uint64_t missing() const { return missing_.size(); }
  // How many open blocks keep this node from leaving service.
  uint64_t CountBlocking(NodeIndex index) const;
  std::optional<PipelineRepair> RepairFor(BlockId id) const;
  void NoteWriterPolls(BlockId id);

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
    std::optional<TimePoint> unused_since{};
    std::map<DataNodeId, Answered> answers{};
  };

  Watch& WatchOf(const Block& block);
  // Returns whether a node's duty has changed since the last call.
  bool RefreshDuties();
  // Adds the next blocks of the round to `ids`, also those that are watched but no longer open.
  void TakeTurn(std::set<BlockId>& ids);
  // These two return whether the block is to be probed now.
  bool Visit(BlockId id);
  bool Advance(const OpenBlockView& known, Watch& watch);
  void Decide(const OpenBlockView& view, Watch& watch);
  void OrderCopy(const OpenBlockView& view, const OpenBlockPlan& plan);

  const Dependencies with_;
  std::function<uint8_t(InodeId)> policy_of_;
  std::map<BlockId, Watch> watches_;
  uint64_t next_probe_ = 1;
  // Each block in these sets has a watch.
  std::set<BlockId> under_replicated_, missing_, visit_next_;
  std::vector<Duty> duties_;
  BlockId next_in_round_;
  // So many blocks are still to be visited at the higher rate.
  size_t urgent_ = 0;
  bool acts_ = false;
};

}  // namespace tusk::dfs::namenode

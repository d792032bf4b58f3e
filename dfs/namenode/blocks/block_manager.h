// Blocks and DataNodes together: what reports change, which replicas a reader gets, where writers write, what is copied or
// deleted.
//
// It keeps the table of blocks and takes reports; each other duty is an object of its own, which it wires and drives: orders,
// copies, moves, what nodes may do, where writers write, where readers read. block_manager.cc follows the namespace,
// block_reports.cc the DataNodes, replication.cc decides what is repaired, and leadership.cc what differs on a standby.
//
// Invariants: see block_table.h. A replica that was told to be deleted does not count from that moment.
// Thread:     namespace loop.
// Recovery:   the block map and what each node holds are soft state (state_store.h): as of the last flush, then the log's entries
//             again, then what nodes report of the buckets in which their digest differs. Pending copies are forgotten.
#pragma once

#include <functional>
#include <optional>
#include <string_view>
#include <vector>

#include "common/base/clock.h"
#include "common/base/random.h"
#include "common/base/result.h"
#include "dfs/namenode/blocks/balancer.h"
#include "dfs/namenode/blocks/block_options.h"
#include "dfs/namenode/blocks/block_table.h"
#include "dfs/namenode/blocks/copies_under_way.h"
#include "dfs/namenode/blocks/node_orders.h"
#include "dfs/namenode/blocks/node_standing.h"
#include "dfs/namenode/blocks/node_table.h"
#include "dfs/namenode/blocks/open_blocks.h"
#include "dfs/namenode/blocks/planner_view.h"
#include "dfs/namenode/blocks/replica_locator.h"
#include "dfs/namenode/blocks/replica_moves.h"
#include "dfs/namenode/blocks/write_targets.h"
#include "dfs/namenode/namespace/tree.h"

namespace tusk::dfs::namenode {

// What a node is asked for when it registers.
struct ReportRequest {
  bool all = false;
  std::vector<uint16_t> buckets;
};

// A page of a report: all finalized replicas of these buckets (none: of all).
struct ReportedPage {
  uint64_t report = 0;
  uint32_t page = 0;
  bool last = true;
  std::vector<uint16_t> buckets{};
  std::vector<Block> replicas{};
  std::vector<Block> unfinished{};
};

enum class BlockEventKind { kReceived, kDeleted, kCorrupt };
struct BlockEvent {
  BlockEventKind kind = BlockEventKind::kReceived;
  Block block;
};

class BlockManager {
 private:  // what the parts share, and so comes before them
  BlockOptions options_;
  const Clock& clock_;
  StateStore& store_;
  Random random_;
  NodeTable nodes_;
  BlockTable table_;

 public:
  GenerationHistory history;
  Balancer balancer;
  NodeStanding standing;
  NodeOrders orders;
  CopiesUnderWay copies;
  PlannerView view;
  ReplicaMoves moves;
  WriteTargets targets;
  ReplicaLocator locator;
  OpenBlocks open_blocks;

  using Options = BlockOptions;
  BlockManager(const Options& options, const Clock& clock, StateStore& store);
  ~BlockManager();
  BlockManager(const BlockManager&) = delete;
  BlockManager& operator=(const BlockManager&) = delete;

  const NodeTable& nodes() const { return nodes_; }
  const BlockTable& blocks() const { return table_; }
  const Options& options() const { return options_; }
  // These count open blocks as well as finished ones.
  uint64_t under_replicated() const { return table_.counts().under + open_blocks.under_replicated(); }
  uint64_t missing() const { return table_.counts().missing + open_blocks.missing(); }
  // Takes those that may change while it runs: times, bandwidths and how to balance.
  void Change(const Options& options);

  // --- Namespace (block_manager.cc)
  // Takes over the block map of the last run. False: there is none, Load() each block.
  bool Restore();
  void Load(InodeId inode, const BlockRecord& record);
  // After all blocks are loaded. The leader also calls it now and then, to see whether new racks allow a better placement.
  void Load(const Stripe& stripe);
  void Apply(const Effects& effects);
  // Whether min_replication good replicas are reported (or as many as the file wants). With `expected`, of the open block as its
  // writer describes it.
  bool HasEnough(BlockId id, const Block* expected = nullptr) const;

  // --- DataNodes (block_reports.cc)
  // `digest` of what it holds; empty: it does not say. `message`: see Takes.
  Result<ReportRequest> Register(const DataNodeInfo& info, uint64_t instance, std::span<const uint64_t> digest = {},
                                 uint64_t message = 0);
  // Takes what the node says of its process when it registers.
  void DescribeProgram(DataNodeId id, std::string version, int64_t started_ms, std::string directory = {}, bool decodes = true);
  // False: the node must register (unknown, another instance, or dead).
  bool Contact(DataNodeId id, uint64_t instance);
  // False: a message that was overtaken by a later one of the node, to be passed over. 0: it has no number.
  bool Takes(DataNodeId id, uint64_t message);
  void Heartbeat(DataNodeId id, const NodeFigures& figures);
  // kFailedPrecondition: a page is missing; the report must start again.
  // Useless unfinished replicas are ordered to be deleted only when `act` (not in safe mode).
  Status ReportPage(DataNodeId id, ReportedPage page, bool act = true);
  void Events(DataNodeId id, const std::vector<BlockEvent>& events);
  void MarkCorrupt(DataNodeId id, const Block& block);
  // Orders to deletions and reports only when `act` (not in safe mode).
  std::vector<NodeCommand> TakeCommands(DataNodeId id, bool act);
  // Runs after each report of a good replica: somebody may wait for it.
  void OnReplica(std::function<void(BlockId)> hook) { on_replica_ = std::move(hook); }
  // Finished blocks that surely have enough replicas on nodes that are here: nodes that are awaited or owe a report may lack
  // them, and replicas of nodes that are gone may still be counted.
  uint64_t SafeBlocks() const;

  // --- Leader and standby (leadership.cc). A new BlockManager leads.
  // From now on it keeps the block map, but plans and orders nothing.
  void StepDown();
  // `has_peers`: another NameNode may have led before, whose orders DataNodes may still be carrying out.
  void BecomeLeader(bool has_peers);
  bool leads() const { return leads_; }
  // After Register, of a node that will say when it has settled (Node::settled).
  void AwaitSettling(DataNodeId id);
  void SetSettled(DataNodeId id, bool settled);
  // Whether the node has to register again although it is in contact: its program knows only one NameNode.
  bool MustRegisterAgain(DataNodeId id) const;
  // A DataNode has heard that the group's leader has left the safe mode of its start.
  void NoteLeaderStarted() { leader_started_ = true; }
  // Whether the safe mode of this member's start may end below the threshold: a leader has left it, and all DataNodes that are
  // alive have reported here.
  bool MayFollowLeaderOutOfSafeMode() const;

  // --- Decisions (replication.cc)
  // Notices dead nodes and late copies and, unless `hold`, plans.
  void Tick(bool hold);
  // Nobody could be heard for that long.
  void Extend(Duration by, TimePoint now);
  // A step of the walks over many blocks (of a node that has died or come back), a few milliseconds. True: there is more to do.
  bool Work();
  // From now on copies and deletions are planned; unknown replicas, which were spared, are asked for again.
  void StartReplication();

 private:
  void Removed(const BlockChange& change);
  void Dropped(const Stripe& stripe);
  void Changed(const BlockChange& change);
  void Reopened(const BlockChange& change);
  void Finish(BlockId id, OpenBlock open);
  void DropFromPipeline(const BlockChange& change, const std::vector<DataNodeId>& before);
  void ApplyReport(NodeIndex node, std::vector<uint16_t> buckets, std::vector<Block> replicas);
  void NoteLostReplicas(NodeIndex node, uint64_t count);
  void JudgeUnfinished(NodeIndex node, const std::vector<Block>& unfinished);
  void AddReplica(NodeIndex node, const Block& replica, bool from_event);
  void Damaged(NodeIndex node, const Block& replica);
  void AddCorrupt(NodeIndex node, BlockId id);
  void FindDead();
  void DeclareDead(NodeIndex index);
  void RetirePredecessors(NodeIndex index);
  void Plan();
  // These two return whether they have ordered copies.
  bool PlanBlocks();
  bool PlanMembers();
  void Invalidate(const InvalidateDecision& invalidate);
  void PlanRepairs();
  void DropOrders();
  bool IsTakingOver();

  BlockId next_to_repair_;
  bool plans_members_first_ = false;
  bool leads_ = true;
  bool leader_started_ = false;
  const TimePoint created_ = clock_.Now();
  std::optional<TimePoint> taking_over_since_;
  std::function<void(BlockId)> on_replica_;
};

}  // namespace tusk::dfs::namenode

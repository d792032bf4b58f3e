// How an open block returns to full replication. The first of these that is possible does it:
//
// 1. The writer adds nodes to its pipeline. Tusk's client learns of that need when it renews its lease.
// 2. The first live node interrupts the write and blames the node that is to be replaced. Hadoop's client then recovers its
//    pipeline. If the writer does not react, the pipeline has stopped.
// 3. The longest replica of a stopped pipeline is copied to other nodes. The writer keeps its lease.
//
// A pipeline has stopped if a replica of its generation has no writer. Every ack needs every node, and a writer resumes only under
// a new generation, which makes the copies obsolete. So a copy that counts has every acknowledged byte.
//
// A damaged replica does not count, but stays in the pipeline until its replacement has joined. It is overwritten only if there is no
// other node for the copy, and two good replicas exist.
// Thread: pure functions.
#pragma once

#include <chrono>
#include <optional>
#include <vector>

#include "common/base/clock.h"
#include "dfs/namenode/blocks/replica_tally.h"
#include "dfs/protocol/left_over_length.h"
#include "dfs/protocol/pipeline_repair.h"

namespace tusk::dfs::namenode {

// What a DataNode says of its replica of an open block. Generation 0 means that it has none.
struct ProbedReplica {
  Block block;
  uint64_t synced = 0;
  bool has_writer = false;
  // A former process of the DataNode wrote it. Damage to its files shows in a shorter length, and in `integrity`.
  bool is_left_over = false;
  bool is_damaged = false;
  ReplicaIntegrity integrity = ReplicaIntegrity::kSound;
};

struct OpenBlockView {
  struct Holder {
    DataNodeId node;
    // A node that has lost its replica counts as dead. So does one with a damaged replica, while a good one exists.
    Duty duty = Duty::kInService;
    bool in_pipeline = true;
    std::optional<ProbedReplica> replica{};
    // The node is live, and its latest answer has told of damage.
    bool is_damaged = false;
  };
  // The block as the namespace has it.
  Block block;
  uint16_t replication = 0;
  // The pipeline in its order, and then the nodes with copies.
  std::vector<Holder> holders{};
  size_t nodes_in_service = 0;
  // So many of these nodes count as dead because of damage.
  size_t damaged_in_service = 0;
  // The writer is Tusk's client, which fills its pipeline up at any replication.
  bool writer_polls = false;

  ReplicaTally Tally() const;
  bool HasGoodReplica() const;
  // Whether a copy may replace a damaged replica, if `good` others exist.
  bool MayOverwriteDamaged(size_t good) const;
  // Whether the replica can belong to the block's current pipeline.
  bool IsValid(const ProbedReplica& replica) const;
};

// A writer gets this long to repair its own pipeline.
inline constexpr std::chrono::seconds kGraceAfterFailure{6}, kGraceForLeavingNode{20};

struct OpenBlockPlan {
  enum class Step { kNone, kInterrupt, kCopy };
  Step step = Step::kNone;
  // The node that gets the order, and its replica.
  DataNodeId node{};
  Block replica{};
  DataNodeId blamed{};
  size_t copies = 0;
};

std::optional<PipelineRepair> PlanPipelineRepair(const OpenBlockView& view);
// `waited` is the time since the block first needed a repair. Equally good sources take turns by `attempt`.
OpenBlockPlan PlanOpenBlock(const OpenBlockView& view, Duration waited, size_t attempt);
bool HasPipelineStopped(const OpenBlockView& view);
// A length that covers every sync that was acknowledged before the probe. Returns nothing if the answers prove none.
std::optional<uint64_t> SyncedLength(const OpenBlockView& view);

}  // namespace tusk::dfs::namenode

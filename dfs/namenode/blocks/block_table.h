// Every block of the namespace and the nodes that hold its replicas; which blocks need copies or deletions.
//
// The table lies in the soft state (block_records.h); entries used lately are decoded in memory, a bounded number. Counters are
// kept, so nothing is scanned at start. What few blocks have (corrupt replicas, reports while under construction, pending copies)
// lies in side tables. Invariants: `replicas` are finished replicas of the right generation and length, each node once, also on
// nodes that are dead: what
//             they count for is said by the node's duty (SetNode). A node is in at most one of replicas and corrupt. The counters
//             are the sum of what the entries' state, safe and degree say (Refresh after each change of an entry; after SetNode,
//             of the blocks of that node). The members of a stripe are counted together (stripe_counts.cc).
// Thread:     namespace loop.
// Recovery:   entries and counters as of the last flush, then the log's entries again, then digests and reports of DataNodes.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <unordered_map>
#include <vector>

#include "common/base/clock.h"
#include "dfs/namenode/blocks/block_records.h"
#include "dfs/namenode/blocks/stripe_placement.h"
#include "dfs/namenode/namespace/state_store.h"
#include "dfs/namenode/records/records.h"

namespace tusk::dfs::namenode {

struct BlockEntry {
  BlockId id;
  InodeId inode;
  Generation generation;
  uint64_t length = 0;
  boost::container::small_vector<NodeIndex, 4> replicas;
  uint16_t expected = 0;
  BlockState state = BlockState::kOpen;
  bool safe = false;            // counted as having enough replicas for safe mode
  uint8_t degree = 0;           // readable replicas, as counted
  bool counted = false;         // in the counters
  int8_t queue = -1;            // of copies: 0 (most urgent) .. 3; -1: none
  bool surplus_queued = false;  // for deletions
  // The degree of an auxiliary member is its stripe's margin plus one, and it is safe while the stripe has its whole margin.
  StripeRole role = StripeRole::kNone;
  // Of a stripe's first parity block: the cluster has several racks, and the stripe would not survive the loss of one of them.
  bool has_fatal_rack = false;
  BlockId stripe;

  // How many replicas it needs.
  uint16_t wanted() const { return role == StripeRole::kNone || role == StripeRole::kReturning ? expected : 1; }
};

struct PendingCopy {
  std::vector<NodeIndex> targets;
  TimePoint deadline;
  bool planned = false;  // by the planner (else: the end of a client's pipeline)
  NodeIndex source = 0;  // when planned
  uint64_t cost = 0;     // to the nodes' streams, when planned
};

class BlockTable {
 public:
  struct Options {
    size_t cached_blocks = 100'000;  // decoded
    size_t queued_blocks = 100'000;  // in each queue; what is left out comes when a queue is empty
  };
  BlockTable(StateStore& store, const Options& options) : store_(store), options_(options) {}

  // Takes over what the last run has left, after SetNode of each node. False: there is nothing; Put each block, then Refresh it.
  bool Load();
  void Save();  // the counters, before each flush

  // Valid until Trim or Erase. A block under construction has its entry in `open` then, a block with bad replicas in `corrupt`.
  BlockEntry* Find(BlockId id);
  const BlockEntry* Find(BlockId id) const { return const_cast<BlockTable*>(this)->Find(id); }
  // Adds or changes. The caller calls Refresh.
  BlockEntry& Put(InodeId inode, const BlockRecord& record);
  void Erase(BlockId id);  // also from the side tables, counters and queues
  // It counts no longer, in whatever table it is; the node may have it still.
  void RemoveReplica(NodeIndex node, BlockId id);
  // nullopt: the block is not under construction.
  std::optional<InodeId> FileOfOpen(BlockId id) const;
  // Forgets decoded entries beyond the limit. Where no pointer from Find is held.
  void Trim();

  // What the replicas on a node count for, and its rack. True: it has changed; Refresh its blocks afterwards.
  bool SetNode(NodeIndex node, Duty duty, uint16_t rack);
  Duty duty(NodeIndex node) const { return node < places_.size() ? places_[node].duty : Duty::kDead; }
  // Racks with nodes that take replicas: with one there is no bad placement.
  void SetRacks(size_t racks) { racks_ = racks; }
  ReplicaTally TallyOf(const BlockEntry& entry) const;

  // Recounts and saves a block after any change of its entry, open, corrupt or pending.
  void Refresh(BlockId id);
  // Queues are empty until then.
  void StartQueues();
  bool queues_started() const { return queues_started_; }
  // Looks for blocks that belong into a queue and were left out, if there are any: at most `limit` blocks. True: not at the end
  // yet.
  bool Refill(size_t limit);

  // Up to `limit` blocks that need copies, the most urgent first; goes round, so that hopeless ones do not hide others.
  std::vector<BlockId> NextForCopies(size_t limit);
  std::vector<BlockId> NextForDeletions(size_t limit);

  // Blocks that wait for copies, by urgency; what is left out of a full queue is not in it.
  const std::array<std::set<BlockId>, 4>& copy_queues() const { return copies_; }

  // --- Stripes (stripe_counts.cc)
  // Takes over a stripe that is new or has changed. Its data blocks are in the table already.
  void PutStripe(const Stripe& stripe);
  // The stripe is gone, and this block of a file needs its own replicas again.
  void LeaveStripe(BlockId id);
  std::optional<Stripe> StripeOf(const BlockEntry& entry) const;
  StripeStatus StatusOf(const Stripe& stripe) const;
  // Whether the block is in an active stripe, and so stays a member at least until two more entries are applied.
  bool StaysEncoded(BlockId id) const;
  // Whether this member keeps a node that holds it from being decommissioned, or from going into maintenance.
  bool HoldsBack(const BlockEntry& member, NodeOrder order) const;
  // Returns where the members lie, if each has exactly one replica, on a node of its own, and none is being copied.
  std::optional<Keepers> KeepersAtRest(const Stripe& stripe) const;
  // Up to `limit` stripes that need work, as NextForCopies.
  std::vector<BlockId> NextStripes(size_t limit);
  // How many members of a stripe the nodes in service can hold (stripe_placement.h).
  size_t RoomFor(ErasureCode code) const { return RoomForMembers(code, serving_by_rack_); }
  size_t PerRack(ErasureCode code) const { return MembersPerRack(code, racks_); }
  Site SiteOf(NodeIndex node) const { return {node, node < places_.size() ? places_[node].rack : uint16_t{0}}; }
  // Whether it should have replicas in two racks, and has not.
  bool LacksSecondRack(const BlockEntry& entry) const { return entry.expected > 1 && racks_ > 1 && OnOneRack(entry); }

  const BlockCounts& counts() const { return counts_; }
  uint64_t CorruptReplicas() const { return counts_.corrupt_replicas; }

  std::map<BlockId, std::vector<NodeIndex>> corrupt;
  std::map<BlockId, OpenBlock> open;
  std::map<BlockId, PendingCopy> pending;

 private:
  using Entries = std::unordered_map<BlockId, BlockEntry>;
  void Count(BlockEntry& entry, int64_t by);
  void Classify(BlockEntry& entry) const;
  void RefreshStripe(BlockId id);
  void ClassifyMembers(const Stripe& stripe, std::span<BlockEntry* const> members) const;
  void QueueStripe(const Stripe& stripe, std::span<BlockEntry* const> members);
  void SetStripeQueue(BlockId id, std::optional<size_t> queue);
  MemberSites SitesOf(const Stripe& stripe, bool (*includes)(Duty)) const;
  void Write(const BlockEntry& entry);
  void Queue(BlockEntry& entry);
  void SetQueues(BlockEntry& entry, int8_t queue, bool surplus);
  bool OnOneRack(const BlockEntry& entry) const;
  BlockEntry Decode(BlockId id, std::string_view bytes);

  StateStore& store_;
  const Options options_;
  Entries young_, old_;  // used since the last two Trims that had to forget
  BlockCounts counts_;
  bool queues_started_ = false;
  struct Place {
    Duty duty = Duty::kDead;
    uint16_t rack = 0;
  };
  std::vector<Place> places_;  // by NodeIndex
  std::vector<size_t> serving_by_rack_;
  size_t racks_ = 1;
  // One readable replica; fewer than a third; too few; enough, but all on one rack.
  std::array<std::set<BlockId>, 4> copies_;
  std::array<BlockId, 4> copies_next_;
  std::set<BlockId> deletions_;
  BlockId deletions_next_;
  // Stripes that lack several members; that lack one; that only have surplus, corrupt or misplaced replicas.
  std::array<std::set<BlockId>, 3> stripes_;
  std::array<BlockId, 3> stripes_next_;
  std::array<bool, 3> stripes_left_out_{};
  bool left_out_ = false;  // a queue was full
  bool refilling_ = false;
  BlockId refill_after_;
};

}  // namespace tusk::dfs::namenode

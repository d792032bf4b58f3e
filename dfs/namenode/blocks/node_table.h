// The DataNodes that have registered since the start, and what is known of each.
//
// A node keeps its index for good: the block map on disk names nodes by it. What a dead node held is remembered.
// Thread: namespace loop. Recovery: NodeRecord, and the inventory (inventory.h); nodes register again after a restart.
#pragma once

#include <bitset>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <string_view>
#include <unordered_map>
#include <utility>
#include <vector>

#include "common/base/clock.h"
#include "common/base/result.h"
#include "dfs/namenode/blocks/inventory.h"
#include "dfs/namenode/blocks/node_admin.h"
#include "dfs/namenode/blocks/placement.h"
#include "dfs/protocol/stripe_layout.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs::namenode {

struct FolderFigures {  // one data folder of a node
  std::string path;
  uint64_t capacity = 0;  // bytes
  uint64_t used = 0;
  uint64_t remaining = 0;
  std::string failed;  // why it was taken out; empty: in use
  bool slow = false;
  StorageType storage{};
};

struct NodeFigures {
  uint64_t capacity = 0;  // bytes
  uint64_t used = 0;
  uint64_t remaining = 0;
  uint64_t blocks = 0;
  uint32_t transfers = 0;  // open data connections
  std::vector<FolderFigures> folders{};
};

// What a node's folders in use lie on, and how much room each type has.
struct NodeStorage {
  StorageTypeSet types = kOnlyDisks;
  StorageRoom room{};
};
NodeStorage StorageOf(const NodeFigures& figures);

using CodingTask = wire::Command::Coding::Task;

// An order for a DataNode, to be taken along in the next reply.
struct NodeCommand {
  enum class Kind {
    kTransfer,
    kInvalidate,
    kReportAll,
    kRegister,
    kKeys,
    kRecover,
    kReportBuckets,
    kCheck,
    kShutdown,
    kRelocate,
    kProbe,
    kInterrupt,
    kRepair,
    kCoding
  };
  Kind kind = Kind::kRegister;
  Block block{};                          // kTransfer, kRepair, kInterrupt, kRelocate (to block.storage)
  std::vector<DataNodeInfo> targets{};    // kTransfer; kRepair: the other replicas
  uint64_t bytes_per_second = 0;          // kTransfer, kRelocate: 0: no limit
  bool move = false;                      // kTransfer: to balance
  std::vector<Block> blocks{};            // kInvalidate, kCheck, kProbe
  Generation new_generation{};            // kRecover: of `block`, which `targets` may have replicas of
  std::optional<uint64_t> truncate_to{};  // kRecover
  bool is_forced = false;                 // kRecover
  bool give_up_absent = false;            // kRecover
  std::vector<DataNodeId> dead{};         // kRecover: those of `targets` that are not to be asked
  std::vector<uint16_t> buckets{};        // kReportBuckets
  bool is_open = false;                   // kTransfer
  uint64_t probe = 0;                     // kProbe
  DataNodeId blamed{};                    // kInterrupt
  CodingTask task{};                      // kCoding, as the next two; a rebuilt member goes to block.storage
  StripeLayout stripe{};
  uint8_t member = 0;
};

struct Node {
  struct Deletion {
    Block block;
    int sent = 0;  // times
    TimePoint sent_at;
  };
  struct Report {  // pages of a block report that has not ended
    uint64_t id = 0;
    uint32_t pages = 0;
    std::vector<Block> replicas;
    std::vector<Block> unfinished;
  };
  Node(StateStore& store, NodeIndex index) : replicas(store, index) {}
  // What its replica of a block lies on. Most nodes have folders of one type: then nothing is looked up.
  StorageType StorageOf(BlockId id) const;
  StorageRoom Room() const;  // that is not promised to copies on their way

  DataNodeInfo info;
  std::string version;     // of its program
  std::string directory;   // its first data directory
  int64_t started_ms = 0;  // wall clock
  uint64_t instance = 0;
  bool live = false;
  bool reports_to_all = false;  // its program knows groups of NameNodes
  bool decodes = true;          // and erasure coding
  // No order of an earlier leader is under way at the node, and it has reported all that such orders changed. Until then it may
  // hold fewer replicas than are counted here, so it gets no deletion and its replicas justify none.
  bool settled = true;
  TimePoint last_contact;
  NodeFigures figures;
  NodeStorage storage;  // of the figures
  // Known from before a restart of the NameNode and not back yet: its replicas count, nobody is sent there.
  bool awaited = false;
  // Its replicas are not readable any more, but some blocks are still counted as if they were: until the walk over it has ended.
  bool overcounted = false;
  Inventory replicas;
  std::bitset<kInventoryBuckets> unreported;  // buckets in which it is known to hold something else than `replicas` says
  std::map<BlockId, Deletion> deletions;      // to be deleted and not reported deleted; see NodeTable::AddDeletion
  // Replicas that the namespace does not want, but keeps because it has not issued their generation (generation_history.h).
  std::map<BlockId, Block> retained;
  // Replicas that this process of the node came back without, although nobody had ordered their deletion.
  uint64_t lost_replicas = 0;
  // The node tells of the replicas on a failed disk before its next heartbeat names that disk.
  bool may_have_unknown_failed_folder = true;
  std::vector<NodeCommand> orders;
  uint64_t orders_given = 0;  // in all
  std::optional<Report> report;
  bool report_wanted = false;   // until a whole report has come: the reply that asks for it may be lost
  TimePoint ask_for_report_at;  // again
  uint64_t last_message = 0;    // number of the last report page or batch of events: lower ones come late
  uint64_t sending = 0;         // cost of the planned copies out of it that are not reported yet (CopyCost)
  uint64_t receiving = 0;
  // What it may do and whether it should be used.
  NodeOrder order = NodeOrder::kInService;
  Duty duty = Duty::kInService;
  bool admin_complete = false;  // the order is carried out
  BlockingFigures blocking;     // of the last whole pass
  ProgressEstimate estimate;
  bool slow = false;  // as its peers see it
};

class NodeTable {
 public:
  explicit NodeTable(StateStore& store) : store_(store) {}
  std::optional<NodeIndex> Find(DataNodeId id) const;
  // kResourceExhausted: too many nodes.
  Result<NodeIndex> FindOrAdd(DataNodeId id);
  Node& operator[](NodeIndex index) { return *nodes_[index]; }
  const Node& operator[](NodeIndex index) const { return *nodes_[index]; }
  size_t size() const { return nodes_.size(); }
  size_t live() const;
  // Whether it is dead and another identity has its address, as after a reinstallation. What it held is still remembered, in case
  // its disks return.
  bool IsReplaced(NodeIndex index) const;
  // The nodes that operators see: all that are not replaced.
  std::vector<NodeIndex> Listed() const;
  bool IsDecommissioned(NodeIndex index) const;
  size_t dead() const;        // without those that were decommissioned
  size_t in_service() const;  // live, and without an order to leave
  bool IsLive(DataNodeId id) const;
  uint64_t LiveInstance(DataNodeId id) const;  // of the process; 0: the node is not live
  // The known ones of these, in order.
  std::vector<DataNodeInfo> Infos(const std::vector<DataNodeId>& ids) const;
  // Whether all nodes that are awaited after a restart are here or dead, and those that are here have said what they have.
  bool HasHeardAll() const;
  void SetFigures(NodeIndex index, const NodeFigures& figures);
  // Some node has had folders that lie on something else than disks: else nothing is asked about types of storage.
  bool typed() const { return typed_; }

  // Only these add and remove entries of Node::deletions, so that a block's deletions are found without a look at every node.
  void AddDeletion(NodeIndex index, const Block& replica);
  bool EraseDeletion(NodeIndex index, BlockId id);  // false: there was none
  std::vector<NodeIndex> Deleting(BlockId id) const;

  // Updates the summaries below. Call it after a change of a node's host, rack, live, awaited, duty, overcounted or unreported.
  void Reindex(NodeIndex index);
  // Nodes that are awaited, or are live and owe a report.
  size_t unconfirmed() const { return unconfirmed_; }
  // Those, and the nodes that are overcounted: all whose replicas may be counted although they cannot be read.
  size_t doubtful() const { return doubtful_; }
  size_t racks_in_service() const { return serving_by_rack_.size(); }
  // In ascending order, dead nodes included. Valid until Reindex.
  std::span<const NodeIndex> OnHost(std::string_view host) const;
  // Rises whenever a node is added or gets another rack.
  uint64_t rack_changes() const { return rack_changes_; }

 private:
  // How a node is counted in the summaries.
  struct Indexed {
    std::string host{};
    std::string rack{};
    bool serving = false;
    bool unconfirmed = false;
    bool doubtful = false;
  };

  StateStore& store_;
  std::vector<std::unique_ptr<Node>> nodes_;
  std::unordered_map<DataNodeId, NodeIndex> by_id_;
  bool typed_ = false;
  std::set<std::pair<BlockId, NodeIndex>> deletions_;
  std::vector<Indexed> indexed_;
  std::map<std::string, std::vector<NodeIndex>, std::less<>> by_host_;
  std::map<std::string, size_t> serving_by_rack_;
  size_t unconfirmed_ = 0;
  size_t doubtful_ = 0;
  uint64_t rack_changes_ = 0;
};

}  // namespace tusk::dfs::namenode

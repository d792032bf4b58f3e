// What each DataNode may do and what its replicas count for: orders of operators, its life, silence, slowness, and its rack.
//
// A change is followed by a walk over the node's replicas, a bounded number at each tick: it recounts their blocks, and finds
// those that keep an operator's order from being done.
//
// Thread:   namespace loop.
// Recovery: orders are entries of the log; what the replicas of a node counted for is in its NodeRecord, with a mark while a walk
//           is under way, which begins anew then. Slowness is seen again within seconds.
#pragma once

#include <functional>
#include <list>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <unordered_map>

#include "common/base/clock.h"
#include "dfs/namenode/blocks/block_options.h"
#include "dfs/namenode/blocks/block_table.h"
#include "dfs/namenode/blocks/node_table.h"
#include "dfs/namenode/blocks/slow_nodes.h"

namespace tusk::dfs::namenode {

class NodeStanding {
 public:
  NodeStanding(const BlockOptions& options, const Clock& clock, StateStore& store, NodeTable& nodes, BlockTable& table)
      : options_(options), clock_(clock), store_(store), nodes_(nodes), table_(table) {}

  // As the last run has left it.
  void Restore(NodeIndex node, const NodeRecord& record);
  void SetOrder(DataNodeId id, const NodeAdminRecord& record);
  const std::map<DataNodeId, NodeAdminRecord>& admin_orders() const { return admin_orders_; }
  // Of a node on the list of dfs.hosts_exclude: as an order to decommission, beside those of operators.
  void SetExcluded(DataNodeId id, bool excluded);
  bool IsExcluded(DataNodeId id) const { return excluded_.contains(id); }
  // How a node has seen another one below it in pipelines.
  void PeerView(DataNodeId seen, uint32_t packets, uint32_t median_micros);
  bool Silent(NodeIndex node) const;  // its heartbeats are late
  // Whether it is down for less than ec.repair_delay, or for maintenance, and nobody has given it up.
  bool MayReturnSoon(NodeIndex node) const;

  void Update(NodeIndex node);  // after a change of its order, life or rack
  void Save(NodeIndex node);    // after another change of what is known of it
  void Tick();
  // A step of the walks, a few milliseconds. True: there is more to do.
  bool Walk();
  // `count` says how many open blocks keep a node from leaving service.
  void OnCountOpen(std::function<uint64_t(NodeIndex)> count) { count_open_ = std::move(count); }

 private:
  // A walk over the replicas of a node, some at each tick.
  struct Pass {
    NodeIndex node = 0;
    Inventory::Position position;
    BlockingFigures figures;
    bool began_confirmed = false;  // the node had reported all its replicas
  };
  bool IsWalked(NodeIndex node) const { return pass_ && pass_->node == node; }
  void Write(NodeIndex node, bool recount);
  uint16_t RackNumber(const std::string& rack);
  void UpdateRacks();
  void UpdateSlow();
  void WantWalk(NodeIndex node, bool first);
  void WalkSome(size_t replicas);
  void Look(BlockId id, size_t in_service);
  uint64_t CountMissingThatMayBeOn(NodeIndex index) const;
  void EndPass();

  const BlockOptions& options_;
  const Clock& clock_;
  StateStore& store_;
  NodeTable& nodes_;
  BlockTable& table_;
  std::map<DataNodeId, NodeAdminRecord> admin_orders_;
  std::set<DataNodeId> excluded_;
  std::map<std::string, uint16_t, std::less<>> rack_numbers_;
  size_t racks_ = 1;
  std::list<NodeIndex> waiting_;  // for a walk
  std::unordered_map<NodeIndex, std::list<NodeIndex>::iterator> waiting_at_;
  std::optional<Pass> pass_;
  SlowNodes slow_nodes_;
  std::function<uint64_t(NodeIndex)> count_open_;
};

}  // namespace tusk::dfs::namenode

#include "dfs/namenode/blocks/node_standing.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/fault/rare_branch.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kWalkedPerTick = 5'000;
constexpr size_t kWalkedAtOnce = 1'000;
// Recounting a member of a stripe recounts the others too.
constexpr size_t kWeightOfMember = 8;
constexpr int kLateHeartbeats = 3;
// Where heartbeats are faster, a busy machine must not look like a silent one.
constexpr std::chrono::milliseconds kShortestHeartbeat{1000};

bool OwesReport(const Node& node) { return node.awaited || (node.live && (!node.settled || node.unreported.any())); }

}  // namespace

void NodeStanding::Restore(NodeIndex node, const NodeRecord& record) {
  table_.SetNode(node, record.duty, RackNumber(record.info.rack));
  nodes_.Reindex(node);
  if (record.recount) WantWalk(node, true);
}

bool NodeStanding::Silent(NodeIndex node) const {
  return !nodes_[node].live ||
         clock_.Now() - nodes_[node].last_contact > kLateHeartbeats * std::max(options_.heartbeat, kShortestHeartbeat);
}

bool NodeStanding::MayReturnSoon(NodeIndex index) const {
  const Node& node = nodes_[index];
  if (node.live || node.order == NodeOrder::kDecommission || nodes_.IsReplaced(index)) return false;
  return node.order == NodeOrder::kMaintenance || clock_.Now() - node.last_contact < options_.repair_delay;
}

void NodeStanding::SetOrder(DataNodeId id, const NodeAdminRecord& record) {
  if (record.order == NodeOrder::kInService) {
    admin_orders_.erase(id);
  } else {
    admin_orders_[id] = record;
  }
  if (const auto index = nodes_.Find(id)) Update(*index);
}

void NodeStanding::SetExcluded(DataNodeId id, bool excluded) {
  const bool changed = excluded ? excluded_.insert(id).second : excluded_.erase(id) > 0;
  const auto index = nodes_.Find(id);
  if (changed && index) Update(*index);
}

void NodeStanding::Update(NodeIndex index) {
  Node& node = nodes_[index];
  const auto record = admin_orders_.find(node.info.id);
  NodeOrder order = record == admin_orders_.end() ? NodeOrder::kInService : EffectiveOrder(record->second, clock_.WallMillis());
  if (order == NodeOrder::kInService && IsExcluded(node.info.id)) order = NodeOrder::kDecommission;
  if (order != node.order) {
    node.order = order;
    node.admin_complete = false;
    node.blocking = {};
    node.estimate.Clear();
    LOG(INFO) << "DataNode " << node.info.name << " is " << Name(StateOf(order, false));
  }
  node.duty = DutyOf(node.order, node.live || node.awaited);
  // A node that was reinstalled during its maintenance never returns, and no report lists it.
  if (node.duty == Duty::kAbsent && nodes_.IsReplaced(index)) node.duty = Duty::kDead;
  node.overcounted = (node.overcounted || IsReadable(table_.duty(index))) && !IsReadable(node.duty);
  nodes_.Reindex(index);
  const bool changed = table_.SetNode(index, node.duty, RackNumber(node.info.rack));
  if (changed) WantWalk(index, true);
  if (changed || IsWalked(index)) Write(index, true);
  UpdateRacks();
}

void NodeStanding::Save(NodeIndex index) { Write(index, IsWalked(index) || waiting_at_.contains(index)); }

void NodeStanding::Write(NodeIndex index, bool recount) {
  store_.PutSoft(NodeKey(index), Encode(NodeRecord{nodes_[index].info, table_.duty(index), recount}));
}

uint16_t NodeStanding::RackNumber(const std::string& rack) {
  return rack_numbers_.try_emplace(rack, static_cast<uint16_t>(rack_numbers_.size())).first->second;
}

void NodeStanding::UpdateRacks() {
  const bool spread_before = racks_ > 1;
  racks_ = nodes_.racks_in_service();
  table_.SetRacks(racks_);
  if (spread_before == (racks_ > 1)) return;
  // What was well placed with one rack may not be with two, and the other way round.
  for (size_t i = 0; i < nodes_.size(); ++i) WantWalk(static_cast<NodeIndex>(i), false);
}

void NodeStanding::WantWalk(NodeIndex node, bool first) {
  if (IsWalked(node) && first) pass_.reset();  // what it has counted holds no longer
  if (const auto queued = waiting_at_.find(node); queued != waiting_at_.end()) {
    if (!first) return;
    waiting_.erase(queued->second);
  }
  waiting_at_[node] = waiting_.insert(first ? waiting_.begin() : waiting_.end(), node);
}

void NodeStanding::Tick() {
  UpdateSlow();
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    const Node& node = nodes_[index];
    if (node.order == NodeOrder::kMaintenance) Update(index);  // its time may be over
    if (node.order != NodeOrder::kInService && !node.admin_complete && !IsWalked(index)) WantWalk(index, false);
  }
  WalkSome(kWalkedPerTick);
}

bool NodeStanding::Walk() {
  WalkSome(kWalkedAtOnce);
  return pass_.has_value() || !waiting_.empty();
}

void NodeStanding::WalkSome(size_t replicas) {
  if (!pass_ && waiting_.empty()) return;
  const size_t in_service = nodes_.in_service();
  for (size_t left = replicas; left > 0 && (pass_ || !waiting_.empty());) {
    if (!pass_) {
      pass_ = Pass{};
      pass_->node = waiting_.front();
      pass_->began_confirmed = !OwesReport(nodes_[pass_->node]);
      waiting_.pop_front();
      waiting_at_.erase(pass_->node);
    }
    table_.Trim();
    const size_t weight = table_.counts().stripes() > 0 ? kWeightOfMember : 1;
    const auto ids = nodes_[pass_->node].replicas.Next(&pass_->position, (std::min(left, kWalkedAtOnce) + weight - 1) / weight);
    left -= std::min(left, std::max<size_t>(ids.size(), 1) * weight);
    for (const BlockId id : ids) Look(id, in_service);
    if (pass_->position.bucket < kInventoryBuckets) continue;
    EndPass();
    // One pass over a node at each tick is enough: a small node must not be walked in a circle.
    if (waiting_.empty()) break;
  }
}

void NodeStanding::Look(BlockId id, size_t in_service) {
  const BlockEntry* entry = table_.Find(id);
  if (entry == nullptr || entry->state == BlockState::kOpen) return;
  table_.Refresh(id);
  const Node& node = nodes_[pass_->node];
  if (std::find(entry->replicas.begin(), entry->replicas.end(), pass_->node) == entry->replicas.end()) return;
  // After a restart or a failover, a block may still be counted on nodes that have deleted it as surplus.
  const auto is_unconfirmed = [this](NodeIndex index) { return OwesReport(nodes_[index]); };
  if (node.order == NodeOrder::kDecommission && std::ranges::any_of(entry->replicas, is_unconfirmed)) {
    ++pass_->figures.blocks;
    pass_->figures.bytes += entry->length;
    return;
  }
  if (entry->role == StripeRole::kNone || entry->role == StripeRole::kReturning) {
    pass_->figures.Add(node.order, entry->inode, entry->length, entry->expected, table_.TallyOf(*entry), in_service);
  } else if (table_.HoldsBack(*entry, node.order)) {
    const ErasureCode code = table_.StripeOf(*entry)->code;
    const size_t needed = node.order == NodeOrder::kMaintenance ? code.data : code.members();
    pass_->figures.AddMember(entry->length, entry->state == BlockState::kMissing,
                             table_.RoomFor(code) < needed ? code : kReplicated);
  }
}

// Replicas that are damaged, or on a disk that is out of use, are not among a node's replicas. They may be all that is left.
uint64_t NodeStanding::CountMissingThatMayBeOn(NodeIndex index) const {
  const auto has_failed = [](const FolderFigures& folder) { return !folder.failed.empty(); };
  const Node& node = nodes_[index];
  const bool may_have_failed_folder =
      (node.live && node.may_have_unknown_failed_folder) || std::ranges::any_of(node.figures.folders, has_failed);
  if (table_.counts().missing == 0 || may_have_failed_folder) return table_.counts().missing;
  return static_cast<uint64_t>(std::ranges::count_if(table_.corrupt, [&](const auto& block) {
    return std::ranges::count(block.second, index) > 0 && table_.Find(block.first)->state == BlockState::kMissing;
  }));
}

void NodeStanding::EndPass() {
  const NodeIndex index = pass_->node;
  Node& node = nodes_[index];
  BlockingFigures figures = pass_->figures;
  const bool is_confirmed = pass_->began_confirmed && !OwesReport(node);
  Write(index, false);
  node.overcounted = false;
  nodes_.Reindex(index);
  pass_.reset();
  if (node.order == NodeOrder::kInService) return;
  if (count_open_) figures.open = count_open_(index);
  if (node.order == NodeOrder::kDecommission) {
    const uint64_t at_risk = CountMissingThatMayBeOn(index);
    figures.blocks += at_risk;
    figures.missing += at_risk;
  }
  node.blocking = figures;
  node.estimate.Add(clock_.Now(), figures.bytes);
  // Before safe mode is over, and while the node has not named its replicas, nothing can be said.
  const bool known = table_.queues_started() && (!node.live || node.figures.blocks == 0 || !node.replicas.empty());
  if (!known || !figures.none() || node.admin_complete) return;
  // It may have received replicas just before a restart of the NameNode, which are not recorded.
  if (node.order == NodeOrder::kDecommission && !is_confirmed) return;
  fault::Reached<"a decommission or maintenance is complete">();
  node.admin_complete = true;
  LOG(INFO) << "DataNode " << node.info.name << " is " << Name(StateOf(node.order, true))
            << ": every block has what it needs on other nodes";
}

void NodeStanding::PeerView(DataNodeId seen, uint32_t packets, uint32_t median_micros) {
  if (const auto node = nodes_.Find(seen)) slow_nodes_.Add(*node, packets, median_micros);
}

void NodeStanding::UpdateSlow() {
  if (!slow_nodes_.Tick(clock_.Now())) return;
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    Node& node = nodes_[index];
    const bool slow = slow_nodes_.slow(index);
    if (slow != node.slow) {
      LOG(WARNING) << "DataNode " << node.info.name
                   << (slow ? " is slow, as its peers see it: it is read last and avoided for new replicas"
                            : " is no longer seen as slow");
    }
    node.slow = slow;
  }
}

}  // namespace tusk::dfs::namenode

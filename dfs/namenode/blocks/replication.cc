// The periodic decisions: who is dead, which copies are late, what the planner orders.
#include <glog/logging.h>

#include <algorithm>
#include <set>

#include "common/fault/rare_branch.h"
#include "dfs/namenode/blocks/block_manager.h"
#include "dfs/namenode/blocks/replication_planner.h"
#include "dfs/namenode/namespace/stripes.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kDeletionsPerTick = 10'000;
constexpr size_t kRefilledPerTick = 5'000;
// Looked at in one tick. Small blocks are copied by the thousand, large ones by what nodes can send.
constexpr size_t kCopiesPerTick = 2'000;
constexpr size_t kStripesPerTick = 400;

}  // namespace

void BlockManager::StartReplication() {
  if (table_.queues_started()) return;
  table_.StartQueues();
  table_.Refill(kRefilledPerTick);
}

void BlockManager::Tick(bool hold) {
  table_.Trim();
  FindDead();
  copies.EndLate();
  standing.Tick();
  table_.Refill(kRefilledPerTick);
  const bool act = leads_ && !IsTakingOver() && !hold && table_.queues_started();
  open_blocks.Tick(leads_, act);
  if (leads_ && !IsTakingOver()) PlanRepairs();
  if (act) Plan();
  store_.SoftDone();
}

bool BlockManager::Work() {
  table_.Trim();
  const bool walking = standing.Walk();
  const bool refilling = table_.Refill(kRefilledPerTick);
  store_.SoftDone();
  return refilling || walking;
}

void BlockManager::Extend(Duration by, TimePoint now) {
  for (size_t i = 0; i < nodes_.size(); ++i) {
    Node& node = nodes_[static_cast<NodeIndex>(i)];
    node.last_contact = std::min(now, node.last_contact + by);
  }
  copies.Extend(by);
}

void BlockManager::FindDead() {
  const TimePoint now = clock_.Now();
  for (size_t i = 0; i < nodes_.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    Node& node = nodes_[index];
    if ((!node.live && !node.awaited) || now - node.last_contact <= options_.dead_after) continue;
    LOG(WARNING) << "DataNode " << node.info.name << " (" << node.info.host << ") is dead: silent for "
                 << options_.dead_after.count() << " ms; its " << node.replicas.size()
                 << (node.order == NodeOrder::kMaintenance ? " replicas are kept: it is in maintenance"
                                                           : " replicas are copied from others");
    fault::Reached<"a DataNode is dead">();
    DeclareDead(index);
  }
}

void BlockManager::DeclareDead(NodeIndex index) {
  Node& node = nodes_[index];
  node.live = false;
  node.awaited = false;
  node.orders.clear();
  node.report.reset();
  standing.Update(index);
  copies.EndOf(index);
}

// This goes on in safe mode, which may be waiting for these very blocks. A repair deletes nothing.
void BlockManager::PlanRepairs() {
  std::vector<BlockId> ids;
  auto next = table_.corrupt.lower_bound(next_to_repair_);
  for (; next != table_.corrupt.end() && ids.size() < kCopiesPerTick; ++next) ids.push_back(next->first);
  next_to_repair_ = next == table_.corrupt.end() ? BlockId() : next->first;
  std::vector<PlannerBlock> blocks;
  for (const BlockId id : ids) {
    const BlockEntry* entry = table_.Find(id);
    if (entry != nullptr && entry->state == BlockState::kMissing) blocks.push_back(view.Of(id));
  }
  if (blocks.empty()) return;
  for (const RepairDecision& repair : PlanReplication(blocks, view.Nodes(), random_).repairs) copies.BeginRepair(repair);
}

// Blocks and stripes take turns in having the first choice of the nodes' streams.
void BlockManager::Plan() {
  plans_members_first_ = !plans_members_first_;
  const bool first = plans_members_first_ ? PlanMembers() : PlanBlocks();
  const bool second = plans_members_first_ ? PlanBlocks() : PlanMembers();
  if (!first && !second) moves.Balance();  // repairs go first
}

bool BlockManager::PlanBlocks() {
  std::vector<BlockId> ids = table_.NextForCopies(kCopiesPerTick);
  const std::set<BlockId> lacking(ids.begin(), ids.end());
  for (const BlockId id : table_.NextForDeletions(kDeletionsPerTick)) {
    if (!lacking.contains(id) && view.IsSettled(*table_.Find(id))) ids.push_back(id);
  }
  std::vector<PlannerBlock> blocks;
  blocks.reserve(ids.size());
  for (const BlockId id : ids) blocks.push_back(view.Of(id));
  const ReplicationPlan plan = PlanReplication(blocks, view.Nodes(), random_);
  for (const RepairDecision& repair : plan.repairs) copies.BeginRepair(repair);
  for (const TransferDecision& transfer : plan.transfers) {
    if (table_.pending.contains(transfer.block.id)) continue;  // one set of targets at a time
    copies.Begin(transfer, options_.repair_bandwidth, false);
  }
  for (const InvalidateDecision& invalidate : plan.invalidates) Invalidate(invalidate);
  return !plan.transfers.empty();
}

bool BlockManager::PlanMembers() {
  std::vector<PlannerStripe> stripes;
  for (const BlockId id : table_.NextStripes(kStripesPerTick)) stripes.push_back(view.Of(FindStripe(store_, id).value()));
  if (stripes.empty()) return false;
  const StripePlan plan = PlanStripes(stripes, view.Nodes(), random_);
  for (const RebuildDecision& rebuild : plan.rebuilds) {
    copies.BeginRebuild(rebuild, locator.LayoutOf(table_.StripeOf(*table_.Find(rebuild.block.id)).value()));
  }
  for (const TransferDecision& transfer : plan.transfers) copies.Begin(transfer, options_.repair_bandwidth, false);
  for (const InvalidateDecision& invalidate : plan.invalidates) Invalidate(invalidate);
  return !plan.rebuilds.empty() || !plan.transfers.empty();
}

void BlockManager::Invalidate(const InvalidateDecision& invalidate) {
  const BlockEntry* entry = table_.Find(invalidate.block.id);
  if (entry == nullptr || !view.IsSettled(*entry)) return;  // what speaks for the deletion is not confirmed yet
  table_.RemoveReplica(invalidate.node, invalidate.block.id);
  orders.Delete(invalidate.node, invalidate.block);
  if (invalidate.corrupt) copies.ForgetFailure(invalidate.block.id, invalidate.node);
  if (!invalidate.corrupt) moves.Deleted(invalidate.block.id, invalidate.node);
}

}  // namespace tusk::dfs::namenode

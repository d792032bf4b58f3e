#include "dfs/namenode/blocks/copies_under_way.h"
#include "common/fault/rare_branch.h"
#include "common/observe/logging.h"

#include <glog/logging.h>

#include <algorithm>

namespace tusk::dfs::namenode {
namespace {

// What one stream may have in hand: enough that a node is busy until its next heartbeat brings more.
constexpr uint64_t kStreamBytes = 256 << 20;
// Bytes per second that even a busy node reads for its rebuilds.
constexpr uint64_t kSlowRebuild = 32 << 20;
// How long the end of a client's pipeline may take to be reported by all its nodes before copies are planned.
constexpr std::chrono::seconds kPipelineSettles{5};

}  // namespace

void CopiesUnderWay::Begin(const TransferDecision& copy, uint64_t bytes_per_second, bool move) {
  NodeCommand order{.kind = NodeCommand::Kind::kTransfer, .block = copy.block};
  order.bytes_per_second = bytes_per_second;
  order.move = move;
  const uint64_t cost = CopyCost(copy.block.length);
  for (size_t i = 0; i < copy.targets.size(); ++i) {
    Node& target = nodes_[copy.targets[i]];
    order.targets.push_back(target.info);
    if (!copy.types.empty()) order.targets.back().storage = copy.types[i];
    target.receiving += cost;
  }
  Node& source = nodes_[copy.source];
  source.sending += cost;
  VLOG(1) << observe::kDebug << "copy block " << copy.block.id << " from " << source.info.name << ": " << copy.reason;
  orders_.Give(copy.source, std::move(order));
  // What the source has in hand before it, at the slowest it may go, is no lateness.
  const std::chrono::seconds queued(bytes_per_second == 0 ? 0 : source.sending / bytes_per_second);
  table_.pending[copy.block.id] = {copy.targets, clock_.Now() + options_.pending_timeout + queued, true, copy.source, cost};
  table_.Refresh(copy.block.id);
}

void CopiesUnderWay::BeginRepair(const RepairDecision& repair) {
  NodeCommand order{.kind = NodeCommand::Kind::kRepair, .block = repair.block};
  for (const NodeIndex peer : repair.peers) order.targets.push_back(nodes_[peer].info);
  const uint64_t cost = CopyCost(repair.block.length);
  Node& node = nodes_[repair.node];
  node.sending += cost;
  node.receiving += cost;
  fault::Reached<"a damaged replica is repaired in place">();
  LOG(INFO) << "DataNode " << node.info.name << " repairs its replica of block " << repair.block.id << " from "
            << repair.peers.size() << " others";
  orders_.Give(repair.node, std::move(order));
  table_.pending[repair.block.id] = {{repair.node}, clock_.Now() + options_.pending_timeout, true, repair.node, cost};
  table_.Refresh(repair.block.id);
}

void CopiesUnderWay::BeginRebuild(const RebuildDecision& rebuild, StripeLayout stripe) {
  const NodeIndex index = rebuild.target.node;
  const uint64_t cost = RebuildCost(stripe.code, rebuild.block.length);
  NodeCommand order{.kind = NodeCommand::Kind::kCoding, .block = rebuild.block, .task = CodingTask::REBUILD};
  order.block.storage = rebuild.target.storage;
  order.bytes_per_second = options_.repair_bandwidth;
  order.member = static_cast<uint8_t>(std::ranges::find(stripe.members, rebuild.block, &StripeLayout::Member::block) -
                                      stripe.members.begin());
  order.stripe = std::move(stripe);
  Node& node = nodes_[index];
  node.sending += cost;
  node.receiving += cost;
  VLOG(1) << observe::kDebug << node.info.name << " rebuilds block " << rebuild.block.id << " from its stripe";
  orders_.Give(index, std::move(order));
  const std::chrono::seconds queued(
      node.receiving / std::min(options_.repair_bandwidth == 0 ? kSlowRebuild : options_.repair_bandwidth, kSlowRebuild));
  table_.pending[rebuild.block.id] = {{index}, clock_.Now() + options_.pending_timeout + queued, true, index, cost};
  table_.Refresh(rebuild.block.id);
}

void CopiesUnderWay::Expect(BlockId id, std::vector<NodeIndex> targets) {
  PendingCopy owed;
  owed.deadline = clock_.Now() + kPipelineSettles;
  owed.targets = std::move(targets);
  if (!owed.targets.empty()) table_.pending[id] = std::move(owed);
}

void CopiesUnderWay::End(BlockId id) {
  const auto it = table_.pending.find(id);
  if (it == table_.pending.end()) return;
  if (it->second.planned) {
    nodes_[it->second.source].sending -= it->second.cost;
    for (const NodeIndex target : it->second.targets) nodes_[target].receiving -= it->second.cost;
  }
  table_.pending.erase(it);
  table_.Refresh(id);
}

void CopiesUnderWay::EndAt(BlockId id, NodeIndex index) {
  const auto it = table_.pending.find(id);
  if (it == table_.pending.end()) return;
  auto& targets = it->second.targets;
  const auto target = std::find(targets.begin(), targets.end(), index);
  if (target == targets.end()) return;
  targets.erase(target);
  if (it->second.planned) nodes_[index].receiving -= it->second.cost;
  if (targets.empty()) {
    End(id);
  } else {
    table_.Refresh(id);
  }
}

void CopiesUnderWay::EndOf(NodeIndex index) {
  std::vector<BlockId> coming;
  std::vector<BlockId> leaving;
  for (const auto& [id, copy] : table_.pending) {
    if (std::find(copy.targets.begin(), copy.targets.end(), index) != copy.targets.end()) coming.push_back(id);
    if (copy.planned && copy.source == index) leaving.push_back(id);
  }
  for (const BlockId id : coming) EndAt(id, index);
  for (const BlockId id : leaving) End(id);
}

void CopiesUnderWay::EndLate() {
  const TimePoint now = clock_.Now();
  std::vector<BlockId> late;
  for (const auto& [id, copy] : table_.pending) {
    if (copy.deadline <= now) late.push_back(id);
  }
  for (const BlockId id : late) {
    const PendingCopy& copy = table_.pending.at(id);
    // A DataNode of an earlier release ignores the order to repair.
    const bool is_repair = copy.planned && copy.targets == std::vector{copy.source};
    is_repair ? Failed(nodes_[copy.source].info.id, {id, Generation(), 0}) : End(id);
  }
  std::erase_if(failed_, [now](const auto& failed) { return failed.second.until <= now; });
}

void CopiesUnderWay::Failed(DataNodeId source, const Block& block) {
  const auto index = nodes_.Find(source);
  const auto pending = table_.pending.find(block.id);
  if (!index || pending == table_.pending.end() || !pending->second.planned || pending->second.source != *index) return;
  fault::Reached<"a copy fails">();
  FailedCopy& failed = failed_[block.id];
  failed.targets.insert(failed.targets.end(), pending->second.targets.begin(), pending->second.targets.end());
  failed.until = clock_.Now() + options_.pending_timeout;
  End(block.id);
}

void CopiesUnderWay::ForgetFailure(BlockId id, NodeIndex target) {
  if (const auto it = failed_.find(id); it != failed_.end()) std::erase(it->second.targets, target);
}

std::vector<NodeIndex> CopiesUnderWay::FailedTargets(BlockId id) const {
  const auto it = failed_.find(id);
  return it == failed_.end() ? std::vector<NodeIndex>() : it->second.targets;
}

void CopiesUnderWay::Extend(Duration by) {
  for (auto& [id, copy] : table_.pending) copy.deadline += by;
}

uint64_t CopiesUnderWay::planned() const {
  return static_cast<uint64_t>(
      std::count_if(table_.pending.begin(), table_.pending.end(), [](const auto& entry) { return entry.second.planned; }));
}

uint64_t CopiesUnderWay::Free(uint64_t busy) const {
  const uint64_t most = options_.streams * kStreamBytes;
  return busy < most ? most - busy : 0;
}

}  // namespace tusk::dfs::namenode

#include "dfs/namenode/blocks/open_blocks.h"

#include <glog/logging.h>

#include <algorithm>
#include <utility>

#include "common/fault/rare_branch.h"

namespace tusk::dfs::namenode {
namespace {

// Most blocks are finished before their first probe.
constexpr std::chrono::seconds kHealthyProbeInterval{10}, kDegradedProbeInterval{2};
constexpr std::chrono::seconds kOpenCopyRetry{10};
// A node must not count as decommissioned while a writer is about to set up its pipeline there.
constexpr std::chrono::seconds kPatienceForFirstPacket{60};
constexpr int kProbeBitsPerTerm = 32;

const OpenBlockView::Holder* FindOpenHolder(const OpenBlockView& view, DataNodeId node) {
  const auto holder = std::ranges::find(view.holders, node, &OpenBlockView::Holder::node);
  return holder == view.holders.end() ? nullptr : &*holder;
}

// A replica that has come through a restart with fewer bytes than the others is neither read nor counted.
void MarkShortReplicas(const OpenBlockView& view, OpenBlock& open) {
  const uint64_t length = std::max(view.block.length, SyncedLength(view).value_or(0));
  for (const auto& holder : view.holders) {
    const bool is_short = holder.replica && holder.replica->is_left_over && holder.replica->block.length < length;
    if (is_short && !open.IsLost(holder.node)) open.lost.push_back(holder.node);
  }
}

// Without a good replica, readers still get the intact chunks of the damaged ones.
void MarkDamagedReplicas(const OpenBlockView& view, OpenBlock& open) {
  if (!view.HasGoodReplica()) return;
  for (const auto& holder : view.holders) {
    if (holder.is_damaged && !open.IsLost(holder.node)) open.lost.push_back(holder.node);
  }
}

// Only a probe shows that a node lacks the bytes that the namespace knows of, as after the restore of a backup.
bool HasUnconfirmedBytes(const std::optional<OpenBlockView>& view) {
  const auto is_unasked = [](const OpenBlockView::Holder& holder) { return IsReadable(holder.duty) && !holder.replica; };
  return view && view->block.length > 0 && std::ranges::any_of(view->holders, is_unasked);
}

}  // namespace

void OpenBlocks::BecomeLeader(uint64_t term) {
  for (auto& watch : watches_) watch.second = {};
  urgent_ = with_.table.open.size();
  next_probe_ = std::max(next_probe_, term << kProbeBitsPerTerm);
}

std::optional<OpenBlockView> OpenBlocks::Describe(BlockId id, uint64_t probe) const {
  const BlockEntry* const entry = with_.table.Find(id);
  const auto open = with_.table.open.find(id);
  if (entry == nullptr || open == with_.table.open.end()) return std::nullopt;
  OpenBlockView view{{id, entry->generation, entry->length}, entry->expected, {}, with_.nodes.in_service()};
  view.writer_polls = open->second.writer_polls;
  const auto watch = watches_.find(id);
  const auto add = [&](DataNodeId node, bool in_pipeline) {
    if (FindOpenHolder(view, node) != nullptr) return;
    const auto index = with_.nodes.Find(node);
    view.holders.push_back({node, index && !open->second.IsLost(node) ? with_.nodes[*index].duty : Duty::kDead, in_pipeline});
    if (watch == watches_.end() || watch->second.generation != entry->generation) return;
    const auto answer = watch->second.answers.find(node);
    if (answer == watch->second.answers.end()) return;
    OpenBlockView::Holder& holder = view.holders.back();
    if (answer->second.probe >= probe) holder.replica = answer->second.replica;
    if (!answer->second.replica.is_damaged || !index) return;
    const Duty node_duty = with_.nodes[*index].duty;
    holder.is_damaged = IsReadable(node_duty);
    if (node_duty == Duty::kInService && holder.duty == Duty::kDead) ++view.damaged_in_service;
  };
  for (const DataNodeId node : open->second.targets) add(node, true);
  for (const OpenBlock::Replica& copy : open->second.finished) {
    if (copy.generation >= entry->generation) add(with_.nodes[copy.node].info.id, false);
  }
  return view;
}

bool OpenBlocks::IsAnswered(const OpenBlockView& view) const {
  return std::ranges::all_of(view.holders, [this](const OpenBlockView::Holder& holder) {
    const auto index = with_.nodes.Find(holder.node);
    return holder.replica || !index || with_.standing.Silent(*index);
  });
}

OpenBlocks::Watch& OpenBlocks::WatchOf(const Block& block) {
  Watch& watch = watches_[block.id];
  if (watch.generation == block.generation) return watch;
  // A pipeline that has been recovered is known to be set up.
  const bool is_written = block.length > 0 || watch.generation != Generation();
  watch = {.generation = block.generation, .next_probe = with_.clock.Now() + kHealthyProbeInterval, .round = next_probe_};
  if (is_written) watch.written_before = next_probe_;
  return watch;
}

uint64_t OpenBlocks::Probe(const std::vector<BlockId>& ids) {
  std::map<DataNodeId, std::vector<Block>> questions;
  for (const BlockId id : ids) {
    const auto view = Describe(id);
    if (!view) continue;
    WatchOf(view->block);
    for (const auto& holder : view->holders) questions[holder.node].push_back(view->block);
  }
  for (auto& [node, blocks] : questions) {
    with_.orders.Give(node, {.kind = NodeCommand::Kind::kProbe, .blocks = std::move(blocks), .probe = next_probe_});
  }
  return next_probe_++;
}

void OpenBlocks::TakeAnswer(DataNodeId node, uint64_t probe, const ProbedReplica& replica) {
  const auto view = Describe(replica.block.id);
  if (!view || probe >= next_probe_ || FindOpenHolder(*view, node) == nullptr) return;
  Watch& watch = WatchOf(view->block);
  Answered& answer = watch.answers[node];
  if (probe < answer.probe) return;
  answer = {probe, replica};
  OpenBlock& open = with_.table.open.at(replica.block.id);
  if (replica.block.generation >= view->block.generation) {
    std::erase(open.lost, node);
    if (replica.synced > 0) open.has_synced_bytes = true;
    if (replica.block.length > 0) watch.written_before = std::min(watch.written_before, next_probe_);
  } else if (probe >= watch.written_before && !open.IsLost(node)) {
    fault::Reached<"a node has lost its replica of an open block">();
    LOG(WARNING) << "DataNode " << node << " has lost its replica of the open block " << replica.block.id;
    open.lost.push_back(node);
  }
  // A damaged replica still tells how long the others must be, and a short replica is no reason to set it aside.
  for (const auto& holder : view->holders) {
    if (holder.is_damaged && watch.answers.at(holder.node).replica.is_damaged) std::erase(open.lost, holder.node);
  }
  if (const auto answered = Describe(replica.block.id, 0)) MarkShortReplicas(*answered, open);
  if (const auto answered = Describe(replica.block.id, 0)) MarkDamagedReplicas(*answered, open);
  if (replica.is_damaged || !open.lost.empty()) visit_next_.insert(replica.block.id);
}

void OpenBlocks::Tick(bool leads, bool act) {
  const bool has_new_duties = RefreshDuties();
  if (has_new_duties || act != acts_) urgent_ = with_.table.open.size();
  acts_ = act;
  std::set<BlockId> ids = std::exchange(visit_next_, {});
  const bool is_urgent = leads && urgent_ > 0;
  TakeTurn(ids);
  std::vector<BlockId> due;
  for (const BlockId id : ids) {
    if (Visit(id) || (is_urgent && HasUnconfirmedBytes(Describe(id, 0)))) due.push_back(id);
  }
  if (!due.empty()) Probe(due);
}

bool OpenBlocks::RefreshDuties() {
  std::vector<Duty> duties(with_.nodes.size());
  for (size_t i = 0; i < duties.size(); ++i) duties[i] = with_.nodes[static_cast<NodeIndex>(i)].duty;
  duties.swap(duties_);
  return duties != duties_;
}

void OpenBlocks::TakeTurn(std::set<BlockId>& ids) {
  const auto& open = with_.table.open;
  const size_t limit = urgent_ > 0 ? kUrgentBlocksPerTick : kBlocksPerTick;
  if (open.size() <= limit) next_in_round_ = BlockId();
  auto next = open.lower_bound(next_in_round_);
  for (size_t taken = 0; taken < limit && next != open.end(); ++taken) {
    ids.insert(next->first);
    ++next;
    if (urgent_ > 0) --urgent_;
  }
  const bool ends_round = next == open.end();
  const auto end = ends_round ? watches_.end() : watches_.lower_bound(next->first);
  for (auto watch = watches_.lower_bound(next_in_round_); watch != end; ++watch) ids.insert(watch->first);
  next_in_round_ = ends_round ? BlockId() : next->first;
}

bool OpenBlocks::Visit(BlockId id) {
  under_replicated_.erase(id);
  missing_.erase(id);
  const auto view = Describe(id);
  if (!view) {
    watches_.erase(id);
    return false;
  }
  Watch& watch = WatchOf(view->block);
  if (!view->HasGoodReplica()) {
    missing_.insert(id);
  } else if (view->Tally().Wanted(view->replication) > 0 && !watch.unused_since) {
    under_replicated_.insert(id);
  }
  if (!acts_) return false;
  const bool is_due = Advance(*view, watch);
  if (watch.degraded_since) visit_next_.insert(id);
  return is_due;
}

bool OpenBlocks::Advance(const OpenBlockView& known, Watch& watch) {
  const TimePoint now = with_.clock.Now();
  const ReplicaTally tally = known.Tally();
  const bool can_copy = tally.readable() > 0 && tally.Wanted(known.replication) > 0 && known.nodes_in_service > tally.in_service;
  const bool is_degraded = can_copy || (!watch.has_stopped && PlanPipelineRepair(known));
  if (!is_degraded) {
    watch.degraded_since.reset();
  } else if (!watch.degraded_since) {
    watch.degraded_since = now;
    watch.next_probe = now;
    watch.round = next_probe_;
  }
  if (now < watch.next_probe) return false;
  watch.next_probe = now + (is_degraded ? kDegradedProbeInterval : kHealthyProbeInterval);
  if (const auto view = Describe(known.block.id, watch.round); view && IsAnswered(*view)) {
    Decide(*view, watch);
    watch.round = next_probe_;
  }
  return true;
}

void OpenBlocks::Decide(const OpenBlockView& view, Watch& watch) {
  watch.has_stopped = HasPipelineStopped(view);
  const bool is_unused = SyncedLength(view) == 0 && std::ranges::none_of(view.holders, [](const OpenBlockView::Holder& holder) {
                           return holder.replica && (holder.replica->has_writer || holder.replica->block.length > 0);
                         });
  const TimePoint now = with_.clock.Now();
  watch.unused_since = is_unused ? std::optional(watch.unused_since.value_or(now)) : std::nullopt;
  if (!watch.degraded_since) return;
  const OpenBlockPlan plan = PlanOpenBlock(view, now - *watch.degraded_since, watch.copy_attempts);
  if (plan.step == OpenBlockPlan::Step::kInterrupt) {
    fault::Reached<"the NameNode interrupts a pipeline">();
    LOG(INFO) << "the write of block " << view.block.id << " is interrupted, so that DataNode " << plan.blamed << " is replaced";
    with_.orders.Give(plan.node, {.kind = NodeCommand::Kind::kInterrupt, .block = plan.replica, .blamed = plan.blamed});
  } else if (plan.step == OpenBlockPlan::Step::kCopy && now >= watch.next_copy) {
    watch.next_copy = now + kOpenCopyRetry;
    ++watch.copy_attempts;
    OrderCopy(view, plan);
  }
}

void OpenBlocks::OrderCopy(const OpenBlockView& view, const OpenBlockPlan& plan) {
  std::vector<DataNodeId> existing, damaged;
  for (const auto& holder : view.holders) {
    if (holder.duty == Duty::kInService) existing.push_back(holder.node);
    // A copy replaces what its target has, and a short replica may hold the second-last copy of synced bytes.
    // So may one that its node cannot read just now.
    const bool may_have_bytes =
        holder.replica && (holder.replica->block.length > 0 || holder.replica->integrity != ReplicaIntegrity::kSound);
    const bool is_short = !IsReadable(holder.duty) && may_have_bytes;
    const size_t good = view.Tally().readable();
    if ((is_short && good < 2) || (holder.is_damaged && !view.MayOverwriteDamaged(good))) damaged.push_back(holder.node);
  }
  for (const auto& replica : with_.table.open.at(view.block.id).damaged) damaged.push_back(with_.nodes[replica.node].info.id);
  const uint8_t policy = policy_of_ ? policy_of_(with_.table.Find(view.block.id)->inode) : 0;
  const auto chosen = with_.targets.Choose("", plan.copies, plan.replica.length, damaged, existing, policy);
  // The block stays counted as under-replicated, and the copy is planned again.
  if (!chosen.ok()) return;
  NodeCommand copy{.kind = NodeCommand::Kind::kTransfer,
                   .block = plan.replica,
                   .targets = with_.nodes.Infos(*chosen),
                   .bytes_per_second = with_.options.repair_bandwidth,
                   .is_open = true};
  with_.targets.AssignStorage(policy, plan.replica.length, copy.targets);
  fault::Reached<"a stopped open block is copied">();
  LOG(INFO) << "the open block " << view.block.id << ", whose pipeline has stopped, is copied to " << chosen->size()
            << " DataNodes";
  with_.orders.Give(plan.node, std::move(copy));
}

std::optional<PipelineRepair> OpenBlocks::RepairFor(BlockId id) const {
  const auto view = acts_ ? Describe(id) : std::nullopt;
  return view ? PlanPipelineRepair(*view) : std::nullopt;
}

void OpenBlocks::NoteWriterPolls(BlockId id) {
  if (const auto open = with_.table.open.find(id); open != with_.table.open.end()) open->second.writer_polls = true;
}

uint64_t OpenBlocks::CountBlocking(NodeIndex index) const {
  const Node& node = with_.nodes[index];
  uint64_t blocking = 0;
  for (const auto& [id, open] : with_.table.open) {
    const bool in_pipeline = std::ranges::count(open.targets, node.info.id) > 0;
    if (!in_pipeline && std::ranges::count(open.finished, index, &OpenBlock::Replica::node) == 0) continue;
    const auto view = Describe(id);
    const auto watch = watches_.find(id);
    const bool is_watched = view && watch != watches_.end() && watch->second.generation == view->block.generation;
    const std::optional<TimePoint> unused_since = is_watched ? watch->second.unused_since : std::nullopt;
    if (!view || (unused_since && with_.clock.Now() - *unused_since >= kPatienceForFirstPacket)) continue;
    const bool is_written_here = in_pipeline && !(is_watched && watch->second.has_stopped);
    if (is_written_here || Blocks(node.order, view->Tally(), view->replication)) ++blocking;
  }
  return blocking;
}

}  // namespace tusk::dfs::namenode

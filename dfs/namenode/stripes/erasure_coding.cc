#include "dfs/namenode/stripes/erasure_coding.h"

#include <algorithm>
#include <numeric>

#include "dfs/namenode/namespace/stripes.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

// The search waits while it is so far ahead of the encoder.
constexpr size_t kMaxWaitingGroups = 200;

std::string ObstacleFor(const Core& core, ErasureCode code) {
  const NodeTable& nodes = core.blocks.nodes();
  ClusterShape shape{.nodes = nodes.in_service(), .room = core.blocks.blocks().RoomFor(code)};
  for (size_t i = 0; i < nodes.size(); ++i) {
    const Node& node = nodes[static_cast<NodeIndex>(i)];
    shape.outdated += node.live && node.duty == Duty::kInService && !node.decodes ? 1 : 0;
  }
  return FindObstacle(code, shape);
}

uint64_t CountPolicies(const StripeTotals& totals) { return std::reduce(totals.policies.begin(), totals.policies.end()); }

}  // namespace

void ErasureCoding::Apply(const Effects& effects) {
  if (effects.has_policy_change) {
    is_hurried_ = true;
    reviewer_.Hurry();
  }
  for (const StripeChange& change : effects.stripes) {
    if (!change.is_dropped && change.stripe.deleted_ms != 0) reviewer_.Add(change.stripe.id());
  }
}

Task<void> ErasureCoding::Step(Core& core) {
  if (!core.leads() || core.safe_mode.on() || !core.blocks.nodes().HasHeardAll()) co_return;
  const StripeTotals totals = FindStripeTotals(core.state->view());
  if (totals == StripeTotals() && encoder.is_idle()) co_return;
  if (!CheckPeersKnowErasureCoding(core).ok() || !SkipStampsOnce(core).ok()) co_return;
  // Files and stripes have the namespace's time, which stays ahead of the clock for long after a leader's clock was ahead.
  const int64_t now_ms = core.edit_clock.NowMillis(core.clock, core.state->meta().last_time_ms);
  co_await encoder.Follow(core);
  if (!core.leads()) co_return;
  co_await reviewer_.Step(core, encoder, now_ms);
  if (!core.leads()) co_return;
  Search(core, now_ms);
  co_await BeginStripes(core);
}

// A pass ends when its stripes have, so that the next one does not find their blocks again.
void ErasureCoding::Search(const Core& core, int64_t now_ms) {
  if (!search_) {
    if (!encoder.is_idle() || (!is_hurried_ && core.clock.Now() < next_pass_)) return;
    has_counted_ = has_counted_ && !is_hurried_;
    is_hurried_ = false;
    search_.emplace();
    steps_ = 0;
    committed_before_pass_ = encoder.committed_bytes();
  }
  if (!search_->is_done() && groups_.size() < kMaxWaitingGroups) {
    search_->Step(core, now_ms, groups_);
    ++steps_;
  } else if (!search_->is_done()) {
    CountAhead(core, now_ms);
  }
  has_counted_ = has_counted_ || Furthest().is_done();
  if (!search_->is_done() || !groups_.empty() || !encoder.is_idle()) return;
  waiting_bytes_ = WaitingOfPass();
  search_.reset();
  counter_.reset();
  next_pass_ = core.clock.Now() + PauseAfterPass(core, steps_);
}

void ErasureCoding::CountAhead(const Core& core, int64_t now_ms) {
  if (!counter_ || (!counter_->is_done() && counter_->found_bytes() < search_->found_bytes())) counter_ = search_;
  std::deque<BlockGroup> unused;
  counter_->Step(core, now_ms, unused);
}

const ColdSearch& ErasureCoding::Furthest() const {
  const bool is_ahead = counter_ && !search_->is_done() && counter_->found_bytes() >= search_->found_bytes();
  return is_ahead ? *counter_ : *search_;
}

Task<void> ErasureCoding::BeginStripes(Core& core) {
  while (!groups_.empty() && core.leads() && encoder.HasRoom(core)) {
    BlockGroup group = std::move(groups_.front());
    groups_.pop_front();
    const bool has_policy = ErasurePolicyOf(core.state->view(), group.blocks.front().file).code == group.code;
    if (!has_policy || !ObstacleFor(core, group.code).empty()) continue;
    const bool is_taken = co_await encoder.Begin(core, group);
    if (is_taken) continue;
    groups_.push_front(std::move(group));
    break;
  }
}

uint64_t ErasureCoding::WaitingOfPass() const {
  if (!search_) return 0;
  const uint64_t found = Furthest().found_bytes();
  return found - std::min(found, encoder.committed_bytes() - committed_before_pass_);
}

ErasureReport ErasureCoding::Report(const Core& core) const {
  const StripeTotals totals = FindStripeTotals(core.state->view());
  const BlockCounts& counts = core.blocks.blocks().counts();
  ErasureReport report{.policies = CountPolicies(totals),
                       .stripes = totals.stripes,
                       .data_bytes = totals.data_bytes,
                       .parity_bytes = totals.parity_bytes,
                       .deleted_bytes = totals.deleted_bytes,
                       .replicated_bytes = totals.replicated_bytes,
                       .encoding = totals.encoding,
                       .dissolving = totals.dissolving,
                       .degraded = counts.degraded_stripes,
                       .lost = counts.stripes_by_margin.front()};
  const auto lowest = std::ranges::find_if(counts.stripes_by_margin, [](uint64_t stripes) { return stripes > 0; });
  if (lowest != counts.stripes_by_margin.end())
    report.margin = static_cast<int8_t>(lowest - counts.stripes_by_margin.begin() - 1);
  if (report.policies == 0) return report;
  const bool is_pass_counted = search_ && Furthest().is_done();
  report.waiting_bytes = is_pass_counted ? WaitingOfPass() : std::max(waiting_bytes_, WaitingOfPass());
  report.is_counting = is_hurried_ || !has_counted_ || (counter_ && !is_pass_counted);
  for (size_t i = 0; i < kErasureCodes.size() && report.obstacle.empty(); ++i) {
    if (totals.policies[i] > 0) report.obstacle = ObstacleFor(core, kErasureCodes[i]);
  }
  if (report.obstacle.empty() && report.waiting_bytes > 0) report.obstacle = encoder.trouble();
  return report;
}

}  // namespace tusk::dfs::namenode

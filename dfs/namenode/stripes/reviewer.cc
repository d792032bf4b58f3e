#include "dfs/namenode/stripes/reviewer.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/fault/rare_branch.h"
#include "common/observe/logging.h"
#include "dfs/namenode/namespace/stripes.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/trash.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kReviewedPerStep = 100;
constexpr size_t kPauseForEachStep = 9;
constexpr size_t kMaxChangedStripes = 100'000;
// Dissolving takes space before it frees any, so only so many stripes for each node do it at a time, unless they are in danger.
constexpr size_t kDissolvingPerNode = 16;

// A block that only the trash or snapshots have is not worth replicating.
bool HasLeftPolicy(const View& view, InodeId file, ErasureCode code) {
  return ErasurePolicyOf(view, file).code != code && IsBelow(view, file, kRootInode) && !IsInTrash(FullPath(view, file));
}

bool HasOtherPolicy(const Core& core, const Stripe& stripe) {
  InodeId last;
  for (const StripeMember& member : stripe.members) {
    if (!member.is_owned()) continue;
    const InodeId file = core.blocks.blocks().Find(member.block.id)->inode;
    if (std::exchange(last, file) != file && HasLeftPolicy(core.state->view(), file, stripe.code)) return true;
  }
  return false;
}

// Without the stripe, such a block would survive no failure, and it might never find blocks for a new one.
bool GuardsSingleReplica(const Core& core, const Stripe& stripe) {
  return stripe.state != StripeState::kEncoding && std::ranges::any_of(stripe.members, [&](const StripeMember& member) {
           if (member.replication != 1) return false;
           const BlockEntry& entry = *core.blocks.blocks().Find(member.block.id);
           return entry.expected == 1 && !HasLeftPolicy(core.state->view(), entry.inode, stripe.code);
         });
}

size_t CountUsableNodes(const Core& core) {
  const NodeTable& nodes = core.blocks.nodes();
  size_t usable = 0;
  for (size_t i = 0; i < nodes.size(); ++i) {
    const auto index = static_cast<NodeIndex>(i);
    usable += (nodes[index].live && !nodes.IsDecommissioned(index)) || core.blocks.standing.MayReturnSoon(index) ? 1 : 0;
  }
  return usable;
}

bool StandsAlone(const Core& core, ErasureCode code, const BlockEntry& entry) {
  const auto is_confirmed = [&core](NodeIndex node) {
    return core.blocks.nodes()[node].duty == Duty::kInService && !core.blocks.standing.Silent(node);
  };
  const auto replicas = static_cast<size_t>(std::ranges::count_if(entry.replicas, is_confirmed));
  const bool awaits_rack = core.blocks.blocks().LacksSecondRack(entry);
  return core.blocks.view.IsSettled(entry) && replicas >= std::min<size_t>(entry.expected, code.parity + 1) && !awaits_rack;
}

bool MayDrop(const Core& core, const Stripe& stripe) {
  const Generation generation = stripe.members.back().block.generation;
  const bool is_committed = stripe.state != StripeState::kEncoding;
  if (!is_committed && core.blocks.history.IsInGrace(generation, core.clock.WallMillis(), core.options.blocks.unknown_grace))
    return false;
  return std::ranges::all_of(stripe.members, [&](const StripeMember& member) {
    if (!member.is_owned()) return true;
    const BlockEntry* entry = core.blocks.blocks().Find(member.block.id);
    // The blocks of a stripe that was not committed may have changed, or have joined another one.
    if (!is_committed && (entry == nullptr || entry->role != StripeRole::kNone || entry->state == BlockState::kOpen)) return true;
    return StandsAlone(core, stripe.code, *entry);
  });
}

}  // namespace

Duration PauseAfterPass(const Core& core, size_t steps) {
  return std::max<Duration>(core.options.erasure.scan_interval, (steps - 1) * kPauseForEachStep * kErasureStepInterval);
}

void StripeReviewer::Add(BlockId stripe) {
  if (changed_.size() < kMaxChangedStripes) changed_.insert(stripe);
}

bool StripeReviewer::IsBusy(const Core& core) const { return ending_.size() >= kDissolvingPerNode * core.blocks.nodes().live(); }

std::vector<BlockId> StripeReviewer::NextToReview(const Core& core) {
  const TimePoint now = core.clock.Now();
  std::vector<BlockId> ids;
  // If the stripes that are dissolving do not end, the pass must still find those that are in danger.
  if (IsBusy(core) && now - ended_at_ < core.options.blocks.pending_timeout) return ids;
  while (!changed_.empty() && ids.size() < kReviewedPerStep / 2) ids.push_back(changed_.extract(changed_.begin()).value());
  if (!after_ && (std::exchange(is_hurried_, false) || now >= next_pass_)) after_ = BlockId();
  if (!after_) return ids;
  ++steps_;
  core.state->view().Scan(kStripePrefix, StripeKey(*after_), [&](std::string_view key, std::string_view) {
    after_ = StripeKeyId(key);
    if (std::ranges::count(ids, *after_) == 0) ids.push_back(*after_);
    return ids.size() < kReviewedPerStep;
  });
  if (ids.size() == kReviewedPerStep) return ids;
  after_.reset();
  next_pass_ = now + PauseAfterPass(core, std::exchange(steps_, 0));
  return ids;
}

Dissolution StripeReviewer::Judge(const Core& core, const Stripe& stripe, size_t usable_nodes, int64_t now_ms) const {
  StripeSituation situation{.has_other_policy = HasOtherPolicy(core, stripe),
                            .guards_single_replica = GuardsSingleReplica(core, stripe),
                            .now_ms = now_ms,
                            .reclaim_after = core.options.erasure.reclaim_after};
  // A NameNode that has just started may not have heard of all nodes.
  if (core.clock.Now() - *began_ >= core.options.blocks.repair_delay) {
    situation.usable_nodes = usable_nodes;
    situation.is_lost = core.blocks.blocks().StatusOf(stripe).margin < 0 &&
                        std::ranges::none_of(core.blocks.view.Of(stripe).members, &PlannerMember::is_awaited);
  }
  return DecideDissolution(stripe, situation);
}

Task<void> StripeReviewer::Step(Core& core, const StripeEncoder& encoder, int64_t now_ms) {
  if (!began_) began_ = core.clock.Now();
  const std::vector<BlockId> ids = NextToReview(core);
  const size_t usable_nodes = ids.empty() ? 0 : CountUsableNodes(core);
  const bool is_busy = IsBusy(core);
  std::vector<BlockId> dissolved;
  for (const BlockId id : ids) {
    const std::optional<Stripe> stripe = FindStripe(core.state->view(), id);
    if (!stripe || encoder.WorksOn(id)) continue;
    core.blocks.Load(*stripe);
    if (stripe->state == StripeState::kActive) {
      const Dissolution dissolution = Judge(core, *stripe, usable_nodes, now_ms);
      if (dissolution.reason.empty() || (is_busy && !dissolution.is_urgent)) continue;
      VLOG(1) << observe::kDebug << "stripe " << id << " is dissolved: " << dissolution.reason;
      if (dissolution.is_urgent) fault::Reached<"a stripe in danger is dissolved">();
      dissolved.push_back(id);
      ended_at_ = core.clock.Now();
    }
    if (GuardsSingleReplica(core, *stripe)) continue;
    // One that waits for lost blocks must not take the place of others.
    if (stripe->state == StripeState::kEncoding || core.blocks.blocks().StatusOf(*stripe).margin >= 0) ending_.insert(id);
    if (stripe->state == StripeState::kDissolving && MayDrop(core, *stripe)) ending_.insert(id);
  }
  if (!dissolved.empty()) {
    const Result<Answer> answer = co_await ProposeOwn(core, [&](edit::Edit::Builder edit) {
      auto list = edit.initDissolveStripes(static_cast<unsigned>(dissolved.size()));
      for (unsigned i = 0; i < list.size(); ++i) list.set(i, dissolved[i].value());
    });
    LOG_IF(WARNING, !answer.ok()) << "stripes are not dissolved now: " << answer.status();
    co_return;
  }
  co_await DropFinished(core);
}

Task<void> StripeReviewer::DropFinished(Core& core) {
  std::vector<BlockId> dissolved;
  std::vector<BlockId> uncommitted;
  auto next = ending_.lower_bound(next_ending_);
  for (size_t looked = 0; next != ending_.end() && looked < kReviewedPerStep; ++looked) {
    const std::optional<Stripe> stripe = FindStripe(core.state->view(), *next);
    const bool is_ending = stripe && stripe->state != StripeState::kActive && !GuardsSingleReplica(core, *stripe);
    if (is_ending && !MayDrop(core, *stripe)) {
      ++next;
      continue;
    }
    if (is_ending) (stripe->state == StripeState::kDissolving ? dissolved : uncommitted).push_back(*next);
    ended_at_ = core.clock.Now();
    next = ending_.erase(next);
  }
  next_ending_ = next == ending_.end() ? BlockId() : *next;
  Status dropped = co_await DropStripes(core, std::move(dissolved), true);
  if (dropped.ok()) dropped = co_await DropStripes(core, std::move(uncommitted), false);
  LOG_IF(WARNING, !dropped.ok()) << "stripes are not dropped now: " << dropped;
}

}  // namespace tusk::dfs::namenode

#include "mapreduce/jobtracker/share_tree.h"

#include <glog/logging.h>

#include <algorithm>
#include <cmath>

namespace tusk::mr::jobtracker {
namespace {

constexpr double kDebtHalfLifeSeconds = 600;
// A debt of one slot for so long counts like holding one slot.
constexpr double kRepaymentSeconds = 20;
// A debt changes what one gets by at most this part of its share. More would make long tasks swing from one holder to another,
// and take the debtor below half its share, where it preempts.
constexpr double kMaxCorrection = 1.0 / 3;
constexpr double kForgottenDebtSeconds = 0.5;

double LargestCorrection(const ShareNode::Account& account) {
  return std::max(kMaxCorrection * account.share, account.largest_task / 2);
}

ShareNode::Rank RankOf(const ShareNode& node, Lane lane) {
  const ShareNode::Account& account = node.in(lane);
  const Queue& rules = node.rules;
  if (lane != Lane::kEarlyReduces && account.slots < rules.min_slots) return {0, account.slots / rules.min_slots, 0, node.age};
  if (account.load == 0 && account.debt_seconds <= 0) return {1, -rules.weight, account.debt_seconds, node.age};
  const double half_task = account.largest_task / 2, limit = LargestCorrection(account);
  const double correction = std::clamp(account.debt_seconds / kRepaymentSeconds, -limit, limit);
  return {2, (account.load + half_task + correction) / rules.weight, account.debt_seconds, node.age};
}

// Puts the node in its place among its siblings.
void Relist(ShareNode& node, Lane lane) {
  ShareNode::Account& account = node.in(lane);
  const bool waits = !account.is_skipped && (node.is_job ? account.waiting_jobs > 0 : !account.turns.empty());
  const std::optional<ShareNode::Rank> rank = waits ? std::optional(RankOf(node, lane)) : std::nullopt;
  if (rank == account.rank) return;
  auto& turns = node.parent->in(lane).turns;
  if (rank && account.rank) {
    auto entry = turns.extract({*account.rank, &node});
    entry.value().first = *rank;
    turns.insert(std::move(entry));
  } else if (rank) {
    turns.emplace(*rank, &node);
  } else if (account.rank) {
    turns.erase({*account.rank, &node});
  }
  account.rank = rank;
}

void RelistWithAncestors(ShareNode& node, Lane lane) {
  for (ShareNode* at = &node; at->parent != nullptr; at = at->parent) Relist(*at, lane);
}

// `sign` is 1 or -1. A waiting stream earns no credit, because it may never fit.
void CountClaim(const Claim& claim, bool is_stream, int sign, ShareNode::Account& account) {
  const double running = sign * static_cast<double>(claim.running), waiting = sign * static_cast<double>(claim.waiting);
  account.slots += running * claim.slots;
  account.load += running * claim.load;
  account.memory += running * claim.memory;
  account.waiting_slots += waiting * std::max(claim.slots, 1.0);
  account.waiting_load += is_stream ? 0 : waiting * claim.load;
  account.waiting_jobs += claim.waiting > 0 ? sign : 0;
}

void NoteSince(bool is_true, TimePoint now, std::optional<TimePoint>& since) {
  since = is_true ? std::optional(since.value_or(now)) : std::nullopt;
}

ShareBounds BoundsOf(const ShareNode& node, Lane lane) {
  const ShareNode::Account& account = node.in(lane);
  const double load_of_slot = account.slots > 0 ? account.load / account.slots : 1;
  const double most = std::min(account.load + account.waiting_load, load_of_slot * node.rules.max_slots);
  return {node.rules.weight, std::min(most, load_of_slot * account.guarantee), std::max(most, account.load)};
}

void RefreshChildren(ShareNode& parent, Lane lane, TimePoint now, double seconds, double decay) {
  std::vector<ShareBounds> bounds;
  bounds.reserve(parent.children.size());
  for (const auto& [name, child] : parent.children) bounds.push_back(BoundsOf(*child, lane));
  const std::vector<double> shares = DivideByWeight(parent.in(lane).load, bounds);
  auto share = shares.begin();
  parent.in(lane).largest_task = 1;
  for (const auto& [name, child] : parent.children) {
    ShareNode::Account& account = child->in(lane);
    if (child->is_job) {
      account.largest_task = child->claim(lane).load;
    } else {
      RefreshChildren(*child, lane, now, seconds, decay);
    }
    account.share = *share++;
    const double excess = account.load - account.share;
    // A rounding error must not count as a debt.
    account.debt_seconds = decay * account.debt_seconds + (std::abs(excess) < 1e-6 ? 0 : seconds * excess);
    const bool waits = account.waiting_jobs > 0;
    NoteSince(waits && (account.load == 0 || 2 * account.load < account.share), now, account.starved_since);
    NoteSince(waits && account.slots < account.guarantee, now, account.below_minimum_since);
    if (waits) parent.in(lane).largest_task = std::max(parent.in(lane).largest_task, account.largest_task);
    Relist(*child, lane);
  }
}

bool IsForgettable(const ShareNode& user) {
  const auto is_settled = [](const auto& account) { return std::abs(account.debt_seconds) < kForgottenDebtSeconds; };
  return user.children.empty() && std::ranges::all_of(user.accounts, is_settled);
}

}  // namespace

ShareNode& ShareTree::ChildOf(ShareNode& parent, const std::string& name) {
  std::unique_ptr<ShareNode>& child = parent.children[name];
  if (child != nullptr) return *child;
  child = std::make_unique<ShareNode>();
  child->parent = &parent;
  child->rules.name = name;
  child->age = next_age_++;
  return *child;
}

void ShareTree::SetQueues(std::span<const Queue> queues) {
  std::erase_if(root_.children, [queues](const auto& named) {
    if (FindQueue(queues, named.first) != nullptr) return false;
    for (const auto& [name, user] : named.second->children) CHECK(user->children.empty()) << named.first << " has jobs";
    return true;
  });
  for (const Queue& rules : queues) {
    ShareNode& queue = ChildOf(root_, rules.name);
    queue.rules = rules;
    for (const Lane lane : kLanes) Relist(queue, lane);
  }
}

ShareNode& ShareTree::AddJob(const std::string& queue, const std::string& user, const std::string& id, bool is_stream,
                             JobRun* run) {
  ShareNode& job = ChildOf(ChildOf(*root_.children.at(queue), user), id);
  job.is_job = true;
  job.is_stream = is_stream;
  job.run = run;
  return job;
}

void ShareTree::RemoveJob(ShareNode& job) {
  CHECK(skipped_.empty());
  for (const Lane lane : kLanes) SetClaim(job, lane, {});
  auto& jobs = job.parent->children;
  jobs.erase(jobs.find(job.rules.name));
}

void ShareTree::SetWeight(ShareNode& job, double weight) {
  if (std::exchange(job.rules.weight, weight) == weight) return;
  for (const Lane lane : kLanes) Relist(job, lane);
}

void ShareTree::SetClaim(ShareNode& job, Lane lane, const Claim& claim) {
  Claim& known = job.claims[static_cast<size_t>(lane)];
  if (known == claim) return;
  for (ShareNode* at = &job; at != nullptr; at = at->parent) {
    CountClaim(known, job.is_stream, -1, at->in(lane));
    CountClaim(claim, job.is_stream, 1, at->in(lane));
  }
  known = claim;
  RelistWithAncestors(job, lane);
}

void ShareTree::Start(ShareNode& job, Lane lane, int64_t tasks) {
  Claim claim = job.claim(lane);
  CHECK(tasks <= claim.waiting && -tasks <= claim.running);
  claim.running = static_cast<uint32_t>(claim.running + tasks);
  claim.waiting = static_cast<uint32_t>(claim.waiting - tasks);
  SetClaim(job, lane, claim);
}

// Minimums that exceed the cluster together shrink in proportion.
void ShareTree::SetGuarantees(Lane lane, double slots) {
  double total = 0;
  for (const auto& [name, queue] : root_.children) {
    ShareNode::Account& account = queue->in(lane);
    account.guarantee = std::min<double>(queue->rules.min_slots, account.slots + account.waiting_slots);
    total += account.guarantee;
  }
  if (total <= slots) return;
  for (const auto& [name, queue] : root_.children) queue->in(lane).guarantee *= slots / total;
}

void ShareTree::Refresh(TimePoint now, std::array<double, 2> slots) {
  const double seconds = std::chrono::duration<double>(now - refreshed_.value_or(now)).count();
  refreshed_ = now;
  SetGuarantees(Lane::kMaps, slots[0]);
  SetGuarantees(Lane::kReduces, slots[1]);
  for (const Lane lane : kLanes) RefreshChildren(root_, lane, now, seconds, std::exp2(-seconds / kDebtHalfLifeSeconds));
  for (const auto& [name, queue] : root_.children) {
    std::erase_if(queue->children, [](const auto& named) { return IsForgettable(*named.second); });
  }
}

ShareNode* ShareTree::Next(Lane lane) const {
  ShareNode* next = nullptr;
  for (const ShareNode* at = &root_; !at->in(lane).turns.empty(); at = next) next = at->in(lane).turns.begin()->second;
  return next;
}

void ShareTree::Skip(ShareNode& node, Lane lane) {
  node.in(lane).is_skipped = true;
  skipped_.emplace_back(&node, lane);
  RelistWithAncestors(node, lane);
}

void ShareTree::EndRound() {
  for (const auto& [node, lane] : skipped_) {
    node->in(lane).is_skipped = false;
    RelistWithAncestors(*node, lane);
  }
  skipped_.clear();
}

// Runnable reducers may take the place of early ones, which are then preempted.
bool FitsQueueMaximum(const ShareNode& job, Lane lane, uint32_t tasks) {
  const ShareNode& queue = job.queue();
  const double held = queue.in(lane).slots + (lane == Lane::kEarlyReduces ? queue.in(Lane::kReduces).slots : 0);
  const double task = job.claim(lane).slots, total = held + tasks * task;
  return total <= queue.rules.max_slots || total == task;
}

bool IsFarBehind(const ShareNode& node, Lane lane) {
  return -node.in(lane).debt_seconds / kRepaymentSeconds > LargestCorrection(node.in(lane));
}

std::pair<const ShareNode*, const ShareNode*> SiblingsAbove(const ShareNode& a, const ShareNode& b) {
  std::pair siblings(&a, &b);
  while (siblings.first->parent != siblings.second->parent) siblings = {siblings.first->parent, siblings.second->parent};
  return siblings;
}

double MemoryForWeight(const ShareNode& node) {
  return (node.in(Lane::kMaps).memory + node.in(Lane::kReduces).memory) / node.rules.weight;
}

}  // namespace tusk::mr::jobtracker

// Whose turn it is: queues share the cluster, users share a queue, and jobs share what their user has.
//
// A task's load is the larger of its shares of the cluster's slots and memory, counted in slots (Ghodsi et al., "Dominant Resource
// Fairness", NSDI 2011). Among siblings, the turn goes to:
//   1. a queue below its minimum;
//   2. one that holds nothing and has no debt, the heaviest first;
//   3. the one with the least load for its weight, corrected by its debt.
// A debt is what one has recently held beyond its fair part of what the siblings held together, so using an idle cluster costs
// nothing. A change takes logarithmic time, and only Refresh looks at all jobs.
//
// Thread: jobtracker loop; time comes in as an argument.
#pragma once

#include <array>
#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <tuple>
#include <vector>

#include "common/base/clock.h"
#include "mapreduce/jobtracker/fair_share.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {

struct JobRun;

// Each lane is shared by itself. Early reduces are those of a job whose maps are not done.
enum class Lane : uint8_t { kMaps, kReduces, kEarlyReduces };
inline constexpr std::array kLanes{Lane::kMaps, Lane::kReduces, Lane::kEarlyReduces};
inline TaskKind KindOf(Lane lane) { return lane == Lane::kMaps ? TaskKind::kMap : TaskKind::kReduce; }

// What one job holds and could use in one lane.
struct Claim {
  uint32_t running = 0, waiting = 0;
  // These are of one task. Slots and load are multiples of 1/1024, and memory is in bytes, so that their sums are exact.
  double slots = 1, load = 1, memory = 0;
  bool operator==(const Claim&) const = default;
};

// A queue, a user in a queue, or a job.
struct ShareNode {
  using Rank = std::tuple<int, double, double, uint64_t>;
  struct Account {
    // These are sums over the jobs.
    double slots = 0, load = 0, memory = 0, waiting_slots = 0, waiting_load = 0;
    int64_t waiting_jobs = 0;
    // These are as of the last Refresh. A queue's guarantee is the part of its minimum that it can use and the cluster has.
    double share = 0, debt_seconds = 0, largest_task = 1, guarantee = 0;
    std::optional<TimePoint> starved_since, below_minimum_since;
    // It has a rank while it is listed among its parent's `turns`.
    std::optional<Rank> rank;
    std::set<std::pair<Rank, ShareNode*>> turns;
    bool is_skipped = false;
  };

  Account& in(Lane lane) { return accounts[static_cast<size_t>(lane)]; }
  const Account& in(Lane lane) const { return accounts[static_cast<size_t>(lane)]; }
  const Claim& claim(Lane lane) const { return claims[static_cast<size_t>(lane)]; }
  // The node must be a job.
  ShareNode& queue() const { return *parent->parent; }

  ShareNode* parent = nullptr;
  Queue rules;
  uint64_t age = 0;
  std::array<Account, kLanes.size()> accounts;
  std::map<std::string, std::unique_ptr<ShareNode>, std::less<>> children;
  // Only a job has these.
  JobRun* run = nullptr;
  bool is_job = false, is_stream = false;
  std::array<Claim, kLanes.size()> claims;
};

class ShareTree {
 public:
  // A queue that is no longer listed must have no jobs.
  void SetQueues(std::span<const Queue> queues);
  ShareNode& AddJob(const std::string& queue, const std::string& user, const std::string& id, bool is_stream, JobRun* run);
  void RemoveJob(ShareNode& job);
  void SetWeight(ShareNode& job, double weight);
  void SetClaim(ShareNode& job, Lane lane, const Claim& claim);
  // Counts so many waiting tasks as running, or with a negative number the other way round.
  void Start(ShareNode& job, Lane lane, int64_t tasks);
  // Brings shares and debts up to date. `slots` has those of the cluster, for maps and for reduces.
  void Refresh(TimePoint now, std::array<double, 2> slots);

  // Returns the job whose turn it is, or null.
  ShareNode* Next(Lane lane) const;
  // Next passes over this job or queue until EndRound.
  void Skip(ShareNode& node, Lane lane);
  void EndRound();

  bool HasWaiting(Lane lane) const { return root_.in(lane).waiting_jobs > 0; }
  int64_t CountWaiting(Lane lane) const { return root_.in(lane).waiting_jobs; }
  const ShareNode& root() const { return root_; }

 private:
  ShareNode& ChildOf(ShareNode& parent, const std::string& name);
  void SetGuarantees(Lane lane, double slots);

  ShareNode root_;
  uint64_t next_age_ = 0;
  std::optional<TimePoint> refreshed_;
  std::vector<std::pair<ShareNode*, Lane>> skipped_;
};

// Whether the job's queue stays within its maximum with so many more tasks. A single task may be larger than the maximum.
bool FitsQueueMaximum(const ShareNode& job, Lane lane, uint32_t tasks);
// Whether it is owed so much that earlier turns alone do not make up for it.
bool IsFarBehind(const ShareNode& node, Lane lane);
// Returns the ancestors of two different jobs that are siblings, or the jobs themselves.
std::pair<const ShareNode*, const ShareNode*> SiblingsAbove(const ShareNode& a, const ShareNode& b);
// Maps and reduces compete only for memory, so this compares holders of different kinds of slots.
double MemoryForWeight(const ShareNode& node);

}  // namespace tusk::mr::jobtracker

// How many slots each job may hold: queues share the cluster by weight, jobs share their queue by priority.
//
// Weighted max-min fairness on both levels: nobody gets more than it can use, what one leaves goes to the others, and of two that
// want more the one that holds less for its weight comes first. A queue below its minimum comes before all that are not.
// Source: Ghodsi et al., "Dominant Resource Fairness", NSDI 2011, section 2, for one resource.
// Thread: pure functions.
#pragma once

#include <cstdint>
#include <limits>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::mr::jobtracker {

inline constexpr std::string_view kDefaultQueue = "default";

struct Queue {
  std::string name;
  double weight = 1;
  uint32_t min_slots = 0;                                     // of each kind, map and reduce
  uint32_t max_slots = std::numeric_limits<uint32_t>::max();  // of each kind
  bool operator==(const Queue&) const = default;
};

// "prod:weight=3,min=4,max=20; adhoc:weight=1": the queues of mapreduce.queues. The queue `default` is always there, first if it
// is not named. kInvalidArgument says which word is wrong.
Result<std::vector<Queue>> ParseQueues(std::string_view text);
// nullptr: there is none of this name. "": the default.
const Queue* FindQueue(std::span<const Queue> queues, std::string_view name);

// 4, 2, 1, 1/2, 1/4 for VERY_HIGH, HIGH, NORMAL, LOW, VERY_LOW; "" is NORMAL; 0: no priority of this name.
double PriorityWeight(std::string_view priority);

// What one job holds and could use of one kind of slot.
struct Claim {
  size_t queue = 0;  // index into the queues
  double weight = 1;
  uint32_t running = 0, waiting = 0;
  // The tasks are reducers of a job whose maps are not done.
  bool is_early = false;
};

// For each claim, how many of `slots` it should hold, running ones included; in the order of the claims where all else is equal.
std::vector<uint32_t> FairShares(uint32_t slots, std::span<const Queue> queues, std::span<const Claim> claims);
// As FairShares, but the early claims share only what the others leave of the slots and of each queue's maximum.
std::vector<uint32_t> SharesWithEarlyLast(uint32_t slots, std::span<const Queue> queues, std::span<const Claim> claims);

}  // namespace tusk::mr::jobtracker

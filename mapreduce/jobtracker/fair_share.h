// Queues and priorities, and the division of an amount by weights.
//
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

struct ShareBounds {
  double weight = 1;
  double least = 0, most = 0;
};

// Weighted max-min fairness: each gets the same for its weight, but within its bounds. If `total` does not cover the lower bounds,
// it is divided in proportion to them.
std::vector<double> DivideByWeight(double total, std::span<const ShareBounds> bounds);

}  // namespace tusk::mr::jobtracker

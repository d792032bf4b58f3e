#include "tests/simulation/failover_watch.h"

#include <algorithm>

#include "dfs/datanode/store/data_folders.h"

namespace tusk::sim {
namespace {

constexpr Nanos kWatchInterval = 100 * kMilli;
constexpr Nanos kSightingLasts = 3 * kWatchInterval;

}  // namespace

void FailoverWatch::WatchNameNode(int node, const dfs::NameNode& namenode) {
  for (;; Scheduler::Get().Sleep(kWatchInterval)) {
    // The term comes first: a NameNode that is deposed between the two calls must not pass for the leader of the new term.
    const uint64_t term = namenode.epoch();
    const bool active = namenode.is_active();
    const Status ready = namenode.ready();
    sightings_[node] = {.at = Scheduler::Get().now(), .ready = ready, .active = active};
    if (!active || term < epoch_) continue;
    leader_ = node;
    epoch_ = term;
  }
}

void FailoverWatch::WatchDataNode(int node, dfs::DataNode& datanode) {
  for (;; Scheduler::Get().Sleep(kWatchInterval)) {
    const uint64_t obeyed = datanode.store().identity().epoch();
    const uint64_t before = sightings_[node].obeyed;
    if (obeyed < before) {
      fail_("DataNode " + std::to_string(node) + " has gone back from epoch " + std::to_string(before) + " to epoch " +
            std::to_string(obeyed));
    }
    const Status ready = datanode.ready();
    sightings_[node] = {.at = Scheduler::Get().now(), .ready = ready, .datanode = &datanode, .obeyed = std::max(obeyed, before)};
  }
}

bool FailoverWatch::AllDataNodesObeyAbove(uint64_t old_epoch) const {
  return std::ranges::all_of(sightings_,
                             [&](const auto& seen) { return seen.second.datanode == nullptr || seen.second.obeyed > old_epoch; });
}

std::set<int> FailoverWatch::Holders(dfs::BlockId block) const {
  std::set<int> holders;
  for (const auto& [node, seen] : sightings_) {
    if (seen.datanode != nullptr && seen.datanode->store().StateOf(block).has_value()) holders.insert(node);
  }
  return holders;
}

std::string FailoverWatch::Trouble() const {
  if (std::ssize(sightings_) < namenode_count_ + datanode_count_) return "a daemon has not started";
  int active = 0;
  for (const auto& [node, seen] : sightings_) {
    if (Scheduler::Get().now() - seen.at > kSightingLasts) return "node " + std::to_string(node) + " does not answer";
    if (!seen.ready.ok()) return "node " + std::to_string(node) + " is not ready: " + seen.ready.ToString();
    if (seen.active) ++active;
  }
  return active == 1 ? "" : std::to_string(active) + " NameNodes are active";
}

}  // namespace tusk::sim

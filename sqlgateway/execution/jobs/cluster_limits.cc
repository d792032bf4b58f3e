#include "sqlgateway/execution/jobs/cluster_limits.h"

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/protocol/job_overrides.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::sql::jobs {

Result<BatchOptions> OptionsForCluster(const config::Config& config, mr::JobClient& client) {
  TUSK_ASSIGN(const auto trackers, client.Trackers());
  BatchOptions options;
  options.slots = 0;
  for (const mr::TrackerStatus& tracker : trackers) {
    if (tracker.alive && !tracker.set_aside) options.slots += tracker.map_slots;
  }
  options.slots = std::max(options.slots, 1u);
  // The rest of a task's memory is for the shuffle, and for what the engine does not count.
  if (const uint64_t limit = config.Get(mr::kTaskMemory); limit > 0) options.memory_bytes = limit / 5 * 2;
  options.partition_bytes = 2 * options.memory_bytes;
  options.broadcast_bytes = std::min(options.broadcast_bytes, options.memory_bytes / 2);
  return options;
}

// In other jobs, these buffers may take more of a task's memory (mapreduce/task/memory_plan.h).
void LimitShuffleBuffers(const config::Config& config, mr::JobDescription& job) {
  const uint64_t limit = config.Get(mr::kTaskMemory);
  if (limit == 0) return;
  job.arguments.emplace_back(mr::kSortBytesArgument, std::to_string(std::min<uint64_t>(config.Get(mr::kSortBytes), limit / 8)));
  job.arguments.emplace_back(mr::kMergeBytesArgument, std::to_string(std::min<uint64_t>(config.Get(mr::kMergeBytes), limit / 8)));
}

}  // namespace tusk::sql::jobs

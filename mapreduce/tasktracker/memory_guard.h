// Ends the task that has grown when the node's memory is about to run out, so that the kernel need not choose a process.
//
// A task within its own memory limit is left alone, and so are all tasks if something else has taken the memory.
// Thread: tasktracker loop; /proc is read on the pool.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "common/runtime/worker_pool.h"
#include "mapreduce/tasktracker/process_usage.h"
#include "mapreduce/tasktracker/resource_policy.h"

namespace tusk::mr::tasktracker {

class MemoryGuard {
 public:
  MemoryGuard(WorkerPool& pool, const Clock& clock);

  // Returns the attempt that must fail, and the message.
  Task<std::optional<std::pair<AttemptId, std::string>>> Check(std::vector<TaskProcess> processes);
  // Adds to the message of a failure that the kernel has just killed a process for lack of memory, if it has.
  Task<std::string> ExplainFailure(std::string message);

 private:
  Task<void> CountKernelKills();

  WorkerPool& pool_;
  const Clock& clock_;
  GrowthMeter meter_;
  TimePoint next_sample_{}, next_kill_{};
  uint64_t kernel_kills_;
  std::optional<TimePoint> last_kernel_kill_;
};

}  // namespace tusk::mr::tasktracker

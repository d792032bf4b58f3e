// What the tasks of a query report about each fragment, as counters of the job. The JobTracker adds up the successful attempts.
//
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace tusk::sql::jobs {

using JobCounters = std::map<std::string, int64_t>;

struct StageOutput {
  uint64_t tasks = 0;
  // Rows that are broadcast count once.
  uint64_t bytes = 0;
  // The bytes of the partitions that got far more than their share from a task.
  std::map<uint32_t, uint64_t> hot_partitions{};
  bool is_out_of_memory = false;
};

// Returns the report of one task that has sent so many bytes to each partition.
StageOutput OutputOfTask(const std::vector<uint64_t>& bytes, bool reports_hot_partitions);

// Returns the name of the counter of the fragment's finished tasks.
std::string FinishedTasksCounter(uint32_t fragment);
JobCounters StageCounters(uint32_t fragment, const StageOutput& output);
StageOutput ReadStageCounters(uint32_t fragment, const JobCounters& counters);

}  // namespace tusk::sql::jobs

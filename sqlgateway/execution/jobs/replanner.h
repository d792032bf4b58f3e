// Decides from the sizes that the first tasks of a job have measured whether its query should start again with another plan.
//
// A stage's size is projected from its finished tasks. A new plan must save more than the restart loses, which is little for a large
// job, because its tasks run in many waves. Work is counted in bytes for each slot. A wrong decision costs time, never rows.
// Source: Kabra and DeWitt, "Efficient Mid-Query Re-Optimization of Sub-Optimal Query Execution Plans", 1998.
//
// Thread: values, pure functions.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/execution/jobs/stage_counters.h"

namespace tusk::sql::jobs {

// What earlier runs of a query have found. The maps are by JoinInput::op.
struct PlanFeedback {
  uint32_t restarts = 0, memory_failures = 0;
  // With 0, the sizes of the tables decide.
  uint32_t partitions = 0;
  std::map<uint32_t, double> bytes{};
  std::map<uint32_t, std::set<uint32_t>> hot_partitions{};
  // The reason for the last restart, for the user.
  std::string reason{};
};

// After running out of memory, a task gets this many times less input.
inline constexpr uint32_t kMemoryRetryFactor = 4;

struct ReplanLimits {
  uint32_t slots = 1;
  // The input that suits one task.
  uint64_t task_bytes = 1;
  uint64_t broadcast_bytes = 0;
  // What a restart must save each slot, beyond the work that it repeats. Tests set 0, which takes every restart that applies.
  uint64_t min_gain_bytes = 0;
};

class Replanner {
 public:
  Replanner(const BatchPlan& plan, const ReplanLimits& limits, PlanFeedback earlier);

  // Returns nothing if the job should go on, and an error if it is out of memory and no other plan would help.
  Result<std::optional<PlanFeedback>> Review(const JobCounters& counters);
  // The same for a job that has failed for lack of memory.
  Result<std::optional<PlanFeedback>> AfterMemoryFailure(const std::string& reason, bool is_divisible = true) const;

 private:
  struct Stage {
    Fragment fragment;
    double table_bytes = 0;
    // The last fragment that reads it.
    uint32_t reader = 0;
    StageOutput output{};

    double done() const { return static_cast<double>(output.tasks) / fragment.tasks; }
    bool IsMeasured() const;
    double ProjectedBytes() const { return static_cast<double>(output.bytes) / done(); }
    double JoinInputBytes() const { return IsMeasured() ? ProjectedBytes() : fragment.join_input->estimated_bytes; }
  };
  struct Change {
    double gain = 0;
    std::string reason;
    uint32_t partitions = 0;
    std::map<uint32_t, std::set<uint32_t>> hot_partitions{};
  };

  // Returns the share of sending and of reading the stage's rows that is still to do.
  double Remaining(const Stage& stage) const;
  double SpentBytes() const;
  std::optional<Change> ChangeJoin(uint32_t fragment) const;
  // A partition is hot if it has more than one of so many `shares` of the stage.
  std::optional<Change> SplitHotPartitions(uint32_t fragment, uint32_t shares) const;
  std::optional<Change> AddPartitions(uint32_t fragment) const;
  std::optional<Change> MergePartitions() const;
  Result<std::optional<PlanFeedback>> RelieveStage(uint32_t fragment) const;
  PlanFeedback FeedbackWith(const Change& change) const;

  const uint32_t partitions_;
  const ReplanLimits limits_;
  const PlanFeedback earlier_;
  std::vector<Stage> stages_;
};

}  // namespace tusk::sql::jobs

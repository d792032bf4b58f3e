// TaskTrackers with a simulated clock around an Engine. Tasks take time, and the cluster does its own accounting of them, so a
// check does not depend on what the engine believes.
#pragma once

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/base/invariants.h"
#include "common/base/random.h"
#include "tests/unit/mapreduce/jobtracker/engine_driver.h"

namespace tusk::mr::jobtracker {

class SimulatedCluster {
 public:
  static constexpr std::chrono::milliseconds kStep{500};
  static constexpr uint64_t kSlotMemory = 100;

  struct Task {
    int node = 0;
    int64_t started_ms = 0;
    TimePoint end;
    const JobSpec* spec = nullptr;
  };

  SimulatedCluster(Random& random, int nodes, uint32_t slots, const std::string& queues);

  std::string Submit(JobSpec spec, Duration task_time);
  // Ends the tasks that are due, and lets one tick pass.
  void Step();
  void Crash(int node);
  void Restart(int node);
  void FailOver();
  void Drain(int node, Duration timeout);
  void Undrain(int node);
  // Obeys what the engine has decided since the last step.
  void Settle();

  Engine& engine() const { return *driver_.engine; }
  const JobTable& table() const { return driver_.table; }
  TimePoint now() const { return driver_.clock.Now(); }
  int64_t wall_ms() const { return driver_.clock.WallMillis(); }
  int nodes() const { return nodes_; }
  uint32_t slots() const { return slots_; }
  uint64_t memory() const { return 2 * kSlotMemory * slots_; }
  static uint64_t MemoryOf(const JobSpec& spec) { return std::max(spec.task_memory, spec.task_cpus * kSlotMemory); }
  static std::string NameOf(int node) { return "node" + std::to_string(node); }
  bool IsUp(int node) const { return up_.contains(node); }
  bool IsDraining(int node) const { return deadlines_.contains(node); }
  bool IsBeforeDeadline(int node) const { return IsDraining(node) && now() < deadlines_.at(node); }
  bool HasNeededOutput(int node) const;
  const std::map<AttemptId, Task>& tasks() const { return tasks_; }

  // How many tasks of this kind and size fit on the node beside those for which `stays` holds.
  template <class Predicate>
  uint64_t CountRoom(int node, TaskKind kind, const JobSpec& spec, const Predicate& stays) const {
    uint64_t slots = slots_, bytes = memory();
    for (const auto& [id, task] : tasks_) {
      if (task.node != node || !stays(id, task)) continue;
      slots -= id.task.kind == kind ? std::min<uint64_t>(slots, task.spec->task_cpus) : 0;
      bytes -= std::min(bytes, MemoryOf(*task.spec));
    }
    return std::min(slots / spec.task_cpus, bytes / MemoryOf(spec));
  }
  uint64_t CountFreeRoom(int node, TaskKind kind, const JobSpec& spec) const {
    return CountRoom(node, kind, spec, [](const AttemptId&, const Task&) { return true; });
  }

  // Adds the state of the cluster to an error.
  Status Explain(const Status& status) const {
    return status.ok() ? status : Internal(status.message() + "\n" + driver_.Describe());
  }

  Invariants check{"the simulated cluster"};
  // While `is_frozen`, no task ends by itself. While `is_hurried`, each ends at the next step.
  bool is_frozen = false, is_hurried = false, loses_kills = false;
  // The test may clear these.
  std::vector<AttemptId> launched, killed;

 private:
  void Start(int node, const AttemptId& id);
  void Kill(int node, const AttemptId& id);
  void Finish(const AttemptId& id);
  void CheckStreamsStartWhole(const std::vector<Command>& commands);

  Random& random_;
  const int nodes_;
  const uint32_t slots_;
  EngineDriver driver_;
  std::set<int> up_;
  std::map<int, TimePoint> deadlines_;
  // The specifications have no splits. They outlive the engine's table.
  std::map<std::string, std::pair<JobSpec, Duration>> jobs_;
  std::map<std::string, uint32_t> killed_before_;
  std::map<AttemptId, Task> tasks_;
  std::map<int, std::vector<AttemptId>> outputs_;
};

}  // namespace tusk::mr::jobtracker

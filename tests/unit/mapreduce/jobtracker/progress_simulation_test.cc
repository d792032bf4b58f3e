// Simulates small clusters with memory limits, priorities, stages, streams, lost nodes and failovers, and checks that they make
// progress. The simulation does its own accounting of slots and memory.
#include <gtest/gtest.h>

#include <algorithm>

#include "common/base/invariants.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "tests/harness/test_seed.h"
#include "tests/unit/mapreduce/jobtracker/engine_driver.h"

namespace tusk::mr::jobtracker {
namespace {

class ProgressSimulation {
 public:
  explicit ProgressSimulation(uint64_t seed) : random_(seed), nodes_(static_cast<int>(Between(1, 4))), slots_(Between(1, 3)) {
    driver_.memory = kMemory;
    driver_.locality_wait = std::chrono::milliseconds(200 * random_.Below(2));
    driver_.Start();
    for (int node = 0; node < nodes_; ++node) Restart(node);
  }

  Status Run() {
    for (int step = 0; step < 50; ++step) {
      Disturb();
      TUSK_TRY(engine().CheckInvariants());
      Pass(1, /*loses_orders=*/true);
      const Status at_rest = random_.OneIn(4) ? CheckAtRest() : OkStatus();
      if (!at_rest.ok()) return Internal(at_rest.message() + "\n" + driver_.Describe());
    }
    return Drain();
  }

 private:
  static constexpr uint64_t kMemory = 1200;
  // While no task finishes, the scheduler has so many ticks of 250 ms to make room for all that can run.
  static constexpr int kTicksToRest = 32;
  // In the order of how long they keep their room.
  enum class Activity { kWaiting, kWorking, kEndless };

  Engine& engine() const { return *driver_.engine; }
  uint32_t Between(uint32_t low, uint32_t high) { return low + static_cast<uint32_t>(random_.Below(high - low + 1)); }
  uint64_t MemoryOf(const JobSpec& spec) const { return std::max(spec.task_memory, spec.task_cpus * kMemory / (2 * slots_)); }

  std::vector<AttemptId> AttemptsOn(int node) const {
    const std::set<AttemptId>& attempts = engine().running().OfTracker(driver_.Info(node).name);
    return {attempts.begin(), attempts.end()};
  }

  Activity ActivityOf(const TaskId& task) const {
    const Job& job = driver_.job(task.job);
    if (job.spec.endless()) return Activity::kEndless;
    const bool has_input = task.kind == TaskKind::kMap ? job.HasInput(task) : job.IsStageDone(job.stage_maps.size() - 1);
    return has_input ? Activity::kWorking : Activity::kWaiting;
  }

  void Disturb() {
    const int node = static_cast<int>(random_.Below(static_cast<uint64_t>(nodes_)));
    const uint64_t event = random_.Below(20);
    if (event == 0) return Restart(node);
    if (event == 1) return Lose(node);
    if (event == 2) return FailOver();
    if (event < 8 && driver_.table.unfinished().size() < 5) return Submit();
    FinishTask(node);
  }

  void Submit() {
    const bool is_stream = random_.OneIn(7);
    const uint32_t maps = is_stream ? 1 : Between(1, 4), reducers = is_stream ? 0 : Between(0, 6);
    JobSpec spec = SpecOf(maps, reducers, "/out" + std::to_string(driver_.journal.size()));
    if (is_stream) spec.max_attempts = kEndlessAttempts;
    spec.priority = std::array{"VERY_LOW", "NORMAL", "VERY_HIGH"}[random_.Below(3)];
    if (random_.OneIn(2)) spec.task_memory = 100 * Between(1, 12);
    if (random_.OneIn(5)) spec.task_cpus = Between(1, slots_);
    if (reducers > 0 && random_.OneIn(4)) {
      spec.inner_reducers = {1};
      spec.splits.emplace_back().stage = 1;
    }
    driver_.Submit(std::move(spec));
  }

  void Restart(int node) {
    alive_.insert(node);
    driver_.instance_of[node] = random_();
    driver_.Register(node, {}, {}, slots_);
  }

  void Lose(int node) {
    if (alive_.size() > 1) alive_.erase(node);
    while (engine().trackers().alive() > alive_.size()) Pass(1, /*loses_orders=*/true);
  }

  // The trackers keep their attempts, and lose their map output.
  void FailOver() {
    std::map<int, std::vector<AttemptId>> attempts;
    for (const int node : alive_) attempts[node] = AttemptsOn(node);
    driver_.commands.clear();
    driver_.Start();
    for (const auto& [node, running] : attempts) driver_.Register(node, running, {}, slots_);
  }

  void FinishTask(int node) {
    std::vector<AttemptId> working = AttemptsOn(node);
    std::erase_if(working, [this](const AttemptId& id) { return ActivityOf(id.task) != Activity::kWorking; });
    if (working.empty()) return;
    const AttemptId& id = working[random_.Below(working.size())];
    const Job& job = driver_.job(id.task.job);
    const bool may_succeed = !job.WritesOutput(id.task.kind) || driver_.Grant(id);
    driver_.Report(node, id, may_succeed ? State::kSucceeded : State::kKilled);
    if (job.phase == JobPhase::kCommitting) engine().Published(job.id, OkStatus());
    driver_.Settle();
  }

  // The trackers obey orders to kill, and report their attempts. Returns what those that were killed had been doing.
  std::set<Activity> Pass(int ticks, bool loses_orders = false) {
    std::set<Activity> killed;
    for (int tick = 0; tick < ticks; ++tick) {
      for (const Command& command : std::exchange(driver_.commands, {})) {
        const int node = NodeOf(command.tracker);
        if (command.kind != Command::Kind::kKill || !alive_.contains(node) || (loses_orders && random_.OneIn(3))) continue;
        killed.insert(ActivityOf(command.attempt.task));
        driver_.Report(node, command.attempt, State::kKilled);
      }
      for (const int node : alive_) {
        driver_.Beat(node);
        for (const AttemptId& id : AttemptsOn(node)) driver_.Report(node, id, State::kRunning);
      }
      driver_.Pass(std::chrono::milliseconds(250));
    }
    return killed;
  }

  // Whether the node has these slots and this memory beside its attempts of at least the given activity.
  bool HasRoom(int node, Activity least, TaskKind kind, uint32_t slots, uint64_t memory) const {
    for (const AttemptId& id : AttemptsOn(node)) {
      if (ActivityOf(id.task) < least) continue;
      const JobSpec& spec = driver_.job(id.task.job).spec;
      if (id.task.kind == kind) slots += spec.task_cpus;
      memory += MemoryOf(spec);
    }
    return slots <= slots_ && memory <= kMemory;
  }

  size_t CountRunnable(const Job& job, TaskKind kind) const {
    if (kind == TaskKind::kReduce && job.maps_done < job.maps.size()) return 0;
    size_t runnable = 0;
    for (uint32_t index = 0; index < job.tasks(kind).size(); ++index) {
      const TaskId task{job.id, kind, index};
      if (!job.tasks(kind)[index].done && job.HasInput(task) && engine().running().OfTask(task).empty()) ++runnable;
    }
    return runnable;
  }

  Status CheckAtRest() {
    Pass(kTicksToRest);
    TUSK_TRY(engine().CheckInvariants());
    // The nodes on which a runnable task would fit if no task waited. Each large task may keep one of them free.
    std::set<int> withheld;
    size_t large_tasks = 0;
    for (const auto& [age, job] : driver_.table.unfinished()) {
      for (const TaskKind kind : {TaskKind::kMap, TaskKind::kReduce}) {
        if (CountRunnable(*job, kind) == 0) continue;
        const JobSpec& spec = job->spec;
        bool fits_beside_streams = false;
        for (const int node : alive_) {
          fits_beside_streams |= HasRoom(node, Activity::kEndless, kind, spec.task_cpus, MemoryOf(spec));
          if (HasRoom(node, Activity::kWorking, kind, spec.task_cpus, MemoryOf(spec))) withheld.insert(node);
        }
        if (fits_beside_streams && (spec.task_cpus > 1 || spec.task_memory > 0)) large_tasks += CountRunnable(*job, kind);
      }
    }
    Invariants check("the simulated cluster");
    check.Require(withheld.size() <= large_tasks, "no waiting task holds what a runnable one needs");
    for (const int node : alive_) {
      const auto works = [this](const AttemptId& id) { return ActivityOf(id.task) == Activity::kWorking; };
      check.Require(!withheld.contains(node) || std::ranges::any_of(AttemptsOn(node), works),
                    "a node is kept free only until tasks end that can end");
      for (const TaskKind kind : {TaskKind::kMap, TaskKind::kReduce}) {
        check.Require(HasRoom(node, Activity::kWaiting, kind, 0, 0), "no node is overcommitted");
      }
    }
    if (!random_.OneIn(5)) return check.status();
    // Preemption for a fair share may become due, and is a change.
    check.Require(Pass(2 * kTicksToRest) != std::set{Activity::kWaiting}, "no reducer is killed while nothing changes");
    return check.status();
  }

  Status Drain() {
    for (const auto& [age, job] : driver_.table.unfinished()) {
      if (job->spec.endless()) TUSK_TRY(engine().Kill(job->id, "on request"));
    }
    driver_.Settle();
    for (int round = 0; round < 500 && !driver_.table.unfinished().empty(); ++round) {
      for (const int node : alive_) FinishTask(node);
      Pass(1);
    }
    Invariants check("the simulated cluster");
    for (const auto& [age, job] : driver_.table.by_age()) {
      check.Require(job->spec.endless() || job->phase == JobPhase::kSucceeded, "every job but a stream succeeds");
    }
    return check.status();
  }

  Random random_;
  const int nodes_;
  const uint32_t slots_;
  std::set<int> alive_;
  EngineDriver driver_;
};

TEST(EngineInvariants, IncludeProgressWithMemoryLimitsPrioritiesStreamsAndLostNodes) {
  Random seeds(TestSeed());
  for (int run = 0; run < 100; ++run) ASSERT_EQ(ProgressSimulation(seeds()).Run(), OkStatus()) << "run " << run;
}

}  // namespace
}  // namespace tusk::mr::jobtracker

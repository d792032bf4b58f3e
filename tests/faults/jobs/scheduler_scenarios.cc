#include "tests/faults/jobs/scheduler_scenarios.h"

#include <array>
#include <cmath>

#include "common/base/try.h"
#include "tests/faults/jobs/simulated_cluster.h"

namespace tusk::mr::jobtracker {
namespace {

using std::chrono::seconds;
using SimulatedTask = SimulatedCluster::Task;

constexpr std::array kSimulatedKinds{TaskKind::kMap, TaskKind::kReduce};
constexpr std::array kSimulatedPriorities{"VERY_LOW", "LOW", "NORMAL", "HIGH", "VERY_HIGH"};

uint32_t DrawBetween(Random& random, uint32_t low, uint32_t high) {
  return low + static_cast<uint32_t>(random.Below(high - low + 1));
}

JobSpec StreamOf(uint32_t tasks) {
  JobSpec spec = SpecOf(tasks, 0);
  spec.max_attempts = kEndlessAttempts;
  return spec;
}

// Every user always has more work than the cluster can do.
class BusyUsers {
 public:
  explicit BusyUsers(Random& random)
      : random_(random), cluster_(random, static_cast<int>(DrawBetween(random, 6, 9)), 8, DrawQueuesAndUsers()) {}

  Status Run(double& worst) {
    for (const User& user : users_) {
      if (random_.OneIn(4)) Submit(user, StreamOf(1));
    }
    SubmitWork();
    for (int node = 0; node < cluster_.nodes(); ++node) cluster_.Restart(node);
    double total = 0;
    for (const TimePoint end = cluster_.now() + seconds(600); cluster_.now() < end; cluster_.Step()) {
      SubmitWork();
      if (random_.OneIn(150)) Disturb();
      for (const auto& [id, task] : cluster_.tasks()) {
        const double of_slots = static_cast<double>(task.spec->task_cpus) / cluster_.slots();
        const double of_memory =
            static_cast<double>(SimulatedCluster::MemoryOf(*task.spec)) / static_cast<double>(cluster_.memory());
        users_[static_cast<size_t>(task.spec->user[0] - 'a')].use += std::max(of_slots, of_memory);
        total += std::max(of_slots, of_memory);
      }
    }
    std::string shares;
    for (const User& user : users_) {
      shares += "\n" + user.queue + "/" + user.name + " had " + std::to_string(user.use / total) + " instead of " +
                std::to_string(user.fair_part);
      const double difference = std::abs(user.use / total / user.fair_part - 1);
      worst = std::max(worst, difference);
      cluster_.check.Require(difference <= 0.1, "each user gets within 10 % of the fair share");
    }
    cluster_.check.Require(total >= 0.7 * 1200 * cluster_.nodes(), "the cluster is busy");
    return cluster_.check.status().ok() ? OkStatus() : cluster_.Explain(Internal(cluster_.check.status().message() + shares));
  }

 private:
  struct User {
    std::string name, queue;
    double fair_part = 0, use = 0;
    Duration task_time{};
    uint32_t unstarted = 0;
  };

  std::string DrawQueuesAndUsers() {
    std::string queues;
    double weights = 0;
    for (uint32_t left = DrawBetween(random_, 1, 3); left > 0; --left) {
      const std::string queue = "q" + std::to_string(left);
      const double weight = DrawBetween(random_, 10, 30) / 10.0;
      queues += queue + ":weight=" + std::to_string(weight) + ";";
      weights += weight;
      const uint32_t users = DrawBetween(random_, 1, 3);
      for (uint32_t i = 0; i < users; ++i) {
        users_.push_back(
            {{static_cast<char>('a' + users_.size())}, queue, weight / users, 0, seconds(DrawBetween(random_, 2, 30))});
      }
    }
    for (User& user : users_) user.fair_part /= weights;
    return queues;
  }

  void Submit(const User& user, JobSpec spec) {
    spec.user = user.name;
    spec.queue = user.queue;
    cluster_.Submit(std::move(spec), user.task_time);
  }

  void SubmitWork() {
    for (const AttemptId& id : std::exchange(cluster_.launched, {})) {
      const JobSpec& spec = cluster_.table().Find(id.task.job)->spec;
      uint32_t& unstarted = users_[static_cast<size_t>(spec.user[0] - 'a')].unstarted;
      if (unstarted > 0) --unstarted;
    }
    for (User& user : users_) {
      while (user.unstarted < 80 * user.fair_part + 10) {
        JobSpec spec = SpecOf(DrawBetween(random_, 5, 60), 0);
        spec.priority = kSimulatedPriorities[random_.Below(kSimulatedPriorities.size())];
        if (random_.OneIn(3)) spec.task_memory = 100 * uint64_t{DrawBetween(random_, 1, 4)};
        if (random_.OneIn(4)) spec.task_cpus = 2;
        user.unstarted += static_cast<uint32_t>(spec.splits.size());
        Submit(user, std::move(spec));
      }
    }
  }

  // Node 0 comes and goes.
  void Disturb() {
    if (random_.OneIn(5)) return cluster_.FailOver();
    if (!cluster_.IsUp(0)) return cluster_.Restart(0);
    if (cluster_.IsDraining(0)) return cluster_.Undrain(0);
    return random_.OneIn(2) ? cluster_.Crash(0) : cluster_.Drain(0, seconds(60));
  }

  Random& random_;
  std::vector<User> users_;
  SimulatedCluster cluster_;
};

// A small cluster with limits, long and large tasks, streams, and frequent faults.
class ContendedCluster {
 public:
  explicit ContendedCluster(Random& random)
      : random_(random), cluster_(random, static_cast<int>(DrawBetween(random, 1, 4)), DrawBetween(random, 1, 4), "a; b") {}

  Status Run() { return cluster_.Explain(RunPhases()); }

 private:
  Status RunPhases() {
    for (int node = 0; node < cluster_.nodes(); ++node) cluster_.Restart(node);
    DefineQueues();
    cluster_.loses_kills = true;
    for (int event = 0; event < 40; ++event) {
      Disturb();
      TUSK_TRY(Pass(seconds(random_.OneIn(5) ? 30 : random_.Below(3))));
    }
    cluster_.loses_kills = false;
    TUSK_TRY(CheckAtRest());
    return FinishAll();
  }

  // The scheduler's patience is 5 s. The rest is for a dead node that is not known to be dead yet, and for lost orders.
  static constexpr seconds kReactionTime{25};

  Engine& engine() const { return cluster_.engine(); }
  const Queue& QueueOf(const JobSpec& spec) const { return *FindQueue(engine().queues(), spec.queue); }
  bool IsInService(int node) const { return cluster_.IsUp(node) && !cluster_.IsDraining(node); }

  void DefineQueues() {
    const std::string text = "a:min=" + std::to_string(random_.Below(4)) +
                             ",weight=" + std::to_string(DrawBetween(random_, 1, 3)) +
                             "; b:min=" + std::to_string(random_.OneIn(3) ? 1 : 0) +
                             (random_.OneIn(2) ? "" : ",max=" + std::to_string(DrawBetween(random_, 1, 4)));
    cluster_.check.Require(engine().DefineQueues(text).ok(), "queues can be changed");
    cluster_.Settle();
    since_.clear();
  }

  void Submit() {
    const bool is_stream = random_.OneIn(5);
    JobSpec spec =
        is_stream ? StreamOf(DrawBetween(random_, 1, 5)) : SpecOf(DrawBetween(random_, 1, 8), DrawBetween(random_, 0, 3));
    spec.user = std::array{"ann", "bob", "cy"}[random_.Below(3)];
    spec.queue = std::array{"default", "default", "a", "b"}[random_.Below(4)];
    spec.priority = kSimulatedPriorities[random_.Below(kSimulatedPriorities.size())];
    if (random_.OneIn(2)) spec.task_memory = 1 + random_.Below(cluster_.memory());
    if (random_.OneIn(6)) spec.task_cpus = static_cast<uint16_t>(DrawBetween(random_, 1, cluster_.slots()));
    cluster_.Submit(std::move(spec), seconds(random_.OneIn(2) ? 1000 : DrawBetween(random_, 1, 20)));
  }

  void Disturb() {
    const int node = static_cast<int>(random_.Below(static_cast<uint64_t>(cluster_.nodes())));
    const auto& jobs = cluster_.table().unfinished();
    switch (random_.Below(20)) {
      case 0: return cluster_.Crash(node);
      case 1: return cluster_.Drain(node, seconds(random_.Below(100)));
      case 2: return DefineQueues();
      case 3: since_.clear(); return cluster_.FailOver();
      case 4:
      case 5:
      case 6: return cluster_.Undrain(node);
      case 7:
      case 8:
      case 9: return cluster_.IsUp(node) && !random_.OneIn(3) ? void() : cluster_.Restart(node);
      default: break;
    }
    if (jobs.size() < 6) return Submit();
    static_cast<void>(engine().Kill(jobs.begin()->second->id, "on request"));
    cluster_.Settle();
  }

  template <class Predicate>
  uint32_t SlotsOf(TaskKind kind, const Predicate& counts) const {
    uint32_t slots = 0;
    for (const auto& [id, task] : cluster_.tasks())
      slots += id.task.kind == kind && counts(id, *task.spec) ? task.spec->task_cpus : 0;
    return slots;
  }
  uint32_t SlotsOfQueue(TaskKind kind, const std::string& queue) const {
    return SlotsOf(kind, [&queue](const AttemptId&, const JobSpec& spec) { return spec.queue == queue; });
  }

  uint32_t CountRunnable(const Job& job, TaskKind kind) const {
    if (job.phase != JobPhase::kRunning || (kind == TaskKind::kReduce && job.maps_done < job.maps.size())) return 0;
    uint32_t runnable = 0;
    for (uint32_t index = 0; index < job.tasks(kind).size(); ++index) {
      if (!job.tasks(kind)[index].done && engine().running().OfTask({job.id, kind, index}).empty()) ++runnable;
    }
    return runnable;
  }

  // Whether the job's queue has a right to its next tasks, and the tasks of queues without a minimum are in their way.
  bool IsOwedMinimum(const Job& job, TaskKind kind) const {
    const Queue& queue = QueueOf(job.spec);
    const uint32_t runnable = queue.min_slots == 0 ? 0 : CountRunnable(job, kind);
    const uint32_t needed = job.spec.endless() ? runnable : 1;
    if (runnable == 0 || SlotsOfQueue(kind, queue.name) + needed * job.spec.task_cpus > queue.min_slots) return false;
    const auto stays = [this](const AttemptId&, const SimulatedTask& task) { return QueueOf(*task.spec).min_slots > 0; };
    uint64_t room = 0, slots = 0, minimums = 0;
    for (int node = 0; node < cluster_.nodes(); ++node) {
      room += IsInService(node) ? cluster_.CountRoom(node, kind, job.spec, stays) : 0;
      slots += IsInService(node) ? cluster_.slots() : 0;
    }
    for (const Queue& one : engine().queues()) minimums += one.min_slots;
    return room >= needed && minimums <= slots;
  }

  // Returns whether a condition has held for too long.
  bool Persists(const std::string& key, bool holds) {
    if (holds) return cluster_.now() - since_.emplace(key, cluster_.now()).first->second > kReactionTime;
    since_.erase(key);
    return false;
  }

  void CheckJob(const Job& job, bool has_launched) {
    Invariants& check = cluster_.check;
    for (const TaskKind kind : kSimulatedKinds) {
      const std::string key = job.id + (kind == TaskKind::kMap ? " maps" : " reduces");
      check.Require(!Persists(key, !has_launched && IsOwedMinimum(job, kind)), "a queue gets its minimum");
      const bool waits = CountRunnable(job, kind) > 0 && (engine().running().CountOfJob(job.id, kind) == 0 || job.spec.endless());
      check.Require(!waits || engine().waiting_for_trackers() || !engine().WhyWaiting(job).empty(), "a waiting job has a reason");
    }
    const size_t running = engine().running().CountOfJob(job.id);
    const bool is_partial = job.spec.endless() && running > 0 && running < job.maps.size();
    check.Require(!Persists(job.id, is_partial && !has_launched), "a stream that lacks tasks gives its slots back");
  }

  void CheckDrain(int node) {
    const bool is_drained = engine().ProgressOfDrain(SimulatedCluster::NameOf(node), cluster_.wall_ms()).is_drained;
    const bool has_tasks = std::ranges::any_of(cluster_.tasks(), [node](const auto& task) { return task.second.node == node; });
    const bool is_needed = has_tasks || (cluster_.IsBeforeDeadline(node) && cluster_.HasNeededOutput(node));
    cluster_.check.Require(!is_drained || !is_needed, "a drained node has nothing that a job needs");
    const bool is_overdue = !is_drained && (!is_needed || !cluster_.IsBeforeDeadline(node));
    cluster_.check.Require(!Persists(SimulatedCluster::NameOf(node), is_overdue), "a drain ends, by its deadline at the latest");
  }

  Status Pass(Duration time) {
    for (const TimePoint end = cluster_.now() + time; cluster_.now() <= end;) {
      cluster_.launched.clear();
      cluster_.Step();
      std::set<std::string> launching_queues;
      for (const AttemptId& id : cluster_.launched) CheckMaximum(id, launching_queues);
      for (const auto& [age, job] : cluster_.table().unfinished()) CheckJob(*job, launching_queues.contains(job->spec.queue));
      for (int node = 0; node < cluster_.nodes(); ++node) {
        if (cluster_.IsDraining(node)) CheckDrain(node);
        if (!cluster_.IsDraining(node)) since_.erase(SimulatedCluster::NameOf(node));
      }
      TUSK_TRY(cluster_.check.status());
    }
    return engine().CheckInvariants();
  }

  void CheckMaximum(const AttemptId& launched, std::set<std::string>& launching_queues) {
    const JobSpec& spec = cluster_.table().Find(launched.task.job)->spec;
    launching_queues.insert(spec.queue);
    if (launched.task.kind != TaskKind::kMap || !cluster_.tasks().contains(launched)) return;
    const uint32_t most = std::max<uint32_t>(QueueOf(spec).max_slots, spec.task_cpus);
    cluster_.check.Require(SlotsOfQueue(TaskKind::kMap, spec.queue) <= most, "a queue stays within its maximum");
  }

  void CheckWaitingMaps(const Job& job, bool large_task_waits) {
    const JobSpec& spec = job.spec;
    const uint32_t needed = spec.endless() ? CountRunnable(job, TaskKind::kMap) : 1;
    uint64_t room = 0;
    for (int node = 0; node < cluster_.nodes(); ++node)
      room += IsInService(node) ? cluster_.CountFreeRoom(node, TaskKind::kMap, spec) : 0;
    const bool is_capped = SlotsOfQueue(TaskKind::kMap, spec.queue) + needed * spec.task_cpus > QueueOf(spec).max_slots;
    cluster_.check.Require(room < needed || is_capped || large_task_waits, "free room is withheld only for a large task");
    const auto of_user = [&](const std::string& user) {
      return [&, user](const AttemptId&, const JobSpec& other) { return other.queue == spec.queue && other.user == user; };
    };
    if (spec.endless() || is_capped || spec.task_cpus > 1 || spec.task_memory > 0) return;
    if (SlotsOf(TaskKind::kMap, of_user(spec.user)) > 0) return;
    for (const auto& [id, task] : cluster_.tasks()) {
      if (id.task.kind != TaskKind::kMap || task.spec->endless() || task.spec->queue != spec.queue || !IsInService(task.node))
        continue;
      // A task that was killed twice is spared for a while.
      if (cluster_.table().Find(id.task.job)->Find(id.task)->ended.size() >= 2) continue;
      cluster_.check.Require(SlotsOf(TaskKind::kMap, of_user(task.spec->user)) < 2, "no user of a queue shuts out another");
    }
  }

  Status CheckAtRest() {
    cluster_.is_frozen = true;
    // Drains reach their deadlines, and each preemption may make another one overdue.
    TUSK_TRY(Pass(seconds(60)));
    int periods = 0;
    do {
      cluster_.killed.clear();
      TUSK_TRY(Pass(seconds(45)));
    } while (!cluster_.killed.empty() && ++periods < 10);
    cluster_.check.Require(cluster_.killed.empty(), "preemption comes to an end");
    const auto& jobs = cluster_.table().unfinished();
    const bool large_task_waits = std::ranges::any_of(jobs, [this](const auto& aged) {
      const Job& job = *aged.second;
      const bool is_large = !job.spec.endless() && (job.spec.task_cpus > 1 || job.spec.task_memory > 0);
      return is_large && CountRunnable(job, TaskKind::kMap) + CountRunnable(job, TaskKind::kReduce) > 0;
    });
    for (const auto& [age, job] : jobs) {
      if (CountRunnable(*job, TaskKind::kMap) > 0) CheckWaitingMaps(*job, large_task_waits);
    }
    cluster_.is_frozen = false;
    return cluster_.check.status();
  }

  Status FinishAll() {
    for (const auto& [age, job] : cluster_.table().unfinished()) {
      if (job->spec.endless()) TUSK_TRY(engine().Kill(job->id, "on request"));
    }
    cluster_.Undrain(0);
    if (!cluster_.IsUp(0)) cluster_.Restart(0);
    cluster_.is_hurried = true;
    for (int step = 0; step < 500 && !cluster_.table().unfinished().empty(); ++step) cluster_.Step();
    cluster_.check.Require(cluster_.table().unfinished().empty(), "every job ends");
    for (const auto& [age, job] : cluster_.table().by_age())
      cluster_.check.Require(job->failed_attempts == 0, "no attempt fails");
    return cluster_.check.status();
  }

  Random& random_;
  SimulatedCluster cluster_;
  std::map<std::string, TimePoint> since_;
};

}  // namespace

Status SimulateBusyUsers(Random& random, double& worst) { return BusyUsers(random).Run(worst); }

Status SimulateContendedCluster(Random& random) { return ContendedCluster(random).Run(); }

Status SimulateUrgentJob(Random& random) {
  SimulatedCluster cluster(random, static_cast<int>(DrawBetween(random, 1, 3)), DrawBetween(random, 1, 2), "");
  for (int node = 0; node < cluster.nodes(); ++node) cluster.Restart(node);
  JobSpec spec = SpecOf(100, 0);
  spec.user = "ann";
  for (uint32_t jobs = DrawBetween(random, 1, 12); jobs > 0; --jobs) {
    spec.priority = kSimulatedPriorities[random.Below(4)];
    cluster.Submit(spec, seconds(DrawBetween(random, 2, 20)));
  }
  for (uint32_t steps = DrawBetween(random, 2, 40); steps > 0; --steps) cluster.Step();
  cluster.launched.clear();
  spec.splits.resize(1);
  spec.priority = "VERY_HIGH";
  const std::string urgent = cluster.Submit(spec, seconds(1));
  while (cluster.launched.empty()) {
    cluster.killed.clear();
    cluster.Step();
    // A slot that another job has taken by preemption was never free.
    if (cluster.launched.size() == cluster.killed.size())
      std::erase_if(cluster.launched, [&](const AttemptId& id) { return id.task.job != urgent; });
  }
  cluster.check.Require(cluster.launched.front().task.job == urgent, "an urgent job gets the next free slot");
  return cluster.check.status();
}

}  // namespace tusk::mr::jobtracker

#include "tests/faults/jobs/simulated_cluster.h"

namespace tusk::mr::jobtracker {

SimulatedCluster::SimulatedCluster(Random& random, int nodes, uint32_t slots, const std::string& queues)
    : random_(random), nodes_(nodes), slots_(slots) {
  driver_.queues = ParseQueues(queues).value();
  driver_.memory = memory();
  driver_.locality_wait = std::chrono::milliseconds(200 * random_.Below(2));
  driver_.Start();
}

std::string SimulatedCluster::Submit(JobSpec spec, Duration task_time) {
  spec.output = "/out" + std::to_string(jobs_.size());
  JobSpec kept = spec;
  kept.splits = {};
  for (Split& split : spec.splits) split.hosts = {"host" + std::to_string(random_.Below(static_cast<uint64_t>(nodes_)))};
  std::string id = driver_.Submit(std::move(spec));
  jobs_.emplace(id, std::pair(std::move(kept), task_time));
  Settle();
  return id;
}

void SimulatedCluster::Start(int node, const AttemptId& id) {
  if (!IsUp(node)) return engine().LaunchFailed(NameOf(node), {id}, Unavailable("nothing listens there"));
  const auto& [spec, time] = jobs_.at(id.task.job);
  check.Require(!IsDraining(node), "a draining node gets no task");
  check.Require(CountFreeRoom(node, id.task.kind, spec) > 0, "no node is overcommitted");
  const Duration own_time = time * static_cast<int64_t>(75 + random_.Below(50)) / 100;
  tasks_[id] = {node, wall_ms(), spec.endless() ? TimePoint::max() : now() + own_time, &spec};
  launched.push_back(id);
}

void SimulatedCluster::Kill(int node, const AttemptId& id) {
  if (!tasks_.contains(id) || (loses_kills && random_.OneIn(8))) return;
  const Job& job = driver_.job(id.task.job);
  const bool is_needed = !job.Find(id.task)->done;
  // A reducer that waits may still give way to its queue's maximum.
  const bool is_protected = is_needed && !job.spec.endless() && id.task.kind == TaskKind::kMap;
  check.Require(!is_protected || !IsBeforeDeadline(node), "a draining node keeps its maps until the deadline");
  if (is_needed) killed.push_back(id);
  tasks_.erase(id);
  driver_.Report(node, id, State::kKilled);
}

void SimulatedCluster::CheckStreamsStartWhole(const std::vector<Command>& commands) {
  for (const Command& command : commands) {
    const Job& job = driver_.job(command.attempt.task.job);
    if (command.kind != Command::Kind::kLaunch || !job.spec.endless()) continue;
    // Another of its tasks may have been lost at the same moment.
    const bool is_whole =
        engine().running().CountOfJob(job.id) == job.maps.size() || job.killed_attempts != killed_before_[job.id];
    check.Require(is_whole, "a stream starts all of its tasks or none");
  }
  for (const auto& [age, job] : table().unfinished()) killed_before_[job->id] = job->killed_attempts;
}

void SimulatedCluster::Settle() {
  driver_.Settle();
  while (!driver_.commands.empty() || !driver_.work.empty()) {
    const std::vector<Command> commands = std::exchange(driver_.commands, {});
    CheckStreamsStartWhole(commands);
    for (const JobWork& work : std::exchange(driver_.work, {})) {
      if (work.kind == JobWork::Kind::kPublish) engine().Published(work.job, OkStatus());
      if (work.kind == JobWork::Kind::kCleanUp)
        std::erase_if(tasks_, [&](const auto& task) { return task.first.task.job == work.job; });
    }
    for (const Command& command : commands) {
      if (command.kind == Command::Kind::kLaunch) Start(NodeOf(command.tracker), command.attempt);
    }
    for (const Command& command : commands) {
      if (command.kind == Command::Kind::kKill) Kill(NodeOf(command.tracker), command.attempt);
    }
    driver_.Settle();
  }
}

void SimulatedCluster::Finish(const AttemptId& id) {
  const Job& job = driver_.job(id.task.job);
  if (!tasks_.contains(id) || (id.task.kind == TaskKind::kReduce && job.maps_done < job.maps.size())) return;
  const bool writes = job.WritesOutput(id.task.kind), may_succeed = !writes || driver_.Grant(id);
  const int node = tasks_.extract(id).mapped().node;
  if (!writes) outputs_[node].push_back(id);
  driver_.Report(node, id, may_succeed ? State::kSucceeded : State::kKilled);
  Settle();
}

void SimulatedCluster::Step() {
  std::vector<AttemptId> due;
  for (const auto& [id, task] : tasks_) {
    if (!is_frozen && (task.end <= now() || (is_hurried && !task.spec->endless()))) due.push_back(id);
  }
  for (const AttemptId& id : due) Finish(id);
  for (const int node : up_) engine().Heartbeat(NameOf(node), driver_.instance_of[node], {}, now());
  driver_.clock.Advance(kStep);
  engine().Tick(now(), wall_ms());
  Settle();
}

void SimulatedCluster::Crash(int node) {
  up_.erase(node);
  outputs_.erase(node);
  std::erase_if(tasks_, [node](const auto& task) { return task.second.node == node; });
}

void SimulatedCluster::Restart(int node) {
  Crash(node);
  up_.insert(node);
  driver_.instance_of[node] = random_();
  // The ends of the old attempts are in the journal before the next round, as a round would find their slots taken.
  engine().Register(driver_.Info(node, slots_), {}, {}, now(), wall_ms());
  driver_.Commit(engine().TakeFacts());
  Settle();
}

void SimulatedCluster::FailOver() {
  driver_.Start();
  for (const int node : up_) {
    std::vector<AttemptId> running;
    RegistrationDetails details;
    for (const auto& [id, task] : tasks_) {
      if (task.node != node) continue;
      running.push_back(id);
      details.running_ms.push_back(wall_ms() - task.started_ms);
    }
    engine().Register(driver_.Info(node, slots_), running, outputs_[node], now(), wall_ms(), details);
    driver_.Settle();
    for (const AttemptId& id : running) driver_.Report(node, id, State::kRunning);
  }
  Settle();
}

void SimulatedCluster::Drain(int node, Duration timeout) {
  const int64_t timeout_ms = std::chrono::duration_cast<std::chrono::milliseconds>(timeout).count();
  if (!engine().OrderDrain(NameOf(node), wall_ms() + timeout_ms, wall_ms()).ok()) return;
  driver_.Commit(engine().TakeFacts());
  deadlines_[node] = now() + timeout;
  Settle();
}

void SimulatedCluster::Undrain(int node) {
  if (deadlines_.erase(node) == 0) return;
  check.Require(engine().EndDrain(NameOf(node)).ok(), "a drain can be ended");
  Settle();
}

bool SimulatedCluster::HasNeededOutput(int node) const {
  const auto is_needed = [this](const AttemptId& id) {
    const Job& job = driver_.job(id.task.job);
    return job.phase == JobPhase::kRunning && job.Find(id.task)->done && job.Find(id.task)->winner == id.attempt;
  };
  return outputs_.contains(node) && std::ranges::any_of(outputs_.at(node), is_needed);
}

}  // namespace tusk::mr::jobtracker

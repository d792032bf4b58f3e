#include "mapreduce/jobtracker/shell.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "common/observe/logging.h"

namespace tusk::mr::jobtracker {

Status TermEnded() { return Unavailable("the JobTracker is stopping, or no longer leads; try again"); }

Shell::Shell(LoopThread& loop, const Clock& clock, Engine& engine, coordination::MasterGroup& group, LogIndex applied,
             TrackerLinks& links, JobFinisher& finisher, std::string staging)
    : loop_(loop),
      clock_(clock),
      engine_(engine),
      group_(group),
      links_(links),
      finisher_(finisher),
      staging_(std::move(staging)),
      applied_(applied) {}

void Shell::Append(Fact fact) {
  const bool is_submission = std::holds_alternative<Submitted>(fact);
  const bool is_report = std::holds_alternative<TaskSucceeded>(fact);
  const Result<LogIndex> index = group_.Append(Encode(Entry{clock_.WallMillis(), std::move(fact)}));
  if (index.ok()) {
    newest_ = *index;
    return;
  }
  if (index.status().code() == Code::kNotLeader) return Stop();
  LOG(WARNING) << "cannot journal: " << index.status();
  // The senders of these two get the error. Any other fact is decided only once, so a new term must derive it again.
  if (is_submission || is_report) {
    append_failure_ = index.status();
    return;
  }
  Stop();
}

LogIndex Shell::Pump() {
  if (!stopping_ && !group_.serving()) Stop();
  if (stopping_) return newest_;
  engine_.AssignSlots(clock_.Now(), clock_.WallMillis());
  append_failure_ = OkStatus();
  for (Fact& fact : engine_.TakeFacts()) {
    Append(std::move(fact));
    if (stopping_) return newest_;
  }
  for (const Command& command : engine_.TakeCommands()) {
    const Tracker* tracker = engine_.trackers().Find(command.tracker);
    if (tracker != nullptr) links_.Send(command, {tracker->host, tracker->rpc_port});
  }
  for (const JobWork& work : engine_.TakeWork()) Do(work);
  for (const std::string& job : engine_.TakeChanged()) Wake(job);
  return newest_;
}

void Shell::Wake(const std::string& id) {
  if (auto woken = awaiting_change_.extract(id)) woken.mapped().wakeup->NotifyAll();
  const auto reducers = awaiting_events_.find(id);
  if (reducers == awaiting_events_.end()) return;
  const Job* job = engine_.table().Find(id);
  if (job != nullptr && job->phase == JobPhase::kRunning && job->events.size() == reducers->second.events) return;
  reducers->second.wakeup->NotifyAll();
  awaiting_events_.erase(reducers);
}

void Shell::Applied(LogIndex index) {
  applied_ = index;
  while (!awaiting_index_.empty() && awaiting_index_.begin()->first <= index) {
    awaiting_index_.begin()->second.NotifyAll();
    awaiting_index_.erase(awaiting_index_.begin());
  }
  Pump();
}

void Shell::Do(const JobWork& work) {
  const Job* job = engine_.table().Find(work.job);
  if (job == nullptr) return;
  const observe::LogFields fields({{"job", work.job}});
  if (work.kind == JobWork::Kind::kPublish) {
    LOG(INFO) << work.job << ": all tasks are done, publishing " << job->spec.output;
    finisher_.Publish(PublicationOf(*job, engine_.epoch(), staging_), work.is_inherited);
    return;
  }
  LOG_IF(INFO, !work.is_inherited) << work.job << " has ended: " << JobPhaseName(job->phase)
                                   << (job->failure.empty() ? "" : ", " + job->failure);
  std::vector<net::Endpoint> trackers;
  for (const std::string& name : work.trackers) {
    const Tracker* tracker = engine_.trackers().FindAlive(name);
    if (tracker != nullptr) trackers.push_back({tracker->host, tracker->rpc_port});
  }
  // The publication of a job that succeeded has deleted its staging tree.
  finisher_.CleanUp(work.job, job->spec.user, std::move(trackers),
                    job->phase == JobPhase::kSucceeded ? "" : staging_ + "/jobs/" + work.job);
  if (job_ended_ && !work.is_inherited) job_ended_(work.job, newest_);
}

Task<Status> Shell::PumpAndWait() {
  const LogIndex index = Pump();
  if (stopping_) co_return TermEnded();
  if (!append_failure_.ok()) co_return append_failure_;
  co_return co_await WaitApplied(index);
}

Task<Status> Shell::WaitApplied(LogIndex index) {
  // Entries that are applied after the term has ended may be another leader's, so applied_ no longer grows then.
  while (applied_ < index) {
    if (stopping_) co_return TermEnded();
    Wakeup& wakeup = awaiting_index_.try_emplace(index, loop_.context()).first->second;
    const bool notified = co_await wakeup.WaitUntil(TimePoint::max());
    if (!notified) co_return TermEnded();
  }
  co_return OkStatus();
}

Task<bool> Shell::WaitAmong(WaitersByJob& all, std::string id, TimePoint deadline) {
  const Job* job = engine_.table().Find(id);
  if (stopping_ || job == nullptr) co_return false;
  Waiters& waiters = all[id];
  if (waiters.wakeup == nullptr) waiters = Waiters{std::make_shared<Wakeup>(loop_.context()), job->events.size()};
  const auto wakeup = waiters.wakeup;  // notified and dropped by Pump; this wait keeps it alive
  co_return co_await wakeup->WaitUntil(deadline);
}

Task<bool> Shell::WaitForChange(std::string job, TimePoint deadline) {
  return WaitAmong(awaiting_change_, std::move(job), deadline);
}

Task<bool> Shell::WaitForMapEvents(std::string job, TimePoint deadline) {
  return WaitAmong(awaiting_events_, std::move(job), deadline);
}

Task<void> Shell::OutgrowFence(uint64_t now_s) {
  const Status confirmed = co_await group_.AwaitCurrent();
  if (!confirmed.ok() || stopping_ || !group_.serving()) co_return;
  LOG(WARNING) << "the NameNode has seen a higher epoch than " << engine_.epoch() << ", so the job journal is an old copy";
  group_.RaiseTerm(std::max(now_s, engine_.epoch() + 1));
}

void Shell::Stop() {
  stopping_ = true;
  for (WaitersByJob* all : {&awaiting_change_, &awaiting_events_}) {
    for (auto& [job, waiters] : std::exchange(*all, {})) waiters.wakeup->NotifyAll();
  }
  for (auto& [index, wakeup] : std::exchange(awaiting_index_, {})) wakeup.NotifyAll();
}

}  // namespace tusk::mr::jobtracker

#include "mapreduce/jobtracker/leadership.h"

#include <glog/logging.h>

#include <algorithm>

#include "common/base/try.h"
#include "mapreduce/jobtracker/staging.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr std::chrono::milliseconds kStagingPause{100};  // until the DFS answers
constexpr std::chrono::milliseconds kRightsPause{1000};  // until somebody has given the right to make the staging folder
constexpr std::chrono::milliseconds kStagingCheckInterval{5'000};
constexpr uint64_t kEpochLeewaySeconds = 3600;
constexpr std::chrono::milliseconds kTrackerWaitPause{100};

Engine::Options InEpoch(Engine::Options options, Term term) {
  options.epoch = term;
  return options;
}

uint64_t WallSeconds(const Clock& clock) { return static_cast<uint64_t>(clock.WallMillis() / 1000); }

}  // namespace

Leadership::Leadership(const MasterContext& context, Term term, JobTable& table, LogIndex applied)
    : context_(context),
      // The ids must differ from all earlier ones, also when the clock went back, or is behind that of the leader before.
      identifier_(std::max(WallSeconds(context.clock), table.identifier() + 1)),
      tasks_(context.loop),
      engine_(InEpoch(context.engine, term), table),
      links_(tasks_, context.client, term,
             [this](const std::string& tracker, const std::vector<AttemptId>& attempts, const Status& why) {
               engine_.LaunchFailed(tracker, attempts, why);
               shell_.Pump();
             }),
      finisher_(tasks_, context.pool, links_, context.source, {context.group.cluster_id(), term}, ListenToFinisher()),
      shell_(context.loop, context.clock, engine_, context.group, applied, links_, finisher_, context.engine.staging),
      keeper_(context.history, context.loop, context.clock, context.pool, shell_, context.source),
      service_(context.service, identifier_, context.loop, shell_, context.pool, context.source, context.access),
      admin_(shell_, context.pool, context.access, context.datanodes) {}

JobFinisher::Listener Leadership::ListenToFinisher() {
  JobFinisher::Listener listener;
  listener.published = [this](const std::string& job, const Status& status) {
    engine_.Published(job, status);
    shell_.Pump();
  };
  listener.fenced = [this] {
    // No journal has an epoch above the clock, so new terms would not help against one, and would disturb all other jobs.
    const uint64_t now_s = WallSeconds(context_.clock);
    if (engine_.epoch() + kEpochLeewaySeconds > now_s) return false;
    tasks_.Spawn(shell_.OutgrowFence(now_s));
    return true;
  };
  return listener;
}

void Leadership::Begin(const TrackerTable& known) {
  shell_.OnJobEnded([this](const std::string& job, LogIndex last) {
    keeper_.Ended(job, last);
    if (const Job* ended = engine_.table().Find(job)) context_.figures.Ended(*ended);
  });
  engine_.Propose(engine_.table().CarryOver(identifier_));
  engine_.Begin(context_.clock.Now());
  shell_.Pump();
  for (const auto& [name, tracker] : known.all()) tasks_.Spawn(Announce(name, {tracker.host, tracker.rpc_port}));
  tasks_.Spawn(KeepStagingOpen());
  tasks_.Spawn(KeepHistoryForever());
  tasks_.Spawn(admin_.FollowDataNodesForever());
}

Task<void> Leadership::Announce(std::string tracker, net::Endpoint endpoint) {
  const Status told = co_await links_.AnnounceEpoch(std::move(endpoint));
  if (told.code() == Code::kUnavailable) engine_.Unreachable(tracker, context_.clock.Now());
}

// The history of jobs from earlier terms names their TaskTrackers: these register first.
Task<void> Leadership::KeepHistoryForever() {
  while (engine_.waiting_for_trackers()) {
    const Status slept = co_await SleepFor(kTrackerWaitPause);
    if (!slept.ok()) co_return;
  }
  std::vector<EndedJob> ended;
  for (const auto& [index, job] : engine_.table().by_age()) {
    if (IsFinished(job->phase)) ended.push_back({job->id, job->finished_ms});
  }
  co_await keeper_.RunForever(std::move(ended));
}

// Runs on the pool.
Status Leadership::SweepStaging() {
  // A request would wait for a NameNode that is down, and a stop would wait for that request.
  if (!context_.reach_namenode().ok()) return OkStatus();
  const std::string& staging = context_.engine.staging;
  TUSK_ASSIGN(auto fs, context_.source(""));
  if (!IsStagingIntact(*fs, staging)) return context_.service.repair_staging();
  DeleteAbandonedJobDirectories(*fs, staging, [this, &staging](const std::string& id) {
    const auto [is_abandoned, owner] = context_.loop.CallBlocking([&] {
      const Job* job = engine_.table().Find(id);
      return std::pair(service_.IsAbandonedId(id),
                       job != nullptr && IsFinished(job->phase) ? std::optional(job->spec.user) : std::nullopt);
    });
    // An attempt that was still running at the end of its job can create the job's directory again.
    if (owner) {
      if (const auto own_fs = context_.source(*owner); own_fs.ok()) DeleteLeftAttempts(**own_fs, staging, id);
    }
    return is_abandoned;
  });
  return OkStatus();
}

Task<void> Leadership::KeepStagingOpen() {
  bool was_open = false, has_warned = false;
  for (;;) {
    const Status opened =
        co_await context_.pool.Run([this, was_open] { return was_open ? SweepStaging() : context_.service.repair_staging(); });
    const bool away = IsRetryable(opened.code()) || opened.code() == Code::kDeadlineExceeded;
    if (!away) {
      is_staging_prepared_ = true;
      was_open = opened.ok();
      LOG_IF(WARNING, !was_open && !has_warned)
          << "other users than this JobTracker's may not be able to submit jobs: " << opened << "; let the superuser make "
          << context_.engine.staging << " with mode 1777, or /tmp";
      has_warned = !was_open;
    }
    const auto pause = was_open ? kStagingCheckInterval : away ? kStagingPause : kRightsPause;
    const Status slept = co_await SleepFor(pause);
    if (!slept.ok()) co_return;
  }
}

}  // namespace tusk::mr::jobtracker

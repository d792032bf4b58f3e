#include "workflow/daemon/attempt_executor.h"

#include <glog/logging.h>

#include <atomic>
#include <thread>
#include <utility>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/protocol/settings.h"
#include "mapreduce/protocol/sha256.h"
#include "workflow/client/run_files.h"
#include "workflow/daemon/input_versions.h"
#include "workflow/protocol/settings.h"
#include "workflow/steps/commit_fence.h"
#include "workflow/steps/step_program.h"

namespace tusk::flow {
namespace {

using mr::wire::JobState;

// An order to stop is noticed within this time.
constexpr std::chrono::milliseconds kJobPatience{250};
constexpr std::chrono::milliseconds kOutagePause{200};
constexpr uint64_t kMaxOutcomeBytes = 4 << 20;

// The names have the step's index, so that a scheduler whose directory was restored cannot take one step's result for another's.
AttemptPaths PathsOf(const Order& order, const std::string& flow_directory) {
  const std::string run = flow_directory + "/" + RunDirectoryName(*order.run) + "/";
  const std::string step = run + "step" + std::to_string(order.step) + "-";
  const std::string commit = step + std::to_string(order.run->steps[order.step].commit_id);
  return {run + LogName(order.id), step + std::to_string(order.id) + ".result", commit + ".commits",
          commit + "-" + std::to_string(order.run->reruns) + ".jobs"};
}

std::string TokenOf(const std::string& result_path) {
  mr::Sha256 digest;
  digest.Add(std::as_bytes(std::span(result_path)));
  return digest.HexDigest();
}

StepResult FailureOf(const Status& error) { return {.state = StepState::kFailed, .message = error.message()}; }

}  // namespace

// One thread at a time works on it, except that any may ask it to stop.
class AttemptExecution : public std::enable_shared_from_this<AttemptExecution> {
 public:
  AttemptExecution(const ClusterAccess& cluster, std::shared_ptr<RunEvents> events, Order order, const std::string& directory,
                   bool is_inherited)
      : cluster_(cluster),
        events_(std::move(events)),
        order_(std::move(order)),
        paths_(PathsOf(order_, directory)),
        token_(TokenOf(paths_.result)),
        is_inherited_(is_inherited) {}

  // A step that executes nothing does not wait for the threads of others.
  void Start() {
    cluster_.short_work.Submit([self = shared_from_this()] {
      auto action = self->Persist([&] { return self->Prepare(); });
      if (!action.ok() || (*action && (*action)->kind == Action::Kind::kNone)) {
        if (!self->is_taken_.exchange(true)) self->Report(action.ok() ? (*action)->result : FailureOf(action.status()));
        return;
      }
      self->cluster_.steps.Submit([self, ready = *std::move(action)] {
        if (self->is_taken_.exchange(true)) return;
        self->action_ = ready;
        self->Execute();
      });
    });
  }

  void Stop() {
    is_stopping_ = true;
    if (!is_taken_.exchange(true)) cluster_.short_work.Submit([self = shared_from_this()] { self->Execute(); });
  }

 private:
  // Repeats `call` for as long as it fails with an outage. Errors: kCancelled if the term has ended.
  template <class Call>
  std::invoke_result_t<Call> Persist(Call call) const {
    for (bool has_told = false; !events_->has_term_ended(); std::this_thread::sleep_for(kOutagePause)) {
      auto result = call();
      if (!IsPassing(result.status())) return result;
      if (!std::exchange(has_told, true)) LOG(WARNING) << JobName() << " waits for the cluster: " << result.status();
    }
    return Cancelled("this scheduler no longer leads");
  }

  std::string JobName() const {
    return "flow " + order_.key.flow + " " + FormatTime(order_.key.time_s, *order_.flow->options.zone) + " " +
           order_.flow->steps[order_.step].name;
  }

  Result<Action> Resolve(dfs::FileSystem& files) const {
    DfsView view(files);
    return order_.flow->Resolve(order_.step,
                                {order_.key.flow, order_.owner, order_.run.get(), Clock::System().WallMillis(), &view});
  }

  // Returns nullopt for an attempt that has begun: its condition is not evaluated again, because the step may have changed the answer.
  Result<std::optional<Action>> Prepare() const {
    TUSK_ASSIGN(const auto files, cluster_.users.Find(order_.owner));
    if (is_inherited_) {
      TUSK_ASSIGN(const auto job, cluster_.jobs.Find(token_));
      TUSK_ASSIGN(const bool has_log, files->Exists(paths_.log));
      if (job) return std::optional<Action>();
      if (has_log) return ResolveLostAttempt(*files);
    }
    TUSK_ASSIGN(Action action, Resolve(*files));
    return std::optional(std::move(action));
  }

  // The JobTracker does not know the job, as after a restore. If it has left no result, a new task finds out what has happened.
  Result<std::optional<Action>> ResolveLostAttempt(dfs::FileSystem& files) const {
    Result<Action> action = Resolve(files);
    if (IsPassing(action.status())) return action.status();
    if (!action.ok() || action->kind == Action::Kind::kNone) return std::optional<Action>();
    return std::optional(*std::move(action));
  }

  void Execute() {
    const auto result = Persist([this] { return FollowJob(); });
    Report(result.ok() ? *result : FailureOf(result.status()));
  }

  void Report(const StepResult& result) const {
    if (events_->has_term_ended()) return;
    events_->Post([key = order_.key, id = order_.id, result](Scheduler& scheduler, int64_t now_ms) {
      scheduler.StepEnded(key, id, result, now_ms);
    });
  }

  Result<std::string> Submit(dfs::FileSystem& files) {
    const config::Config& config = cluster_.config;
    TUSK_TRY(mr::PrepareUserStaging(files, config.Get(mr::kStagingDir)).status());
    TUSK_ASSIGN(auto binary, mr::UploadBinary(files, cluster_.programs + "/tusk_step", config.Get(mr::kStagingDir)));
    StepTask task{*action_, order_.id, paths_, cluster_.programs, config.Get(mr::kJobTrackerAddress), config.Get(kStepLogBytes)};
    task.action.environment["TUSK_SCHEDULER_ADDRESS"] = config.Get(kSchedulerAddress);
    // Commands and SQL sessions are in the flow's zone, unless the step sets these itself.
    for (const char* const name : {"TZ", "PGTZ"}) task.action.environment.emplace(name, order_.flow->options.zone->name());
    if (!order_.umask.empty()) task.action.environment.emplace("TUSK_DFS_UMASK", order_.umask);
    return cluster_.jobs.Submit(token_,
                                {JobName(), order_.owner, action_->queue, paths_.result, std::move(binary), ArgumentsOf(task)});
  }

  // Returns nullopt if the attempt has no job, and will get none.
  Result<std::optional<std::string>> FindOrSubmit(dfs::FileSystem& files) {
    if (action_ && !is_stopping_) {
      auto id = Submit(files);
      if (id.ok()) return std::optional(*std::move(id));
      // The output exists: the job has ended long ago, or an earlier leader has stopped the attempt.
      if (id.status().code() != Code::kAlreadyExists) return id.status();
    }
    TUSK_ASSIGN(auto id, cluster_.jobs.Find(token_));
    if (id) return id;
    // An earlier leader that still tries to submit is refused from here on.
    TUSK_TRY(files.Mkdirs(paths_.result));
    return cluster_.jobs.Find(token_);
  }

  Result<StepResult> FollowJob() {
    TUSK_ASSIGN(const auto files, cluster_.users.Find(order_.owner));
    TUSK_ASSIGN(const auto id, FindOrSubmit(*files));
    JobLink::Job job{.id = id.value_or(""), .failure = "the JobTracker no longer knows it"};
    if (id)
      events_->Post([key = order_.key, attempt = order_.id, name = *id](Scheduler& scheduler, int64_t) {
        scheduler.StepSubmitted(key, attempt, name);
      });
    for (bool is_killed = false; id && !job.has_ended();) {
      if (events_->has_term_ended()) return Cancelled("this scheduler no longer leads");
      Status status = is_stopping_ && !std::exchange(is_killed, true) ? cluster_.jobs.Kill(*id) : OkStatus();
      if (status.ok()) {
        auto changed = cluster_.jobs.AwaitChange(job, kJobPatience);
        status = changed.status();
        if (changed.ok()) job = *std::move(changed);
      }
      // The next round submits it again, and its task finds out what has happened.
      if (status.code() == Code::kNotFound) return Unavailable("the JobTracker has lost " + *id);
      TUSK_TRY(status);
    }
    const auto outcome = dfs::ReadWholeFile(*files, paths_.result + "/part-m-00000", kMaxOutcomeBytes);
    if (outcome.status().code() == Code::kNotFound) return Settle(*files, job);
    TUSK_TRY(outcome.status());
    return DecodeOutcome(*outcome);
  }

  // Ends all that a task without a result has started, and then finds out whether it has committed.
  Result<StepResult> Settle(dfs::FileSystem& files, const JobLink::Job& job) {
    TUSK_ASSIGN(const auto markers, TakeCommitMarkers(files, paths_.commits, {order_.id, UINT32_MAX, UINT32_MAX}));
    TUSK_ASSIGN(const auto children, cluster_.jobs.RecordedJobs(files, paths_.submissions));
    for (const JobLink::Job& child : children) {
      if (!child.has_ended()) TUSK_TRY(cluster_.jobs.Kill(child.id));
    }
    TUSK_ASSIGN(const auto effects, markers.List(files));
    if (effects.contains(kSqlEffect) || effects.contains(kImportStepEffect)) {
      const Result<Action> action = action_ ? Result<Action>(*action_) : Resolve(files);
      if (IsPassing(action.status())) return action.status();
      if (action.ok() && effects.contains(FinalEffectOf(action->kind)) && !action->capture_output) return StepResult();
    }
    if (is_stopping_) return StepResult{.state = StepState::kKilled};
    if (job.state == JobState::KILLED)
      return StepResult{.state = StepState::kFailed, .message = "its job " + job.id + " was killed", .may_retry = false};
    return StepResult{.state = StepState::kFailed,
                      .message = "its job has left no result, so it may have taken effect in part: " + job.failure,
                      .error_code = std::string(kLostErrorCode)};
  }

  const ClusterAccess& cluster_;
  const std::shared_ptr<RunEvents> events_;
  const Order order_;
  const AttemptPaths paths_;
  const std::string token_;
  const bool is_inherited_;
  // The thread that sets this reports the attempt's end, and alone uses `action_`.
  std::atomic<bool> is_taken_ = false;
  std::atomic<bool> is_stopping_ = false;
  std::optional<Action> action_;
};

void AttemptExecutor::Obey(Order order, const std::string& directory) {
  if (executions_.size() >= sweep_at_) {
    std::erase_if(executions_, [](const auto& entry) { return entry.second.expired(); });
    sweep_at_ = 2 * executions_.size() + 16;
  }
  const uint64_t id = order.id;
  const bool starts = order.kind == Order::Kind::kStart;
  std::shared_ptr<AttemptExecution> execution = executions_[id].lock();
  if (execution == nullptr) {
    execution = std::make_shared<AttemptExecution>(cluster_, events_, std::move(order), directory, id <= last_inherited_id_);
    executions_[id] = execution;
    if (starts) execution->Start();
  }
  if (!starts) execution->Stop();
}

}  // namespace tusk::flow

// The scheduler's recovery, requests and events. They only record what has happened, and advance.cc draws the conclusions.
#include "workflow/core/scheduler.h"

#include <algorithm>

#include "common/base/nearest.h"
#include "common/base/try.h"
#include "common/base/units.h"
#include "workflow/core/scheduler_impl.h"
#include "workflow/core/step_rules.h"

namespace tusk::flow {
namespace {

constexpr size_t kMaxFlows = 10'000;
constexpr size_t kMaxOpenRuns = 10'000;
constexpr size_t kMaxMessageBytes = 4096;

// Stands in for a source that can no longer be read, while the steps of its runs are stopped.
class UnreadableFlow final : public Flow {
 public:
  UnreadableFlow(const Run& run, Status error) : error_(std::move(error)) {
    for (const StepRun& step : run.steps) steps.push_back({.name = step.name});
  }
  std::optional<int64_t> NextTime(int64_t) const override { return std::nullopt; }
  Result<std::vector<Input>> Inputs(const RunContext&) const override { return error_; }
  Result<Action> Resolve(size_t, const RunContext&) const override { return error_; }

 private:
  const Status error_;
};

size_t BytesOf(const Properties& properties) {
  size_t bytes = 0;
  for (const auto& [name, value] : properties) bytes += name.size() + value.size();
  return bytes;
}

std::string RunText(const LiveFlow& live, int64_t time_s) {
  return "the run of " + live.name + " at " + FormatTime(time_s, *live.flow()->options.zone);
}

Status CheckRoom(const LiveFlow& live, size_t runs, const Properties& properties) {
  if (live.open_runs() + runs > kMaxOpenRuns) {
    return ResourceExhausted("cannot make the runs: " + live.name + " would have more than " + std::to_string(kMaxOpenRuns) +
                             " that have not ended; ask for fewer at a time");
  }
  if (runs * BytesOf(properties) > kMaxSourceBytes)
    return ResourceExhausted("cannot make the runs: their parameters have more than 4 MiB in all; ask for fewer at a time");
  return OkStatus();
}

Status RefuseIfForgotten(const LiveFlow& live, int64_t time_s) {
  const TimeSpan& span = live.record->forgotten_times;
  if (span.begin_s == span.end_s) return OkStatus();
  const Zone& zone = *live.flow()->options.zone;
  const TimeSpan period = live.PeriodOf(time_s);
  const bool is_among_them = time_s >= span.begin_s && time_s < span.end_s;
  // The first and the last forgotten run may have had other times in their periods.
  const auto shares_period = [&](int64_t other_s) {
    return !IsScheduledAt(*live.flow(), other_s) && ToLocal(other_s, zone) >= period.begin_s &&
           ToLocal(other_s, zone) < period.end_s;
  };
  if (!is_among_them && !shares_period(span.begin_s) && !shares_period(span.end_s - 1)) return OkStatus();
  return FailedPrecondition(
      RunText(live, time_s) +
      " may have been executed, but is no longer in the history; use backfill --again to execute it anyway");
}

// Returns the runs in the period of `time_s` at times that the schedule does not have.
std::vector<const Run*> OtherRunsOfPeriod(const LiveFlow& live, int64_t time_s) {
  const Flow& flow = *live.flow();
  const TimeSpan period = live.PeriodOf(time_s);
  const int64_t offset_s = ToLocal(time_s, *flow.options.zone) - time_s;
  // The zone's offset can change within a long period. A short period may be repeated on the clock.
  TimeSpan instants{period.begin_s - offset_s, period.end_s - offset_s};
  if (period.end_s - period.begin_s >= kDaySeconds)
    instants = {FromLocal(period.begin_s, *flow.options.zone), FromLocal(period.end_s, *flow.options.zone)};
  std::vector<const Run*> others;
  const auto& runs = live.record->runs;
  for (auto at = runs.lower_bound(instants.begin_s); at != runs.end() && at->first < instants.end_s; ++at) {
    if (!IsScheduledAt(flow, at->first)) others.push_back(&at->second);
  }
  return others;
}

// Returns the time of the run that a backfill makes or repeats for the schedule's time `time_s`, or nullopt if it needs none.
Result<std::optional<int64_t>> TimeToBackfill(const LiveFlow& live, int64_t time_s, bool again) {
  constexpr std::optional<int64_t> kNoRun;
  const FlowRecord& record = *live.record;
  const std::vector<const Run*> others = OtherRunsOfPeriod(live, time_s);
  const auto own = record.runs.find(time_s);
  if (again) {
    if (std::ranges::any_of(others, [](const Run* run) { return !HasEnded(run->state); })) return kNoRun;
    if (own != record.runs.end()) return HasEnded(own->second.state) ? std::optional(time_s) : kNoRun;
    // The period keeps its single run, so that a rerun of its date executes it once.
    return std::optional(others.size() == 1 ? others.front()->time_s : time_s);
  }
  if (own != record.runs.end()) return kNoRun;
  TUSK_TRY(RefuseIfForgotten(live, time_s));
  const Overlap overlap = live.EarlierOverlap(time_s);
  if (overlap == Overlap::kPart) {
    return FailedPrecondition("cannot make " + RunText(live, time_s) + ": a part of its period has run under an earlier " +
                              "schedule; leave that time out, or use backfill --again to execute it anyway");
  }
  const bool has_other_run = std::ranges::any_of(others, [&](const Run* run) { return ClaimsPeriod(record, *run); });
  return overlap == Overlap::kWhole || has_other_run ? kNoRun : std::optional(time_s);
}

}  // namespace

Scheduler::Scheduler(State state, FlowReader reader) : impl_(new Impl{.state = std::move(state), .reader = std::move(reader)}) {
  impl_->written_id = impl_->state.last_id;
  for (auto& [name, record] : impl_->state.flows) impl_->Recover(name, record);
}

Scheduler::~Scheduler() = default;

ReadRevision Scheduler::Impl::Read(const FlowSource& source) const {
  Result<FlowPtr> flow = reader(source);
  if (!flow.ok()) return {.error = flow.status()};
  Result<std::vector<size_t>> sorted = SortSteps((*flow)->steps);
  if (!sorted.ok()) return {.error = sorted.status()};
  const auto umask = source.files.find(kUmaskEntry);
  return {.flow = std::move(*flow), .sorted = std::move(*sorted), .umask = umask == source.files.end() ? "" : umask->second};
}

void Scheduler::Impl::Recover(const std::string& name, FlowRecord& record) {
  LiveFlow& live = flows[name];
  live = {.name = name, .record = &record, .repeats_orders = true};
  for (const auto& [revision, source] : record.sources) live.revisions[revision] = Read(*source);
  for (auto& [time_s, run] : record.runs) {
    Index(live, run);
    if (run.state != RunState::kRunning) continue;
    const ReadRevision& read = live.revisions[run.revision];
    const auto same_name = [](const Step& step, const StepRun& state_of_step) { return step.name == state_of_step.name; };
    if (read.flow != nullptr &&
        std::equal(read.flow->steps.begin(), read.flow->steps.end(), run.steps.begin(), run.steps.end(), same_name))
      continue;
    const Status error = read.error.ok() ? FailedPrecondition("its steps are no longer the same") : read.error;
    run.ending = RunState::kFailed;
    run.message = "the scheduler cannot read the flow again: " + error.message();
    Change(live).runs.insert(time_s);
    const auto stand_in = std::make_shared<const UnreadableFlow>(run, error);
    live.stand_ins[time_s] = {.flow = stand_in, .sorted = SortSteps(stand_in->steps).value()};
  }
  FindNextTime(live);
  Wake(live, 0);
}

Result<LiveFlow*> Scheduler::Impl::FindLive(std::string_view name) {
  if (const auto found = flows.find(name); found != flows.end()) return &found->second;
  std::vector<std::string> names;
  for (const auto& [other, live] : flows) names.push_back(other);
  const std::optional<std::string> nearest = Nearest(name, names);
  return NotFound("there is no flow " + std::string(name) +
                  (nearest ? "; did you mean " + *nearest + "?" : "; tusk flow list shows all"));
}

Result<LiveFlow*> Scheduler::Impl::FindReadable(std::string_view name, const Properties& properties) {
  TUSK_ASSIGN(LiveFlow* const live, FindLive(name));
  TUSK_TRY(live->revisions.at(live->record->revision).error.WithContext("the scheduler cannot read the flow " + live->name));
  TUSK_TRY(live->flow()->CheckProperties(properties));
  return live;
}

void Scheduler::Impl::Drop(LiveFlow& live) {
  const std::string name = live.name;
  for (const auto& [time_s, watch] : live.waiting) {
    if (watch.id != 0) orders.push_back({.kind = Order::Kind::kUnwatch, .key = {name, time_s}, .id = watch.id});
  }
  Wake(live, std::nullopt);
  if (live.finished_ms) finished_temporaries.erase({*live.finished_ms, name});
  changes[name] = {.was_removed = true};
  flows.erase(name);
  state.flows.erase(name);
}

Result<std::string> Scheduler::Add(FlowSource source, AddOptions options, int64_t now_ms) {
  Impl& self = *impl_;
  if (BytesOf(source.files) + BytesOf(source.properties) > kMaxSourceBytes)
    return InvalidArgument("cannot add the flow: its files have more than 4 MiB; keep large files in the DFS");
  ReadRevision read = self.Read(source);
  TUSK_TRY(read.error);
  const Flow& flow = *read.flow;
  const std::string name = options.name.empty() ? flow.name : options.name;
  TUSK_TRY(CheckFlowName(name));

  const bool exists = self.flows.contains(name);
  if (!exists && self.flows.size() >= kMaxFlows)
    return ResourceExhausted("cannot add the flow " + name + ": there are " + std::to_string(kMaxFlows) +
                             " already; remove some");
  LiveFlow& live = self.flows[name];
  FlowRecord& record = self.state.flows[name];
  if (exists) {
    if (record.owner != options.owner)
      return AlreadyExists("the flow " + name + " exists and belongs to " + record.owner + "; choose another name");
    const bool is_same = *record.sources.at(record.revision) == source;
    if (!is_same && !options.replace)
      return AlreadyExists("the flow " + name + " exists with another definition; use --replace to change it");
    if (is_same && (!options.replace || record.schedule_killed == options.without_schedule)) {
      record.attachments = std::move(options.attachments);
      record.paused = record.paused || options.paused;
      self.Change(live).header = true;
      return name;
    }
    self.Replace(live, std::move(source), std::move(read), now_ms);
  } else {
    live = {.name = name, .record = &record};
    record = {.owner = options.owner,
              .added_ms = now_ms,
              .scheduled_until_s = flow.options.start_s ? *flow.options.start_s - 1 : now_ms / 1000};
    self.SetSource(live, std::move(source), std::move(read));
  }
  record.attachments = std::move(options.attachments);
  record.paused = record.paused || options.paused;
  record.temporary = options.temporary;
  record.schedule_killed = options.without_schedule;
  self.FindNextTime(live);
  return name;
}

Status Scheduler::Remove(std::string_view flow) {
  TUSK_ASSIGN(LiveFlow* const live, impl_->FindLive(flow));
  if (!live->running.empty())
    return FailedPrecondition("cannot remove the flow " + live->name + ": a run is executing; wait for it, or kill it first");
  impl_->Drop(*live);
  return OkStatus();
}

Status Scheduler::Pause(std::string_view flow, bool paused) {
  TUSK_ASSIGN(LiveFlow* const live, impl_->FindLive(flow));
  live->record->paused = paused;
  impl_->Change(*live).header = true;
  return OkStatus();
}

Status Scheduler::Give(std::string_view flow, std::string owner) {
  TUSK_ASSIGN(LiveFlow* const live, impl_->FindLive(flow));
  if (!live->running.empty())
    return FailedPrecondition("cannot hand over the flow " + live->name + ": a run is executing; wait for it, or kill it first");
  live->record->owner = std::move(owner);
  return Pause(flow, true);
}

Status Scheduler::KillSchedule(std::string_view flow) {
  TUSK_ASSIGN(LiveFlow* const live, impl_->FindLive(flow));
  live->record->schedule_killed = true;
  impl_->FindNextTime(*live);
  impl_->Change(*live).header = true;
  return OkStatus();
}

Status Scheduler::StartRun(const RunKey& key, Properties properties, int64_t now_ms) {
  TUSK_ASSIGN(LiveFlow* const live, impl_->FindReadable(key.flow, properties));
  if (key.time_s <= -kEndOfTime || key.time_s >= kEndOfTime) return InvalidArgument("a run's time must be before the year 10000");
  if (live->record->runs.contains(key.time_s))
    return AlreadyExists(RunText(*live, key.time_s) + " exists; use rerun to execute it again");
  if (IsScheduledAt(*live->flow(), key.time_s)) {
    TUSK_TRY(RefuseIfForgotten(*live, key.time_s));
    if (live->EarlierOverlap(key.time_s) != Overlap::kNone) {
      return AlreadyExists("cannot make " + RunText(*live, key.time_s) +
                           ": its period has run under an earlier schedule; use backfill --again to execute it anyway");
    }
  }
  TUSK_TRY(CheckRoom(*live, 1, properties));
  impl_->MakeRun(*live, key.time_s, RunCause::kManual, std::move(properties), now_ms);
  return OkStatus();
}

Result<std::vector<int64_t>> Scheduler::Backfill(std::string_view flow, TimeSpan span, bool again, const Properties& properties,
                                                 int64_t now_ms) {
  TUSK_ASSIGN(LiveFlow* const live, impl_->FindReadable(flow, properties));
  const Flow& definition = *live->flow();
  if (definition.options.schedule.empty())
    return FailedPrecondition("cannot backfill " + live->name + ": it has no schedule; use tusk flow run for single runs");
  auto& runs = live->record->runs;
  std::vector<int64_t> times;
  const int64_t end_s = std::min(span.end_s, now_ms / 1000 + 1);
  for (auto time_s = definition.NextTime(std::clamp(span.begin_s, -kEndOfTime, kEndOfTime) - 1); time_s && *time_s < end_s;
       time_s = definition.NextTime(*time_s)) {
    TUSK_ASSIGN(const std::optional<int64_t> run_s, TimeToBackfill(*live, *time_s, again));
    if (!run_s || (!times.empty() && times.back() >= *run_s)) continue;
    times.push_back(*run_s);
    TUSK_TRY(CheckRoom(*live, times.size(), properties));
  }
  for (const int64_t time_s : times) {
    if (const auto run = runs.find(time_s); run != runs.end()) {
      run->second.cause = RunCause::kBackfill;
      impl_->Restart(*live, run->second, StepsToRerun(definition, run->second, {}).value(), properties, now_ms);
    } else {
      impl_->MakeRun(*live, time_s, RunCause::kBackfill, properties, now_ms);
    }
  }
  return times;
}

void Scheduler::Impl::Restart(LiveFlow& live, Run& run, std::vector<StepRun> steps, const Properties& properties,
                              int64_t now_ms) {
  SetState(live, run, live.flow()->options.has_inputs ? RunState::kWaiting : RunState::kQueued);
  for (const auto& [name, value] : properties) run.properties[name] = value;
  run.steps = std::move(steps);
  if (std::none_of(run.steps.begin(), run.steps.end(), [](const StepRun& step) { return step.kept; })) run.inputs.clear();
  run.revision = live.record->revision;
  ++run.reruns;
  run.created_ms = now_ms;
  run.started_ms = run.ended_ms = run.late_at_ms = 0;
  run.message.clear();
}

Status Scheduler::Rerun(const RunKey& key, const RerunOptions& options, int64_t now_ms) {
  TUSK_ASSIGN(LiveFlow* const live, impl_->FindReadable(key.flow, options.properties));
  const auto found = live->record->runs.find(key.time_s);
  if (found == live->record->runs.end())
    return NotFound("cannot rerun " + RunText(*live, key.time_s) + ": there is no such run; backfill makes missing runs");
  Run& run = found->second;
  if (!HasEnded(run.state))
    return FailedPrecondition("cannot rerun " + RunText(*live, key.time_s) + ": it has not ended; wait for it, or kill it first");
  TUSK_TRY(CheckRoom(*live, 1, options.properties));
  TUSK_ASSIGN(std::vector<StepRun> steps, StepsToRerun(*live->flow(), run, options));
  std::vector<Input> inputs = run.inputs;
  impl_->Restart(*live, run, std::move(steps), options.properties, now_ms);
  if (options.keeps_inputs && live->flow()->options.has_inputs) run.inputs = std::move(inputs);
  return OkStatus();
}

Result<std::vector<int64_t>> Scheduler::Kill(std::string_view flow, TimeSpan span, int64_t now_ms) {
  TUSK_ASSIGN(LiveFlow* const live, impl_->FindLive(flow));
  auto& runs = live->record->runs;
  std::vector<int64_t> times;
  for (auto at = runs.lower_bound(span.begin_s); at != runs.end() && at->first < span.end_s; ++at) {
    Run& run = at->second;
    if (HasEnded(run.state)) continue;
    times.push_back(run.time_s);
    if (run.state != RunState::kRunning) {
      impl_->EndRun(*live, run, RunState::kKilled, "it was killed before it started", now_ms);
    } else if (!run.ending) {
      run.ending = RunState::kKilled;
      run.message = "it was killed on request";
      impl_->Change(*live).runs.insert(run.time_s);
    }
  }
  return times;
}

Run* Scheduler::Impl::FindWatched(const RunKey& key, uint64_t id, LiveFlow** live) {
  const auto flow = flows.find(key.flow);
  if (flow == flows.end()) return nullptr;
  *live = &flow->second;
  const auto watch = (*live)->waiting.find(key.time_s);
  return watch != (*live)->waiting.end() && id != 0 && watch->second.id == id ? &(*live)->record->runs.at(key.time_s) : nullptr;
}

void Scheduler::InputsChecked(const RunKey& key, uint64_t id, std::vector<Input> inputs, std::vector<std::string> missing) {
  LiveFlow* live = nullptr;
  Run* const run = impl_->FindWatched(key, id, &live);
  if (run == nullptr) return;
  if (!missing.empty()) {
    live->waiting.at(key.time_s).missing = std::move(missing);
    impl_->Wake(*live, 0);
    return;
  }
  // The steps that a rerun keeps have read the earlier versions, so the run stays stale.
  if (std::any_of(run->steps.begin(), run->steps.end(), [](const StepRun& step) { return step.kept; })) {
    for (Input& input : inputs) {
      const auto is_same = [&](const Input& other) { return other.kind == input.kind && other.name == input.name; };
      const auto earlier = std::find_if(run->inputs.begin(), run->inputs.end(), is_same);
      if (earlier != run->inputs.end()) input.version = earlier->version;
    }
  }
  run->inputs = std::move(inputs);
  impl_->SetState(*live, *run, RunState::kQueued);
}

void Scheduler::InputsFailed(const RunKey& key, uint64_t id, const Status& error, int64_t now_ms) {
  LiveFlow* live = nullptr;
  if (Run* const run = impl_->FindWatched(key, id, &live))
    impl_->EndRun(*live, *run, RunState::kFailed, "its inputs cannot be found: " + error.message(), now_ms);
}

Run* Scheduler::Impl::FindAttempt(const RunKey& key, uint64_t id, LiveFlow** live, size_t* step) {
  const auto flow = flows.find(key.flow);
  if (flow == flows.end() || !flow->second.running.contains(key.time_s)) return nullptr;
  *live = &flow->second;
  Run& run = (*live)->record->runs.at(key.time_s);
  for (*step = 0; *step < run.steps.size(); ++*step) {
    const StepRun& one = run.steps[*step];
    if ((one.state == StepState::kRunning || one.state == StepState::kStopping) && one.attempts.back().id == id) return &run;
  }
  return nullptr;
}

void Scheduler::StepSubmitted(const RunKey& key, uint64_t id, std::string job) {
  LiveFlow* live = nullptr;
  size_t index = 0;
  Run* const run = impl_->FindAttempt(key, id, &live, &index);
  if (run == nullptr) return;
  run->steps[index].attempts.back().job = std::move(job);
  run->steps[index].has_executed = true;
  impl_->Change(*live).steps.emplace(key.time_s, index);
}

void Scheduler::StepEnded(const RunKey& key, uint64_t id, StepResult result, int64_t now_ms) {
  LiveFlow* live = nullptr;
  size_t index = 0;
  Run* const run = impl_->FindAttempt(key, id, &live, &index);
  if (run == nullptr) return;
  const Flow& flow = *live->RevisionOf(*run).flow;
  const Step& definition = flow.steps[index];
  StepRun& step = run->steps[index];
  if (!HasEnded(result.state)) result.state = StepState::kFailed;
  if (step.state == StepState::kStopping && result.state != StepState::kSucceeded && result.state != StepState::kSkipped) {
    const std::string limit = FormatDuration(std::chrono::milliseconds(definition.timeout_ms));
    result = run->ending
                 ? StepResult{.state = StepState::kKilled, .message = "it was stopped with its run"}
                 : StepResult{.state = StepState::kFailed, .message = "it timed out after " + limit, .error_code = "timeout"};
  }
  flow.Interpret(index, &result);
  result.message.resize(std::min(result.message.size(), kMaxMessageBytes));

  step.attempts.back().ended_ms = now_ms;
  step.state = result.state;
  if (result.ends_run && HasEnded(*result.ends_run) && !run->ending) {
    run->ending = result.ends_run;
    run->message = result.message;
    impl_->Change(*live).runs.insert(key.time_s);
  } else if (result.state == StepState::kFailed && result.may_retry && step.tries <= definition.retries && !run->ending) {
    step.state = StepState::kRetrying;
    step.retry_at_ms = now_ms + definition.retry_delay_ms;
  }
  step.result = std::move(result);
  impl_->Change(*live).steps.emplace(key.time_s, index);
}

const State& Scheduler::state() const { return impl_->state; }

Result<const FlowRecord*> Scheduler::Find(std::string_view flow) const {
  TUSK_ASSIGN(const LiveFlow* const live, impl_->FindLive(flow));
  return live->record;
}

Result<FlowPtr> Scheduler::Definition(std::string_view flow) const {
  TUSK_ASSIGN(const LiveFlow* const live, impl_->FindReadable(flow, {}));
  return live->flow();
}

std::optional<int64_t> Scheduler::NextRunTime(std::string_view flow) const {
  const auto live = impl_->flows.find(flow);
  return live == impl_->flows.end() ? std::nullopt : live->second.next_time_s;
}

const std::vector<std::string>* Scheduler::Missing(const RunKey& key) const {
  const auto live = impl_->flows.find(key.flow);
  if (live == impl_->flows.end()) return nullptr;
  const auto watch = live->second.waiting.find(key.time_s);
  return watch != live->second.waiting.end() && watch->second.missing ? &*watch->second.missing : nullptr;
}

}  // namespace tusk::flow

// The scheduler's decisions: state, time and events in; changes and orders out. It uses no clock, thread, socket or disk.
//
// Every member of the group keeps a State and applies committed changes to it. A new leader makes a Scheduler from a copy of that
// State, and drops the Scheduler when it steps down. After any calls, and at NextWakeMs, the leader calls Advance.
//
// Durability: the Scheduler's own state is ahead of the log. Carry out an Output's orders, and answer the requests that led to it,
// only when its changes and all earlier ones are committed.
// Recovery: a new Scheduler repeats the orders for all waiting runs and unfinished attempts, with the same ids. Events that are
// repeated or out of date are ignored.
// Thread: one.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "workflow/core/state.h"
#include "workflow/model/flow.h"

namespace tusk::flow {

struct RunKey {
  std::string flow{};
  int64_t time_s = 0;
  auto operator<=>(const RunKey&) const = default;
};

struct Order {
  enum class Kind {
    // Check Flow::Inputs until all required ones exist. Call InputsChecked after the first check, and when the answer changes.
    kWatch,
    kUnwatch,
    // Execute Flow::Resolve of the step, or find the job that has this attempt's id. Call StepEnded in the end.
    kStart,
    // Stop the attempt, which may never have been started. Call StepEnded, with a success if the attempt has taken effect.
    kStop,
  };
  Kind kind = Kind::kStart;
  RunKey key{};
  uint64_t id = 0;  // Of the attempt or the watch.
  std::string owner{};
  FlowPtr flow{};                    // It is null in kUnwatch.
  std::shared_ptr<const Run> run{};  // A copy for RunContext. It is null in kUnwatch.
  size_t step = 0;                   // An index into both flow->steps and run->steps.
  std::string umask{};               // See kUmaskEntry. It may be empty.
};

struct Output {
  std::string changes{};  // One entry of the log, for State::Apply. It may be empty.
  std::vector<Order> orders{};
};

struct AddOptions {
  std::string name{};  // Empty is Flow::name.
  std::string owner{};
  Properties attachments{};
  bool replace = false;  // Runs that have started keep the source with which they started.
  bool paused = false;
  bool temporary = false;
  bool without_schedule = false;  // For a file that is run once.
};

struct RerunOptions {
  // Keeps the steps that succeeded, except those that came after a failed step.
  bool failed_steps_only = false;
  std::vector<std::string> keep{};  // Further steps to keep. They must have succeeded.
  Properties properties{};          // They are added to the run's.
  // Leaves Run::inputs, so that a flow which chooses among inputs makes the same choice. A rerun that keeps a step does that too.
  bool keeps_inputs = false;
};

class Scheduler {
 public:
  // A flow that `reader` refuses stays in the state and does nothing; Definition returns the error.
  Scheduler(State state, FlowReader reader);
  ~Scheduler();

  // Requests. One that fails changes nothing. The caller checks the user's rights against FlowRecord::owner.
  // Returns the flow's name. Adding the same source again succeeds and changes nothing.
  Result<std::string> Add(FlowSource source, AddOptions options, int64_t now_ms);
  Status Remove(std::string_view flow);  // It is refused while a run executes.
  // A paused flow makes no scheduled runs and starts no steps. The missed runs are made up afterwards.
  Status Pause(std::string_view flow, bool paused);
  // Changes the owner and pauses the flow. Orders that have been given keep the old owner. It is refused while a run executes.
  Status Give(std::string_view flow, std::string owner);
  // Makes a run at any time. Errors: kAlreadyExists.
  Status StartRun(const RunKey& key, Properties properties, int64_t now_ms);
  // Makes the runs of the schedule's past times in `span` whose periods have none, and returns their times. With `again` it also
  // repeats ended runs; without it, a span with forgotten runs, or with a period of which a part has run, is refused.
  Result<std::vector<int64_t>> Backfill(std::string_view flow, TimeSpan span, bool again, const Properties& properties,
                                        int64_t now_ms);
  // Starts an ended run again, with the flow's current source.
  Status Rerun(const RunKey& key, const RerunOptions& options, int64_t now_ms);
  // Kills the runs in `span` that have not ended, and returns their times.
  Result<std::vector<int64_t>> Kill(std::string_view flow, TimeSpan span, int64_t now_ms);
  // The schedule makes no more runs, until the flow is replaced.
  Status KillSchedule(std::string_view flow);

  // Events. `id` is the order's.
  // `inputs` have their versions. `missing` describes each required input that is not there; if it is empty, the run is queued.
  // An error that may pass, such as an unreachable NameNode, belongs into `missing`.
  void InputsChecked(const RunKey& key, uint64_t id, std::vector<Input> inputs, std::vector<std::string> missing);
  // Flow::Inputs has failed for good, and so does the run.
  void InputsFailed(const RunKey& key, uint64_t id, const Status& error, int64_t now_ms);
  void StepSubmitted(const RunKey& key, uint64_t id, std::string job);
  void StepEnded(const RunKey& key, uint64_t id, StepResult result, int64_t now_ms);

  // Does a bounded amount of what is due, and returns all that has happened since the last call.
  Output Advance(int64_t now_ms);
  // Returns when Advance has something to do, which may be in the past, or nullopt if only an event can give it work.
  std::optional<int64_t> NextWakeMs() const;

  const State& state() const;
  // Errors: kNotFound, with the nearest name.
  Result<const FlowRecord*> Find(std::string_view flow) const;
  Result<FlowPtr> Definition(std::string_view flow) const;
  // Returns the time of the next run that the schedule will make.
  std::optional<int64_t> NextRunTime(std::string_view flow) const;
  // Returns what a waiting run lacked at the last check, or null before the first one.
  const std::vector<std::string>* Missing(const RunKey& key) const;
  // For tests, after any call. It looks at every run.
  Status CheckInvariants() const;

 private:
  struct Impl;
  std::unique_ptr<Impl> impl_;
};

}  // namespace tusk::flow

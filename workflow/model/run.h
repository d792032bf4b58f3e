// What is recorded about one run of a flow. A run's key is its flow and its nominal time.
//
// Thread: values.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace tusk::flow {

using Properties = std::map<std::string, std::string, std::less<>>;

// The numbers of these enumerations are stored, so values are only ever added.
enum class RunState : uint8_t { kWaiting, kQueued, kRunning, kSucceeded, kFailed, kKilled, kTimedOut, kSkipped };
enum class StepState : uint8_t { kPending, kRunning, kStopping, kRetrying, kSucceeded, kFailed, kKilled, kSkipped };
enum class RunCause : uint8_t { kSchedule, kManual, kBackfill };

inline constexpr size_t kRunStates = 8;
constexpr bool HasEnded(RunState state) { return state >= RunState::kSucceeded; }
constexpr bool HasEnded(StepState state) { return state >= StepState::kSucceeded; }

// These return words such as "waiting" and "timed_out".
std::string_view NameOf(RunState state);
std::string_view NameOf(StepState state);
std::string_view NameOf(RunCause cause);

// Data that a run waits for or reads.
struct Input {
  enum class Kind : uint8_t { kPath, kTable };
  Kind kind = Kind::kPath;
  std::string name{};
  // If this is false, the run does not wait for the input, and only records its version.
  bool required = true;
  // A table's latest version must have at least this number, and must have been committed at this time or later.
  int64_t min_version = 0, min_commit_ms = 0;
  // A front end may note here what the input belongs to, such as an Oozie data-in.
  std::string label{};
  // What the daemon found: any text that changes when the data does. It is empty if the input does not exist.
  std::string version{};
  bool operator==(const Input&) const = default;
};

// Returns the name of a path that never exists. A run waits for it until a later Flow::Inputs leaves it out.
std::string UnmetCondition(std::string_view text);
// Returns the text of such a name.
std::optional<std::string> ConditionOf(const Input& input);

// How one attempt of a step ended.
struct StepResult {
  StepState state = StepState::kSucceeded;  // It is one for which HasEnded holds.
  std::string message{};
  std::string error_code{};  // A command's exit status, or an SQLSTATE.
  std::string branch{};      // The choice of a decision; see Edge.
  Properties outputs{};      // What the step printed as name=value, if its action captures output.
  bool may_retry = true;
  // Ends the run in this state with `message`, and stops its other steps.
  std::optional<RunState> ends_run{};
  bool operator==(const StepResult&) const = default;
};

struct Attempt {
  uint64_t id = 0;    // It is unique in the cluster, and so is the token with which the attempt's job is submitted.
  std::string job{};  // The job that has the attempt's log, once the daemon has reported it.
  int64_t started_ms = 0, ended_ms = 0;
  bool operator==(const Attempt&) const = default;
};

struct StepRun {
  std::string name{};
  StepState state = StepState::kPending;
  // All attempts that may take effect only once between them have the same commit id: retries, and reruns of a failed step.
  uint64_t commit_id = 0;
  uint32_t tries = 0;               // The number of attempts since the run was last started.
  std::vector<Attempt> attempts{};  // The latest ones, oldest first, also from before a rerun.
  int64_t retry_at_ms = 0;
  // A rerun has kept the step's success: when the run reaches the step, it succeeds with `result` and is not executed.
  bool kept = false;
  bool has_executed = false;  // An attempt with this commit id has had a job.
  StepResult result{};        // Of the last attempt, or the reason for a skip.
  bool operator==(const StepRun&) const = default;
};

struct Run {
  int64_t time_s = 0;   // The nominal time.
  uint64_t number = 0;  // Runs of a flow are numbered from 1 as they are made.
  RunCause cause = RunCause::kSchedule;
  RunState state = RunState::kWaiting;
  uint64_t revision = 0;  // Of the flow's source.
  uint32_t reruns = 0;
  Properties properties{};  // Given for this run. They take precedence over the flow's.
  int64_t created_ms = 0;   // A rerun sets it again.
  int64_t started_ms = 0, ended_ms = 0;
  int64_t late_at_ms = 0;            // The run is late if it has not ended by then. 0 is never.
  std::optional<RunState> ending{};  // The state in which a running run will end when its steps have stopped.
  std::string message{};
  std::vector<Input> inputs{};
  std::vector<StepRun> steps{};  // From the run's start on, they are in the order of Flow::steps.
  bool operator==(const Run&) const = default;

  // Returns null if there is no such step.
  const StepRun* FindStep(std::string_view name) const;
};

}  // namespace tusk::flow

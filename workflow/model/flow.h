// A flow: when it runs, on what data, and which steps. It is stored as its source, and a front end (TOML or Oozie) reads that source
// again whenever a scheduler begins to lead. So reading depends on nothing but the source.
//
// Thread: a Flow never changes, and any thread may call it.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/result.h"
#include "workflow/model/action.h"
#include "workflow/model/run.h"
#include "workflow/schedule/local_time.h"

namespace tusk::flow {

inline constexpr size_t kMaxSteps = 1000;
inline constexpr size_t kMaxSourceBytes = 4 << 20;

// This entry of FlowSource::files has the umask of whoever added the flow. Without it, steps use that of the cluster's settings.
inline constexpr const char* kUmaskEntry = ":umask";

struct FlowSource {
  std::string format{};  // "toml", or one of the Oozie front end.
  std::string main{};    // The key in `files` at which reading begins.
  Properties files{};    // The contents of each file, by its name.
  Properties properties{};
  bool operator==(const FlowSource&) const = default;
};

// An outcome of another step.
struct Edge {
  enum class On { kSuccess, kFailure, kEnd };  // kEnd is any end, also a skip.
  size_t step = 0;                             // An index into Flow::steps.
  On on = On::kSuccess;
  std::string branch{};  // If this is not empty, the result's branch must equal it.
};

struct Step {
  std::string name{};
  std::string kind{};  // A word for people, such as "sql" or "decision".
  // The step starts when each of these lists has an edge that holds. It is skipped when one of them can no longer have any.
  std::vector<std::vector<Edge>> needs{};
  uint32_t retries = 0;
  int64_t retry_delay_ms = 0;
  int64_t timeout_ms = 0;  // Of each attempt. 0 is none.
  bool may_fail = false;   // The step's failure does not make the run fail.
};

// Which of the runs that have their data starts next.
enum class RunOrder {
  kOldestFirst,
  kNewestFirst,
  kLastOnly,  // A scheduled run that has not started is skipped when the schedule's next time has come, even one after `end_s`.
  kOnTime,    // Such a run is skipped a minute after its time. This is Oozie's NONE.
};

struct FlowOptions {
  ZonePtr zone = Zone::Utc();                // Times are shown and read in it.
  std::optional<int64_t> start_s{};          // Without it, the schedule begins when the flow is added.
  int64_t end_s = kEndOfTime;                // It is exclusive.
  std::string schedule{};                    // A text for people. It is empty if the flow runs only on request.
  bool has_inputs = false;                   // If this is false, Flow::Inputs is never called.
  uint32_t concurrency = 1;                  // The most runs that execute at once.
  uint32_t throttle = 12;                    // The schedule makes no run while so many of its runs wait for data.
  std::optional<int64_t> wait_timeout_ms{};  // Counts from the making of the run. The inputs are checked at least once.
  std::optional<int64_t> late_after_ms{};  // Counts from the nominal time. Without it, a run is late at the schedule's next time.
  RunOrder order = RunOrder::kOldestFirst;
  uint32_t history = 400;  // So many ended runs are remembered.
};

// The DFS, as expressions see it with the rights of the flow's owner. Calls may block.
class FileView {
 public:
  struct Entry {
    std::string name{};  // The last part of the path.
    bool is_directory = false;
    uint64_t size = 0, block_size = 0;
  };
  virtual ~FileView() = default;
  // Returns nullopt if the path does not exist.
  virtual Result<std::optional<Entry>> Stat(const std::string& path) = 0;
  virtual Result<std::vector<Entry>> List(const std::string& directory) = 0;
};

struct RunContext {
  std::string flow{};  // The name under which the flow was added.
  std::string owner{};
  const Run* run = nullptr;
  int64_t now_ms = 0;
  FileView* files = nullptr;  // It is null in `plan`, which has no cluster. Conditions on files then count as true.
};

class Flow {
 public:
  virtual ~Flow() = default;

  // Returns the schedule's first time after `after_s`, or nullopt. The caller applies FlowOptions::start_s and end_s.
  virtual std::optional<int64_t> NextTime(int64_t after_s) const = 0;
  // Returns the data of a run. The daemon may call it at each check, because the answer may depend on files and the clock.
  virtual Result<std::vector<Input>> Inputs(const RunContext& context) const = 0;
  // Evaluates a step just before each attempt. An error fails the attempt, unless it came from `context.files` and is retryable.
  virtual Result<Action> Resolve(size_t step, const RunContext& context) const = 0;
  // May change an attempt's result before it is recorded, for example to say which errors are retried. It does no I/O.
  virtual void Interpret(size_t /*step*/, StepResult* /*result*/) const {}
  // Refuses properties that a run of this flow cannot be given.
  virtual Status CheckProperties(const Properties& /*properties*/) const { return OkStatus(); }

  std::string name;  // The name that the source proposes.
  FlowOptions options;
  std::vector<Step> steps;
};

using FlowPtr = std::shared_ptr<const Flow>;
// Chooses the front end by FlowSource::format.
using FlowReader = std::function<Result<FlowPtr>(const FlowSource&)>;

// Returns the steps' indexes so that each comes after those that it needs. Errors: kInvalidArgument for a cycle, which the message
// lists, for two steps of one name, and for more than kMaxSteps.
Result<std::vector<size_t>> SortSteps(const std::vector<Step>& steps);

// A flow's name has 1 to 128 letters, digits, '_', '-' and '.', and begins with a letter, a digit or '_'.
Status CheckFlowName(std::string_view name);

}  // namespace tusk::flow

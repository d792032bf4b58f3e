// tusk_step: the job binary whose one task executes an attempt of a workflow's step. The task's output is the attempt's result.
#include <algorithm>
#include <cstdio>

#include "common/base/try.h"
#include "common/cli/exit_code.h"
#include "mapreduce/host/task_host.h"
#include "mapreduce/protocol/ids.h"
#include "mapreduce/protocol/launcher.h"
#include "mapreduce/records/counter.h"
#include "mapreduce/task/job_program.h"
#include "workflow/steps/step_runner.h"

namespace tusk::flow {
namespace {

const mr::Counter kFailedSteps(mr::kFailedStepsCounter);

class StepJob final : public mr::JobProgram {
 public:
  mr::ProgramTraits traits() const override {
    mr::ProgramTraits traits;
    traits.map_only = true;
    // The task host then kills whatever the step has left running.
    traits.fresh_process = true;
    traits.output.framing = mr::Framing::kRaw;
    return traits;
  }

  // The runtime calls this before RunMap, and only here does it show all of the job's arguments.
  mr::ProgramTraits TraitsOf(const mr::JobDescription& job) const override {
    arguments_ = &job.arguments;
    return traits();
  }

  Status RunMap(mr::MapRun& run) const override {
    TUSK_ASSIGN(const StepTask task, TaskOf(*arguments_));
    TUSK_ASSIGN(const mr::AttemptId attempt, mr::ParseAttemptId(run.context.task().attempt));
    const auto goes_on = [&run] { return run.progress.Beat(), !run.progress.killed(); };
    TUSK_ASSIGN(const StepResult result, RunStep(task, {run.fs, run.context.task().directory, attempt.attempt, goes_on}));
    if (result.state != StepState::kSucceeded) kFailedSteps.Add(1);
    const std::string bytes = EncodeOutcome(result);
    run.emitter.Commit(std::copy(bytes.begin(), bytes.end(), run.emitter.Reserve(bytes.size())));
    return run.emitter.status();
  }

  Status RunReduce(mr::ReduceRun& /*run*/) const override { return InvalidArgument("a step has no reducers"); }

 private:
  mutable const JobArguments* arguments_ = nullptr;
};

}  // namespace
}  // namespace tusk::flow

int main(int argc, char** argv) {
  std::vector<std::string> arguments(argv + (argc > 0 ? 1 : 0), argv + argc);
  if (arguments.empty() || arguments.front() != tusk::mr::kTaskHostFlag) {
    std::fprintf(stderr, "tusk_step is started by TaskTrackers for the steps of workflows; see tusk flow --help\n");
    return tusk::cli::kExitUsage;
  }
  const tusk::flow::StepJob job;
  tusk::mr::MainParts parts;
  parts.stages = {&job};
  return tusk::mr::RunTaskHost(parts, std::move(arguments));
}

#include "workflow/oozie/oozie.h"

#include <algorithm>
#include <chrono>
#include <iostream>
#include <thread>

#include "common/base/login_name.h"
#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/command_tree.h"
#include "common/cli/exit_code.h"
#include "common/text/ascii.h"
#include "workflow/oozie/command_line.h"
#include "workflow/oozie/fs_runner.h"
#include "workflow/oozie/job_id.h"
#include "workflow/oozie/job_report.h"
#include "workflow/oozie/load.h"
#include "workflow/oozie/oozie_flow.h"
#include "workflow/oozie/properties.h"
#include "workflow/oozie/value.h"
#include "workflow/plan/plan.h"

namespace tusk::flow {
namespace oozie {
namespace {

constexpr const char *kFailedNodesProperty = "oozie.wf.rerun.failnodes", *kSkippedNodesProperty = "oozie.wf.rerun.skip.nodes";

Result<std::shared_ptr<dfs::FileSystem>> ConnectToDfs(const config::Config& config) {
  TUSK_ASSIGN(dfs::ClientOptions options, dfs::ClientOptions::FromConfig(config));
  return dfs::FileSystem::Connect(std::move(options));
}

// Returns the properties of -D, and below them those of -config.
Result<Properties> GivenProperties(const OozieCall& call) {
  Properties properties = call.definitions;
  if (!call.flags.contains("config")) return properties;
  TUSK_ASSIGN(Properties of_file, ReadJobProperties(call.flags.at("config")));
  properties.merge(of_file);
  return properties;
}

Status Validate(const OozieCall& call, const config::Config& config) {
  TUSK_ASSIGN(Properties properties, GivenProperties(call));
  TUSK_TRY(LoadLocal(call.subject, std::move(properties), LoginName(), config, std::cerr).status());
  std::cout << "Valid workflow-app\n";
  return OkStatus();
}

// Oozie repeats no action that has succeeded, not even one that came after a failure.
RerunOptions RerunOf(const Run& run, bool failed_only) {
  RerunOptions options{.failed_steps_only = failed_only};
  for (const StepRun& step : run.steps) {
    const bool has_job = !step.attempts.empty() && !step.attempts.back().job.empty();
    if (failed_only && has_job && step.state == StepState::kSucceeded) options.keep.push_back(step.name);
  }
  return options;
}

class OozieCommand {
 public:
  OozieCommand(const OozieCall& call, const config::Config& config, Client& client)
      : call_(call), config_(config), client_(client) {}

  Status Execute() {
    if (call_.verb == "jobs") return ListJobs();
    if (call_.subject.empty()) return Submit();
    const std::optional<JobId> id = ParseJobId(call_.subject);
    if (!id) return InvalidArgument(call_.subject + " is not the id of a job; oozie jobs lists them");
    id_ = *id;
    TUSK_TRY(Refresh());
    if (call_.verb == "info") return Info();
    if (call_.verb == "log") return Log();
    if (call_.verb == "poll") return Poll();
    if (!id_.node.empty()) return InvalidArgument("-" + call_.verb + " takes the id of a job, not that of a node");
    if (call_.verb == "kill") return Kill();
    if (call_.verb == "rerun") return id_.is_workflow ? RerunWorkflow() : RerunActions();
    if (id_.run_number)
      return InvalidArgument("-" + call_.verb + " is not supported for one run of a coordinator; use " + id_.flow);
    if (call_.verb == "update") return id_.is_workflow ? InvalidArgument("-update takes a coordinator") : Replace();
    if (call_.verb != "start") return client_.Pause(id_.flow, call_.verb == "suspend");
    if (State() != "PREP" || !id_.is_workflow)
      return FailedPrecondition("only a workflow in PREP can be started, and this job is " + State());
    return client_.StartRun({id_.flow, status_.summary.added_ms / 1000}, {});
  }

 private:
  bool Has(const char* flag) const { return call_.flags.contains(flag); }
  const FlowSource& Source() const { return *status_.record.sources.at(status_.record.revision); }
  std::string State() const {
    if (id_.is_workflow) return WorkflowState(status_.summary, run_);
    return run_ != nullptr ? ActionState(status_.summary, *run_) : CoordinatorState(status_.summary);
  }

  Result<int64_t> Number(const char* flag, int64_t fallback) const {
    Result<int64_t> number = Has(flag) ? ToInteger(call_.flags.at(flag)) : fallback;
    if (!number.ok() || *number < 0 || *number > INT32_MAX)
      return InvalidArgument(std::string("-") + flag + " needs a whole number");
    return number;
  }

  // Keeps the part that -offset and -len select.
  template <class T>
  Status CutPage(std::vector<T>* all, int64_t default_length) const {
    TUSK_ASSIGN(const int64_t offset, Number("offset", 1));
    TUSK_ASSIGN(const int64_t length, Number("len", default_length));
    all->erase(all->begin(), all->begin() + std::clamp<int64_t>(offset - 1, 0, std::ssize(*all)));
    all->erase(all->begin() + std::min<int64_t>(length, std::ssize(*all)), all->end());
    return OkStatus();
  }

  Status Refresh() {
    TUSK_ASSIGN(status_, client_.GetStatus(id_.flow, kAllTimes, true));
    run_ = nullptr;
    for (const auto& [time_s, run] : status_.record.runs) {
      if (id_.run_number ? run.number == *id_.run_number : id_.is_workflow) run_ = &run;
    }
    return id_.run_number && run_ == nullptr ? NotFound(call_.subject + " does not exist, or is no longer remembered")
                                             : OkStatus();
  }

  // Returns the run that the id names, or else those of -action or -date, or else all.
  Result<std::vector<const Run*>> ChosenRuns() const {
    const bool has_list = Has("action") || Has("date");
    if (has_list && (id_.is_workflow || run_ != nullptr))
      return InvalidArgument("-action and -date need the id of a coordinator");
    std::vector<const Run*> runs;
    for (const auto& [time_s, run] : status_.record.runs) {
      TUSK_ASSIGN(const bool is_chosen, has_list ? IsRunInList(run, call_.flags.at(Has("date") ? "date" : "action"), Has("date"))
                                                 : Result<bool>(run_ == nullptr || run_ == &run));
      if (is_chosen) runs.push_back(&run);
    }
    if (has_list && runs.empty()) return NotFound("No Actions match your criteria!");
    return runs;
  }

  // Reads the application from the DFS, with the given properties and below them `earlier`.
  Result<LoadedJob> Load(Properties earlier) const {
    TUSK_ASSIGN(Properties properties, GivenProperties(call_));
    const std::string user = call_.subject.empty() ? client_.user() : status_.summary.owner;
    properties.merge(earlier);
    properties.erase(kFailedNodesProperty);
    properties.erase(kSkippedNodesProperty);
    TUSK_ASSIGN(const auto files, ConnectToDfs(config_));
    return LoadFromCluster(std::move(properties), user, *files, config_, std::cerr);
  }

  Status Submit() {
    TUSK_ASSIGN(const LoadedJob job, Load({}));
    const bool is_coordinator = !job.flow->options.schedule.empty();
    const int64_t now_ms = WallClockMs();
    if (call_.verb == "dryrun")
      return is_coordinator ? PrintPlan(*job.flow, {.user = client_.user()}, now_ms, std::cout)
                            : (std::cout << "OK\n", OkStatus());
    if (!job.coordinators.empty()) return SubmitBundle(job);
    const AddOptions options{.name = MakeJobId(SecureRandom64(), now_ms, is_coordinator), .temporary = !is_coordinator};
    const bool starts = call_.verb == "run" && !is_coordinator;
    TUSK_ASSIGN(const std::string id, client_.Add(job.source, options, starts ? std::optional(now_ms / 1000) : std::nullopt));
    std::cout << "job: " << id << '\n';
    return OkStatus();
  }

  Status SubmitBundle(const LoadedJob& bundle) {
    std::cerr << "note: a bundle has no id here; control each coordinator by its own id\n";
    for (size_t i = 0; i < bundle.coordinators.size(); ++i) {
      const std::string& name = bundle.flow->steps[i].name;
      const auto id = client_.Add(bundle.coordinators[i], {.name = MakeJobId(SecureRandom64(), WallClockMs(), true)});
      TUSK_TRY(
          id.status().WithContext("the bundle stopped at the coordinator " + name +
                                  (i == 0 ? "" : " (those listed above are running; kill them before you submit it again)")));
      std::cout << "job: " << *id << ' ' << name << std::endl;
    }
    return OkStatus();
  }

  // Reads the job's files again.
  Status Replace() {
    TUSK_ASSIGN(const LoadedJob job, Load(Source().properties));
    if (job.flow->options.schedule.empty() == IsCoordinatorId(id_.flow))
      return InvalidArgument("a workflow cannot become a coordinator, or the reverse");
    if (status_.summary.schedule_killed) return FailedPrecondition(id_.flow + " has been killed; submit it again");
    const AddOptions options{
        .name = id_.flow, .replace = true, .paused = status_.summary.paused, .temporary = status_.summary.temporary};
    return client_.Add(job.source, options).status();
  }

  Status Info() {
    if (id_.is_workflow && id_.node.empty()) return PrintWorkflow(status_, run_, std::cout), OkStatus();
    if (id_.is_workflow) {
      const StepRun* const step = run_ == nullptr ? nullptr : run_->FindStep(id_.node);
      return step == nullptr ? NotFound("the job has no node " + id_.node)
                             : (PrintNode(call_.subject, *step, std::cout), OkStatus());
    }
    if (run_ != nullptr) {
      // The explanation of a waiting run lists what is missing on indented lines.
      TUSK_ASSIGN(const std::string why, run_->state == RunState::kWaiting ? client_.Why(id_.flow, run_->time_s) : std::string());
      const std::vector<std::string> missing = SplitList(why.substr(std::min(why.find("\n  "), why.size())), "\n");
      return PrintAction(status_.summary, *run_, missing.empty() ? "" : missing[0], std::cout), OkStatus();
    }
    TUSK_ASSIGN(const FlowPtr flow, ReadOozieFlow(Source()));
    TUSK_ASSIGN(std::vector<const Run*> runs, ChosenRuns());
    TUSK_TRY(CutPage(&runs, 1000));
    return PrintCoordinator(status_, flow->options, runs, std::cout), OkStatus();
  }

  Status Log() {
    TUSK_ASSIGN(const std::vector<const Run*> runs, ChosenRuns());
    for (const Run* run : runs) {
      for (const StepRun& step : run->steps) {
        if (!id_.node.empty() && step.name != id_.node) continue;
        const std::string heading = "ACTION[" + WorkflowIdOf(id_.flow, *run) + "@" + step.name + "] ";
        for (const Attempt& attempt : step.attempts) {
          if (attempt.job.empty()) continue;
          std::cout << heading << attempt.job << '\n';
          TUSK_TRY(client_.WriteLog(status_, *run, attempt, std::cout));
        }
        if (!step.result.message.empty() && step.state != StepState::kSkipped)
          std::cout << heading << step.result.message << '\n';
      }
    }
    return OkStatus();
  }

  // Prints each state in which it finds the job, until the job has ended.
  Status Poll() {
    TUSK_ASSIGN(const int64_t minutes, Number("timeout", 30));
    const auto deadline = std::chrono::steady_clock::now() + std::chrono::minutes(minutes);
    for (std::string last;; std::this_thread::sleep_for(std::chrono::milliseconds(250))) {
      TUSK_TRY(Refresh());
      if (std::exchange(last, State()) != State()) std::cout << last << std::endl;
      for (const char* const final : {"SUCCEEDED", "FAILED", "KILLED", "TIMEDOUT", "SKIPPED", "DONEWITHERROR"}) {
        if (last == final) return OkStatus();
      }
      if (std::chrono::steady_clock::now() >= deadline) return FailedPrecondition("the job has not ended within -timeout");
    }
  }

  Status Kill() {
    TUSK_ASSIGN(const std::vector<const Run*> runs, ChosenRuns());
    if (run_ == nullptr && !Has("action") && !Has("date")) {
      TUSK_TRY(client_.KillSchedule(id_.flow));
      return client_.Kill(id_.flow, kAllTimes).status();
    }
    for (const Run* run : runs) {
      if (!HasEnded(run->state)) TUSK_TRY(client_.Kill(id_.flow, {run->time_s, run->time_s + 1}).status());
    }
    if (!id_.is_workflow) PrintActionTimes(id_.flow, runs, std::cout);
    return OkStatus();
  }

  Status RerunWorkflow() {
    TUSK_TRY(ChosenRuns().status());
    if (run_ == nullptr || !HasEnded(run_->state))
      return FailedPrecondition("only a job that has ended can be rerun, and this one is " + State());
    if (Has("failed") || Has("nocleanup")) return InvalidArgument("-failed and -nocleanup need the id of a coordinator");
    TUSK_ASSIGN(Properties given, GivenProperties(call_));
    if (given.contains(kFailedNodesProperty) == given.contains(kSkippedNodesProperty))
      return InvalidArgument(std::string("a rerun needs either ") + kFailedNodesProperty + "=true|false or " +
                             kSkippedNodesProperty + "=A,B");
    RerunOptions options = RerunOf(*run_, text::EqualsIgnoreCase(ValueOf(given, kFailedNodesProperty), "true"));
    for (const std::string& node : SplitList(ValueOf(given, kSkippedNodesProperty), ",")) {
      options.keep.push_back(node);
      for (const StepRun& step : run_->steps) {
        if (step.name.starts_with(node + ".") && step.state == StepState::kSucceeded) options.keep.push_back(step.name);
      }
    }
    if (id_.run_number) {
      std::erase_if(given, [](const auto& entry) { return entry.first.starts_with("oozie."); });
      options.properties = std::move(given);
    } else {
      TUSK_TRY(Replace());
    }
    return client_.Rerun({id_.flow, run_->time_s}, options);
  }

  Status RerunActions() {
    if (run_ == nullptr && !Has("action") && !Has("date")) return InvalidArgument("a coordinator's rerun needs -action or -date");
    if (Has("refresh") && Has("failed"))
      return InvalidArgument(
          "-refresh cannot be combined with -failed, because the actions that are kept have read the earlier inputs");
    if (Has("config") || !call_.definitions.empty())
      return InvalidArgument("to change a coordinator's properties, use -update before -rerun");
    TUSK_ASSIGN(const std::vector<const Run*> runs, ChosenRuns());
    for (const Run* run : runs) {
      if (!HasEnded(run->state))
        return FailedPrecondition("action " + std::to_string(run->number) + " has not ended, so nothing is rerun");
    }
    // Oozie reads the workflow again for each run.
    if (!status_.summary.schedule_killed) TUSK_TRY(Replace());
    for (const Run* run : runs) {
      const std::string count = std::to_string(run->reruns + 1);
      RerunOptions options = RerunOf(*run, Has("failed"));
      options.keeps_inputs = !Has("refresh");
      if (!Has("failed")) options.properties = {{kGenerationProperty, count}, {kCleanupProperty, Has("nocleanup") ? "" : count}};
      TUSK_TRY(client_.Rerun({id_.flow, run->time_s}, options));
    }
    return PrintActionTimes(id_.flow, runs, std::cout), OkStatus();
  }

  // As in Oozie, a job must have one of the values of each name in the filter.
  Status Filter(std::vector<ListedJob>* jobs) const {
    const std::map<std::string, std::string ListedJob::*> fields{
        {"id", &ListedJob::id}, {"name", &ListedJob::name}, {"status", &ListedJob::state}, {"user", &ListedJob::user}};
    std::map<std::string, std::set<std::string>> wanted;
    for (const std::string& condition : SplitList(ValueOf(call_.flags, "filter"), ";")) {
      const size_t equals = condition.find('=');
      const std::string field = text::ToLower(condition.substr(0, equals));
      if (equals == condition.npos || !fields.contains(field))
        return InvalidArgument("the filter " + condition + " is not supported; there are id=, name=, status= and user=");
      wanted[field].insert(field == "status" ? text::ToUpper(condition.substr(equals + 1)) : condition.substr(equals + 1));
    }
    for (const auto& entry : wanted)
      std::erase_if(*jobs, [&](const ListedJob& job) { return !entry.second.contains(job.*fields.at(entry.first)); });
    return OkStatus();
  }

  Status ListJobs() {
    const std::string type = Has("jobtype") ? text::ToLower(call_.flags.at("jobtype")) : "wf";
    if (type != "wf" && !type.starts_with("coord"))
      return InvalidArgument("-jobtype " + type + " is not supported; there are wf and coordinator");
    TUSK_ASSIGN(const std::vector<FlowSummary> flows, client_.List());
    std::vector<ListedJob> jobs;
    for (const FlowSummary& flow : flows) {
      if (flow.format != kFormat) continue;
      if (!IsCoordinatorId(flow.name)) {
        if (type == "wf") jobs.push_back(ListedWorkflow(flow, flow.last_run ? &*flow.last_run : nullptr));
      } else if (type != "wf") {
        jobs.push_back(ListedCoordinator(flow));
      } else if (const auto status = client_.GetStatus(flow.name); status.status().code() != Code::kPermissionDenied) {
        TUSK_TRY(status.status());
        for (const auto& [time_s, run] : status->record.runs) {
          if (run.started_ms != 0) jobs.push_back(ListedWorkflow(flow, &run));
        }
      }
    }
    TUSK_TRY(Filter(&jobs));
    std::ranges::stable_sort(jobs, std::greater(), &ListedJob::created_ms);
    TUSK_TRY(CutPage(&jobs, 50));
    return PrintJobs(jobs, type != "wf", std::cout), OkStatus();
  }

  const OozieCall& call_;
  const config::Config& config_;
  Client& client_;
  JobId id_;
  FlowStatus status_;
  // The run of a workflow or of a coordinator's action. It points into status_.
  const Run* run_ = nullptr;
};

Status ExecuteCall(const OozieCall& call, const config::Config& config) {
  if (call.verb == "validate") return Validate(call, config);
  TUSK_ASSIGN(const auto client, Client::Connect(config));
  return OozieCommand(call, config, *client).Execute();
}

}  // namespace
}  // namespace oozie

int RunOozie(const std::vector<std::string>& arguments, const config::Config& config) {
  if (cli::IsAskedForTree()) return cli::ShowTree(oozie::DescribeOozie()), cli::kExitOk;
  const std::string first = arguments.empty() ? "" : arguments[0];
  if (first == "fs" || first == "prepare") {
    const auto files = oozie::ConnectToDfs(config);
    if (!files.ok()) return cli::Fail("tusk oozie", files.status());
    return oozie::RunFsOperations(**files, {arguments.begin() + 1, arguments.end()}, first == "prepare");
  }
  const auto is_help = [](const std::string& word) { return word == "--help" || word == "-help" || word == "-h"; };
  if (first == "help" || std::ranges::any_of(arguments, is_help)) return std::cout << oozie::kOozieUsage, cli::kExitOk;
  const auto call = oozie::ParseOozieCall(arguments);
  if (!call.ok()) return cli::Fail("tusk oozie", call.status()), cli::kExitUsage;
  const Status status = oozie::ExecuteCall(*call, config);
  return status.ok() ? cli::kExitOk : cli::Fail("tusk oozie", status);
}

}  // namespace tusk::flow

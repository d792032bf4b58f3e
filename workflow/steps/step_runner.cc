#include "workflow/steps/step_runner.h"

#include <algorithm>
#include <csignal>
#include <filesystem>
#include <fstream>
#include <thread>

#include "common/base/try.h"
#include "dfs/client/uri.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/protocol/launcher.h"
#include "workflow/steps/commit_fence.h"
#include "workflow/steps/job_link.h"
#include "workflow/steps/logged_process.h"
#include "workflow/steps/step_program.h"

namespace tusk::flow {
namespace {

using std::chrono::steady_clock;
using Effects = std::set<std::string, std::less<>>;

constexpr std::string_view kMakesEffect = "makes";
// The gateway may be away for this long. A statement that crashes its worker, or a program that is always killed, is executed only a few times.
constexpr std::chrono::seconds kGatewayPatience{120};
constexpr uint32_t kMaxInterruptions = 10;

StepResult Failure(std::string message, std::string_view error_code = {}) {
  return {.state = StepState::kFailed, .message = std::move(message), .error_code = std::string(error_code)};
}

StepResult Lost(const std::string& what) {
  return Failure(what + ", so it is unknown whether it has taken effect; check that and rerun it, or give the step " +
                     "retries if it is safe to repeat",
                 kLostErrorCode);
}

// Decides whether a program that has failed was only interrupted, and is started again.
class RestartPolicy {
 public:
  bool AllowsStartAfter(const ProcessEnd& end) {
    if (end.exit.signal == SIGKILL) return ++lost_ <= kMaxInterruptions;
    if (!HasLostGateway(end.errors)) return false;
    const bool has_connected = end.errors.find("Connection refused") == std::string::npos;
    if (has_connected || !give_up_at_) give_up_at_ = steady_clock::now() + kGatewayPatience;
    return has_connected ? ++lost_ <= kMaxInterruptions : steady_clock::now() < *give_up_at_;
  }

 private:
  std::optional<steady_clock::time_point> give_up_at_;
  uint32_t lost_ = 0;
};

class StepRunner {
 public:
  StepRunner(const StepTask& task, const TaskPlace& place)
      : task_(task), action_(task.action), place_(place), files_(place.files), directory_(place.directory + "/work") {}

  Result<StepResult> Run() {
    TUSK_TRY(Claim());
    Result<StepResult> result = RunClaimed();
    const Status error = result.status();
    if (!error.ok() && !IsPassing(error) && error.code() != Code::kCancelled && error.code() != Code::kAborted)
      result = Failure(error.message());
    if (result.ok() && result->error_code == kLostErrorCode) Note(result->message);
    log_->Close();
    return result;
  }

 private:
  void Note(const std::string& sentence) { log_->Write("tusk flow: " + sentence + "\n"); }

  // The task that creates the log is the only one that knows that nothing has been executed yet.
  Status Claim() {
    TUSK_ASSIGN(const bool is_claimed, files_.Exists(task_.paths.log));
    // This comes before the claim, so that it is never left half done.
    if (!is_claimed && RecoveryOf(action_) != Recovery::kMarkers) removal_ = RemoveMakes();
    if (IsPassing(removal_)) return removal_;
    Result<std::unique_ptr<dfs::OutputStream>> file = AlreadyExists(task_.paths.log + " exists");
    if (!is_claimed) file = files_.Create(task_.paths.log);
    is_first_task_ = file.ok();
    if (file.status().code() == Code::kAlreadyExists || file.status().code() == Code::kLeaseConflict) {
      const std::string number = std::to_string(place_.task_attempt);
      file = files_.Create(task_.paths.log + "." + std::string(10 - number.size(), '0') + number);
    }
    TUSK_TRY(file.status());
    log_ = std::make_unique<StepLog>(*std::move(file), task_.log_bytes);
    return OkStatus();
  }

  Result<StepResult> RunClaimed() {
    TUSK_TRY(removal_);
    const Recovery recovery = RecoveryOf(action_);
    if (!is_first_task_) {
      if (recovery == Recovery::kNone) return Lost("the command's task was lost while it ran");
      Note("the step's task was lost, and this one continues its work");
    }
    TUSK_TRY(BringFiles());
    if (recovery == Recovery::kMarkers) return RunWithMarkers();
    for (RestartPolicy policy;;) {
      TUSK_ASSIGN(const ProcessEnd end, Execute(ProgramOf(action_, dfs::CommitMarkers("")), ""));
      if (recovery == Recovery::kNone || end.exit.signal != SIGKILL || !policy.AllowsStartAfter(end)) return ResultOf(end);
      TUSK_TRY(PauseBeforeRestart());
    }
  }

  Result<StepResult> RunWithMarkers() {
    std::optional<ProcessEnd> last;
    RestartPolicy policy;
    for (uint32_t start = 0;; ++start) {
      TUSK_ASSIGN(const auto markers,
                  TakeCommitMarkers(files_, task_.paths.commits, {task_.attempt, place_.task_attempt, start}));
      if (is_first_task_ && start == 0) TUSK_TRY(AllowRepetition(markers));
      TUSK_ASSIGN(Effects effects, markers.List(files_));
      const bool has_removed = effects.erase(std::string(kMakesEffect)) > 0;
      // A program that reports a failure may have committed all the same, and only now is that certain.
      const bool is_done = effects.contains(FinalEffectOf(action_.kind));
      if (last && !is_done && !policy.AllowsStartAfter(*last)) return ResultOf(*last);
      if (auto result = ResultWithoutExecution(effects, is_done)) return *std::move(result);
      if (last) TUSK_TRY(PauseBeforeRestart());
      if (!has_removed && effects.empty() && !action_.makes.empty()) {
        TUSK_TRY(RemoveMakes());
        TUSK_TRY(markers.Mark(files_, kMakesEffect));
      }
      const StepProgram program = ProgramOf(action_, markers);
      if (program.is_unrepeatable) TUSK_TRY(markers.Mark(files_, dfs::kUnrepeatableMarker));
      TUSK_ASSIGN(last, Execute(program, markers.directory()));
      if (last->exit.succeeded()) return ResultOf(*last);
    }
  }

  std::optional<StepResult> ResultWithoutExecution(const Effects& effects, bool is_done) {
    if (!is_done && effects.contains(dfs::kUnrepeatableMarker))
      return Lost("the step was interrupted after it had begun something that cannot be repeated safely");
    // A resumable command decides by itself what it prints.
    if (action_.capture_output && action_.kind != Action::Kind::kCommand && !effects.empty()) {
      StepResult result =
          Failure("an earlier attempt has committed, but the output that the step captures was lost with it", kLostErrorCode);
      result.may_retry = false;
      return result;
    }
    if (!is_done) return std::nullopt;
    Note("the step has committed already, and is not executed again");
    return StepResult();
  }

  // A new attempt is a retry or a rerun, with which the user has asked for the repetition.
  Status AllowRepetition(const dfs::CommitMarkers& markers) {
    TUSK_ASSIGN(const auto entries, files_.List(markers.directory()));
    for (const dfs::FileStatus& entry : entries) {
      if (dfs::PathName(entry.path).starts_with(dfs::kUnrepeatableMarker))
        TUSK_TRY(files_.Delete(entry.path, false, dfs::Trash::kSkip).status());
    }
    return OkStatus();
  }

  Status PauseBeforeRestart() {
    Note("the program was interrupted; what has not been committed is executed again");
    std::this_thread::sleep_for(std::chrono::milliseconds(500));
    return place_.goes_on() ? OkStatus() : Cancelled("the step's task was told to stop");
  }

  Status RemoveMakes() {
    for (const std::string& word : action_.makes) {
      TUSK_ASSIGN(const std::string absolute, dfs::AbsolutePath(files_, word));
      TUSK_ASSIGN(const std::string path, dfs::NormalizePath(absolute));
      const auto contains = [&](const std::string& other) { return path == "/" || (other + "/").starts_with(path + "/"); };
      if (contains(files_.HomeDirectory()) || contains(task_.paths.log)) {
        return InvalidArgument(
            "the step makes " + path +
            ", and removing that would delete your home directory or the flow's own files; name a path below it");
      }
      TUSK_TRY(files_.Delete(path, true, dfs::Trash::kUse).status().WithContext("cannot remove the earlier " + path));
    }
    return OkStatus();
  }

  // Returns the local path, whose directory exists.
  Result<std::string> LocalPathOf(const std::string& name) const {
    const std::filesystem::path relative = std::filesystem::path(name).lexically_normal();
    if (relative.empty() || relative.is_absolute() || *relative.begin() == ".." || *relative.begin() == ".")
      return InvalidArgument("the file \"" + name + "\" would not be in the step's working directory");
    const std::filesystem::path path = directory_ / relative;
    std::error_code error;
    std::filesystem::create_directories(path.parent_path(), error);
    if (error) return FromErrno(error.value(), "cannot make the directory of " + path.string());
    return path.string();
  }

  static void MakeExecutable(const std::string& path) {
    // A program that stays without the right says so when it is started.
    std::error_code ignored;
    std::filesystem::permissions(path, std::filesystem::perms::owner_all, std::filesystem::perm_options::add, ignored);
  }

  Status WriteLocalFile(const std::string& name, const std::string& bytes) const {
    TUSK_ASSIGN(const std::string path, LocalPathOf(name));
    std::ofstream file(path, std::ios::binary);
    file << bytes;
    file.close();
    if (!file) return IoError("cannot write " + path + "; is the disk full?");
    MakeExecutable(path);
    return OkStatus();
  }

  Status BringFiles() {
    std::error_code error;
    std::filesystem::create_directory(directory_, error);
    if (error) return FromErrno(error.value(), "cannot make " + directory_.string());
    for (const auto& [name, bytes] : action_.files) TUSK_TRY(WriteLocalFile(name, bytes));
    for (const auto& [name, source] : action_.dfs_files) {
      TUSK_ASSIGN(const std::string path, LocalPathOf(name));
      TUSK_ASSIGN(const ProcessEnd end, Spawn({"tusk", "dfs", "-get", source, path}, {}));
      if (!end.exit.succeeded())
        return FailedPrecondition("cannot fetch " + source + ": " + std::string(ErrorLineOf(end.errors)));
      MakeExecutable(path);
    }
    return OkStatus();
  }

  // Waits for the jobs of earlier executions, which may still publish, and returns the outputs of those that have.
  Result<std::string> AwaitEarlierJobs() {
    std::string outputs;
    TUSK_ASSIGN(const bool has_jobs, files_.Exists(task_.paths.submissions));
    if (!has_jobs) return outputs;
    TUSK_ASSIGN(auto addresses, rpc::ParseAddressList(task_.jobtrackers));
    JobLink link(std::move(addresses));
    for (bool has_told = false;; std::this_thread::sleep_for(std::chrono::milliseconds(200))) {
      if (!place_.goes_on()) return Cancelled("the step's task was told to stop");
      log_->FlushIfDue();
      const auto jobs = link.RecordedJobs(files_, task_.paths.submissions);
      if (IsPassing(jobs.status())) continue;
      TUSK_TRY(jobs.status());
      if (const auto running = std::ranges::find(*jobs, false, &JobLink::Job::has_ended); running != jobs->end()) {
        if (!std::exchange(has_told, true)) Note("waiting for " + running->id + ", which an earlier attempt has submitted");
        continue;
      }
      for (const JobLink::Job& job : *jobs) {
        if (job.state == mr::wire::JobState::SUCCEEDED) outputs += job.output + "\n";
      }
      return outputs;
    }
  }

  Result<ProcessEnd> Execute(const StepProgram& program, const std::string& markers) {
    if (!program.script_name.empty()) TUSK_TRY(WriteLocalFile(program.script_name, program.script));
    Properties variables = action_.environment;
    TUSK_ASSIGN(variables[mr::kPublishedOutputsVariable], AwaitEarlierJobs());
    variables[mr::kSubmissionsVariable] = task_.paths.submissions;
    // What `tusk sql` starts with a backslash command must not take the step's markers for its own.
    variables[dfs::kCommitMarkersVariable] = action_.kind == Action::Kind::kSql ? "" : markers;
    return Spawn(program.words, std::move(variables));
  }

  Result<ProcessEnd> Spawn(std::vector<std::string> words, Properties variables) {
    const char* const path = std::getenv("PATH");
    variables.emplace(
        "PATH", task_.programs + ":" + task_.programs + "/../lib/tusk/hadoop/bin:" + (path == nullptr ? "/usr/bin:/bin" : path));
    // Without security, programs state the name of their user.
    for (const char* const name : {"TUSK_DFS_USER", "TUSK_FLOW_OWNER", "PGUSER", "USER", "LOGNAME"})
      variables.emplace(name, mr::UserOfFileSystem(files_));
    std::vector<std::string> environment;
    for (std::string& variable : process::CurrentEnvironment()) {
      const std::string name = variable.substr(0, variable.find('='));
      if (IsInheritedBySteps(name) && !variables.contains(name)) environment.push_back(std::move(variable));
    }
    for (const auto& [name, value] : variables) environment.push_back(name + "=" + value);
    // env searches the new PATH.
    if (!words.front().starts_with('/')) words.insert(words.begin(), "/usr/bin/env");
    return RunLogged({.arguments = std::move(words), .environment = std::move(environment), .directory = directory_}, *log_,
                     place_.goes_on);
  }

  StepResult ResultOf(const ProcessEnd& end) const {
    StepResult result;
    if (!end.exit.succeeded()) {
      const std::string_view line = ErrorLineOf(end.errors);
      result =
          Failure(end.exit.Describe() + (line.empty() ? "" : ": ") + std::string(line), std::to_string(end.exit.shell_code()));
    }
    if (!action_.capture_output) return result;
    if (end.output.size() <= kMaxCapturedBytes) {
      result.outputs = ParseOutputs(end.output);
    } else if (end.exit.succeeded()) {
      result = Failure("the step has printed more than the 64 KiB that can be captured; write the rest to standard error");
      result.may_retry = false;
    }
    return result;
  }

  const StepTask& task_;
  const Action& action_;
  const TaskPlace& place_;
  dfs::FileSystem& files_;
  const std::filesystem::path directory_;
  bool is_first_task_ = false;
  Status removal_;  // Of the action's `makes`, if that came before the claim.
  std::unique_ptr<StepLog> log_;
};

}  // namespace

Result<StepResult> RunStep(const StepTask& task, const TaskPlace& place) { return StepRunner(task, place).Run(); }

}  // namespace tusk::flow

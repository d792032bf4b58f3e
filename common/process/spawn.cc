#include "common/process/spawn.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/resource.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>

#include "common/process/exit_status.h"

namespace tusk::process {
namespace {

constexpr int kCannotExecuteCode = 127;

// Owns the descriptors that the parent needs only until it has forked.
class TemporaryDescriptors {
 public:
  TemporaryDescriptors() = default;
  TemporaryDescriptors(const TemporaryDescriptors&) = delete;
  TemporaryDescriptors& operator=(const TemporaryDescriptors&) = delete;
  ~TemporaryDescriptors() {
    for (const int fd : fds_) ::close(fd);
  }

  void Adopt(int fd) { fds_.push_back(fd); }
  // Returns `fd` or a copy of it whose number is above `limit`, or -1 with errno set.
  int Above(int limit, int fd) {
    if (fd > limit) return fd;
    const int copy = ::fcntl(fd, F_DUPFD_CLOEXEC, limit + 1);
    if (copy >= 0) Adopt(copy);
    return copy;
  }

 private:
  std::vector<int> fds_;
};

// Everything that the child needs. It is prepared before the fork, because the child must not allocate.
struct ChildPlan {
  const SpawnOptions& options;
  const char* program;
  std::vector<char*> arguments = {};
  std::vector<char*> environment = {};
  // No source is a target, so no descriptor is overwritten before it is copied.
  std::vector<DescriptorMapping> descriptors = {};
  int highest_target = STDERR_FILENO;
  // The pipe on which the child reports a failure. A successful exec closes it.
  int report_fd = -1;
  pid_t parent = 0;
};

std::vector<char*> NullTerminatedPointers(const std::vector<std::string>& texts) {
  std::vector<char*> pointers;
  pointers.reserve(texts.size() + 1);
  for (const std::string& text : texts) pointers.push_back(const_cast<char*>(text.c_str()));
  pointers.push_back(nullptr);
  return pointers;
}

// The C library's execvpe neither allocates nor locks; its own posix_spawnp runs the same code in the child.
void Execute(const char* program, Lookup lookup, char* const* arguments, char* const* environment) {
  if (lookup == Lookup::kLikeShell) {
    ::execvpe(program, arguments, environment);
  } else {
    ::execve(program, arguments, environment);
  }
}

// The step is a literal, which the parent has at the same address.
[[noreturn]] void ReportAndExit(int report_fd, const char* confinement_step = nullptr) {
  const SpawnFailure failure{errno, true, confinement_step};
  [[maybe_unused]] const ssize_t written = ::write(report_fd, &failure, sizeof failure);
  ::_exit(kCannotExecuteCode);
}

void ResetSignals(const SpawnOptions& options) {
  if (options.reset_signals == SignalReset::kSigpipe) ::signal(SIGPIPE, SIG_DFL);
  if (options.reset_signals == SignalReset::kAll) {
    for (int number = 1; number < NSIG; ++number) ::signal(number, SIG_DFL);
  }
  if (options.unblock_signals) {
    sigset_t none;
    sigemptyset(&none);
    ::sigprocmask(SIG_SETMASK, &none, nullptr);
  }
}

// /dev/null is copied first, because it may have been opened under the number of another target.
bool MapDescriptors(const std::vector<DescriptorMapping>& descriptors, int null_fd) {
  bool null_is_in_place = false;
  for (const auto& [target, source] : descriptors) {
    if (source != kNullInput) continue;
    if (::dup2(null_fd, target) < 0) return false;
    null_is_in_place |= target == null_fd;
  }
  if (null_fd >= 0 && !null_is_in_place) ::close(null_fd);
  return std::ranges::all_of(descriptors, [](const DescriptorMapping& mapping) {
    return mapping.source == kNullInput || ::dup2(mapping.source, mapping.target) >= 0;
  });
}

// Returns the new number of the report pipe, which stays open until the exec.
int CloseOtherDescriptors(const ChildPlan& plan) {
  const int report_fd = plan.highest_target + 1;
  if (plan.report_fd != report_fd && ::dup3(plan.report_fd, report_fd, O_CLOEXEC) < 0) ReportAndExit(plan.report_fd);
  for (int fd = STDERR_FILENO + 1; fd < report_fd; ++fd) {
    if (std::ranges::count(plan.descriptors, fd, &DescriptorMapping::target) == 0) ::close(fd);
  }
  ::syscall(SYS_close_range, static_cast<unsigned>(report_fd + 1), ~0U, 0U);
  return report_fd;
}

[[noreturn]] void RunChild(const ChildPlan& plan) {
  const SpawnOptions& options = plan.options;
  if (options.new_process_group) ::setpgid(0, 0);
  if (options.confinement != nullptr) {
    if (const char* const step = options.confinement->Enter()) ReportAndExit(plan.report_fd, step);
  }
  if (options.kill_with_parent) {
    if (::prctl(PR_SET_PDEATHSIG, SIGKILL) != 0) ReportAndExit(plan.report_fd);
    // The parent may have ended before the signal was armed.
    if (::getppid() != plan.parent) ::_exit(kCannotExecuteCode);
  }
  if (options.disable_core_dumps) {
    const rlimit no_core{0, 0};
    ::setrlimit(RLIMIT_CORE, &no_core);
  }
  ResetSignals(options);
  const bool needs_null = std::ranges::count(plan.descriptors, kNullInput, &DescriptorMapping::source) > 0;
  const int null_fd = needs_null ? ::open("/dev/null", O_RDONLY) : -1;
  if (needs_null && null_fd < 0) ReportAndExit(plan.report_fd);
  if (!options.directory.empty() && ::chdir(options.directory.c_str()) != 0) ReportAndExit(plan.report_fd);
  if (!MapDescriptors(plan.descriptors, null_fd)) ReportAndExit(plan.report_fd);
  const int report_fd = options.close_other_descriptors ? CloseOtherDescriptors(plan) : plan.report_fd;
  Execute(plan.program, options.lookup, plan.arguments.data(), options.environment ? plan.environment.data() : environ);
  ReportAndExit(report_fd);
}

// Takes ownership of `report_fd`. Returns the child's id, or the negated errno.
pid_t ForkChild(const SpawnOptions& options, const std::string& program, int report_fd) {
  TemporaryDescriptors temporary;
  temporary.Adopt(report_fd);
  ChildPlan plan{.options = options, .program = program.c_str(), .descriptors = options.descriptors};
  plan.arguments = NullTerminatedPointers(options.arguments);
  if (options.environment) plan.environment = NullTerminatedPointers(*options.environment);
  for (const DescriptorMapping& mapping : plan.descriptors) plan.highest_target = std::max(plan.highest_target, mapping.target);
  for (DescriptorMapping& mapping : plan.descriptors) {
    if (mapping.source == kNullInput) continue;
    mapping.source = temporary.Above(plan.highest_target, mapping.source);
    if (mapping.source < 0) return -errno;
  }
  plan.report_fd = temporary.Above(plan.highest_target, report_fd);
  if (plan.report_fd < 0) return -errno;

  const Confinement* const confinement = options.confinement;
  // In a PID namespace getppid returns 0, so such a child must notice the parent's early end by other means.
  plan.parent = confinement != nullptr && confinement->hides_parent() ? 0 : ::getpid();
  const pid_t pid = confinement != nullptr ? confinement->Fork() : ::fork();
  if (pid < 0) return -errno;
  if (pid == 0) RunChild(plan);
  // Whichever process comes first, the group exists before anybody signals it.
  if (options.new_process_group) ::setpgid(pid, pid);
  return pid;
}

// Returns the child's id, or -1 after it has set `failure`.
pid_t ForkAndAwaitExec(const SpawnOptions& options, const std::string& program, SpawnFailure* failure) {
  std::array<int, 2> report{-1, -1};
  if (::pipe2(report.data(), O_CLOEXEC) != 0) {
    failure->error = errno;
    return -1;
  }
  TemporaryDescriptors temporary;
  temporary.Adopt(report[0]);
  const pid_t pid = ForkChild(options, program, report[1]);
  if (pid < 0) {
    failure->error = -pid;
    return -1;
  }
  ssize_t got = 0;
  do {
    got = ::read(report[0], failure, sizeof *failure);
  } while (got < 0 && errno == EINTR);
  if (got != static_cast<ssize_t>(sizeof *failure)) return pid;
  (void)Wait(pid);
  return -1;
}

}  // namespace

Result<pid_t> Spawn(const SpawnOptions& options, SpawnFailure* failure) {
  if (options.arguments.empty()) return InvalidArgument("cannot start a process without the name of a program");
  const std::string& program = options.program.empty() ? options.arguments.front() : options.program;
  SpawnFailure found;
  const pid_t pid = ForkAndAwaitExec(options, program, &found);
  if (failure != nullptr) *failure = found;
  if (pid > 0) return pid;
  const std::string& name = options.description.empty() ? program : options.description;
  if (found.confinement_step != nullptr) {
    return FromErrno(found.error, "cannot confine " + name + ": an error occurred while " + found.confinement_step);
  }
  return FromErrno(found.error, (found.in_child ? "cannot run " : "cannot start a process for ") + name);
}

Status ReplaceProcess(const std::vector<std::string>& arguments, Lookup lookup, const std::string& description) {
  if (arguments.empty()) return InvalidArgument("cannot run " + description + " without the name of a program");
  const std::vector<char*> pointers = NullTerminatedPointers(arguments);
  Execute(pointers.front(), lookup, pointers.data(), environ);
  const int error = errno;
  return FromErrno(error, "cannot run " + description);
}

std::vector<std::string> CurrentEnvironment() {
  std::vector<std::string> variables;
  for (char** variable = environ; *variable != nullptr; ++variable) variables.emplace_back(*variable);
  return variables;
}

}  // namespace tusk::process

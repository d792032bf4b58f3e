#include "common/process/exit_status.h"

#include <glog/logging.h>
#include <signal.h>
#include <string.h>
#include <sys/wait.h>

#include <cerrno>

namespace tusk::process {

ExitStatus ExitStatus::FromWaitStatus(int wait_status) {
  if (WIFSIGNALED(wait_status)) return {.signal = WTERMSIG(wait_status)};
  return {.code = WEXITSTATUS(wait_status)};
}

std::string ExitStatus::Describe() const {
  if (exited()) return "exited with code " + std::to_string(code);
  const char* const name = ::sigabbrev_np(signal);
  return "was killed by signal " + std::to_string(signal) + (name == nullptr ? "" : " (SIG" + std::string(name) + ")");
}

Result<ExitStatus> Wait(pid_t pid) {
  // To waitpid, zero and negative numbers mean any of several children.
  if (pid <= 0) return InvalidArgument("cannot wait for the process " + std::to_string(pid) + ": that is not a process id");
  int wait_status = 0;
  while (::waitpid(pid, &wait_status, 0) < 0) {
    if (const int error = errno; error != EINTR) {
      return FromErrno(error, "cannot learn how the process " + std::to_string(pid) + " ended (is SIGCHLD ignored?)");
    }
  }
  return ExitStatus::FromWaitStatus(wait_status);
}

void KillAndReap(pid_t pid) {
  CHECK_GT(pid, 0) << "kill would signal a whole group of processes";
  ::kill(pid, SIGKILL);
  (void)Wait(pid);
}

}  // namespace tusk::process

// Waits for a child process and says how it ended.
//
// Thread: any.
#pragma once

#include <sys/types.h>

#include <string>

#include "common/base/result.h"

namespace tusk::process {

struct ExitStatus {
  // The exit code, or 0 if a signal ended the process.
  int code = 0;
  // The signal that ended the process, or 0 if it exited.
  int signal = 0;

  // Decodes the status that waitpid stores for a process that has ended.
  static ExitStatus FromWaitStatus(int wait_status);

  bool exited() const { return signal == 0; }
  bool succeeded() const { return exited() && code == 0; }
  // Returns what a shell reports in `$?`: the exit code, or 128 plus the signal.
  int shell_code() const { return exited() ? code : 128 + signal; }
  // Returns "exited with code 3" or "was killed by signal 11 (SIGSEGV)".
  std::string Describe() const;
};

// Blocks until the child has ended, and reaps it. It fails if `pid` is not an unreaped child of this process.
Result<ExitStatus> Wait(pid_t pid);

// Ends the child with SIGKILL, and reaps it.
void KillAndReap(pid_t pid);

}  // namespace tusk::process

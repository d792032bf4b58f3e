#include "common/cli/finish_output.h"

#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "common/cli/exit_code.h"
#include "common/storage/check_close.h"

namespace tusk::cli {

int FinishOutput(std::string_view program, int exit_code) {
  // The reader of a pipe may leave early, which each command judges for itself.
  struct stat output {};
  if (exit_code != kExitOk || ::fstat(STDOUT_FILENO, &output) != 0 || !S_ISREG(output.st_mode)) return exit_code;
  const Status finished = std::fflush(stdout) == 0 ? storage::CheckClose(STDOUT_FILENO, "the standard output")
                                                   : FromErrno(errno, "cannot write to the standard output");
  return finished.ok() ? exit_code : Fail(program, finished);
}

}  // namespace tusk::cli

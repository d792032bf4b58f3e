#include "common/process/shell_command.h"

#include <cstdlib>

namespace tusk::process {

std::string QuoteForShell(std::string_view text) {
  std::string word = "'";
  for (const char c : text) {
    if (c == '\'') {
      word += "'\\''";
    } else {
      word += c;
    }
  }
  return word + "'";
}

bool RunShellCommand(const std::string& command) {
  return std::system(command.c_str()) == 0;  // NOLINT(cert-env33-c): running a command line is the purpose.
}

FILE* OpenShellPipe(const std::string& command, PipeDirection direction) {
  return ::popen(command.c_str(), direction == PipeDirection::kFromCommand ? "re" : "we");  // NOLINT(cert-env33-c): as above.
}

bool CloseShellPipe(FILE* pipe) { return ::pclose(pipe) == 0; }

}  // namespace tusk::process

#include "cluster/launcher/process.h"

#include <fcntl.h>
#include <string.h>
#include <unistd.h>

#include <cerrno>
#include <deque>
#include <fstream>

#include "common/net/local_socket.h"
#include "common/process/spawn.h"

namespace tusk::cluster {

Result<pid_t> Process::Start(const std::string& binary, const std::vector<std::string>& arguments, const std::string& log_file) {
  if (::access(binary.c_str(), X_OK) != 0) return FromErrno(errno, "cannot execute " + binary);
  const int log = ::open(log_file.c_str(), O_WRONLY | O_CREAT | O_APPEND | O_CLOEXEC, 0600);
  if (log < 0) return FromErrno(errno, "cannot open the log file " + log_file);
  const net::Descriptor log_owner(log);
  process::SpawnOptions options{.arguments = {binary},
                                .descriptors = {{STDIN_FILENO, process::kNullInput}, {STDOUT_FILENO, log}, {STDERR_FILENO, log}},
                                // Ctrl-C at the terminal is for the commands, not for the daemons.
                                .new_process_group = true,
                                .kill_with_parent = true,
                                .unblock_signals = true};
  options.arguments.insert(options.arguments.end(), arguments.begin(), arguments.end());
  return process::Spawn(options);
}

std::string Process::DescribeEnd(const process::ExitStatus& end) {
  if (end.exited()) return end.Describe();
  return "killed by signal " + std::to_string(end.signal) + " (" + ::strsignal(end.signal) + ")";
}

std::string LogTail(const std::string& path, size_t lines) {
  std::ifstream file(path);
  std::deque<std::string> tail;
  for (std::string line; std::getline(file, line);) {
    tail.push_back(line);
    if (tail.size() > lines) tail.pop_front();
  }
  std::string text;
  for (const auto& line : tail) text += line + "\n";
  return text;
}

}  // namespace tusk::cluster

#include "sqlgateway/tools/pig/command/local_host.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "common/base/try.h"
#include "common/process/exit_status.h"
#include "common/process/spawn.h"
#include "dfs/protocol/user_path.h"

namespace tusk::sql::pig {
namespace {

Result<std::string> ReadLocalScript(const std::string& path) {
  const auto local = dfs::LocalPath(path);
  if (!local.ok())
    return Status(Code::kUnimplemented, "cannot read " + path + ": scripts are local files; copy it with `tusk dfs -get`");
  const int descriptor = ::open(local->c_str(), O_RDONLY | O_CLOEXEC);
  if (descriptor < 0) return FromErrno(errno, "cannot read " + path);
  Result<std::string> bytes = ReadScriptBytes(descriptor, path);
  ::close(descriptor);
  return bytes;
}

Result<pid_t> StartShell(const std::string& shell, const std::string& command, int output) {
  return process::Spawn({.arguments = {shell, "-c", command},
                         .lookup = process::Lookup::kLikeShell,
                         .descriptors = {{STDIN_FILENO, process::kNullInput}, {STDOUT_FILENO, output}},
                         .close_other_descriptors = true,
                         .reset_signals = process::SignalReset::kSigpipe});
}

Status AwaitShell(pid_t shell, const std::string& command) {
  TUSK_ASSIGN(const process::ExitStatus exit, process::Wait(shell));
  return exit.succeeded() ? OkStatus() : IoError("the command `" + command + "` " + exit.Describe());
}

Result<std::string> OutputOfCommand(const std::string& command) {
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) return FromErrno(errno, "cannot make a pipe");
  const Result<pid_t> shell = StartShell("bash", command, ends[1]);
  ::close(ends[1]);
  Result<std::string> output = ReadScriptBytes(ends[0], "the output of `" + command + "`");
  ::close(ends[0]);
  TUSK_TRY(shell.status());
  if (output.ok() && output->size() > kMaxScriptBytes) {
    process::KillAndReap(*shell);
    return ResourceExhausted("the command `" + command + "` prints more than 4 MiB");
  }
  TUSK_TRY(AwaitShell(*shell, command));
  return output;
}

}  // namespace

ScriptHost LocalScriptHost() { return {ReadLocalScript, OutputOfCommand}; }

Result<std::string> ReadScriptBytes(int descriptor, const std::string& name) {
  std::string bytes;
  char buffer[16 << 10];
  while (bytes.size() <= kMaxScriptBytes) {
    const ssize_t count = ::read(descriptor, buffer, std::min(sizeof buffer, kMaxScriptBytes + 1 - bytes.size()));
    if (count == 0) break;
    if (count < 0 && errno != EINTR) return FromErrno(errno, "cannot read " + name);
    if (count > 0) bytes.append(buffer, static_cast<size_t>(count));
  }
  return bytes;
}

Status RunShellVerb(const std::string& command) {
  TUSK_ASSIGN(const pid_t shell, StartShell("sh", command, STDOUT_FILENO));
  return AwaitShell(shell, command);
}

Status WriteStandardOutput(std::string_view bytes) {
  if (std::fwrite(bytes.data(), 1, bytes.size(), stdout) != bytes.size() || std::fflush(stdout) != 0)
    return FromErrno(errno, "cannot write to standard output");
  return OkStatus();
}

}  // namespace tusk::sql::pig

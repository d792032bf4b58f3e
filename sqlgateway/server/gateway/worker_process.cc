#include "sqlgateway/server/gateway/worker_process.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <cerrno>

#include "common/base/try.h"
#include "common/process/exit_status.h"
#include "common/process/spawn.h"
#include "sqlgateway/values/protocol/worker_link.h"

namespace tusk::sql::gateway {
namespace {

constexpr int kLooks = 500;  // whether it has ended by itself, and removed its files
constexpr useconds_t kLookMicros = 1'000;

struct SocketEnds {
  net::Descriptor ours, theirs;
};

Result<SocketEnds> MakeSockets() {
  std::array<int, 2> pair{-1, -1};
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, pair.data()) != 0) {
    return FromErrno(errno, "cannot make the sockets of an SQL worker");
  }
  SocketEnds ends{net::Descriptor(pair[0]), net::Descriptor(pair[1])};
  if (::fcntl(ends.ours.fd(), F_SETFL, O_NONBLOCK) != 0) {
    return FromErrno(errno, "cannot make the sockets of an SQL worker");
  }
  return ends;
}

}  // namespace

Result<WorkerProcess> StartWorker(const std::string& program, const std::vector<std::string>& environment) {
  TUSK_ASSIGN(SocketEnds data, MakeSockets());
  TUSK_ASSIGN(SocketEnds control, MakeSockets());
  // The given variables come first, so that getenv finds them before inherited ones of the same name.
  std::vector<std::string> variables = process::CurrentEnvironment();
  variables.insert(variables.begin(), environment.begin(), environment.end());
  const process::SpawnOptions options{.arguments = {program},
                                      .environment = std::move(variables),
                                      .descriptors = {{STDIN_FILENO, process::kNullInput},
                                                      {link::kDataFd, data.theirs.fd()},
                                                      {link::kControlFd, control.theirs.fd()}},
                                      .close_other_descriptors = true,
                                      .new_process_group = true,
                                      .kill_with_parent = true,
                                      .disable_core_dumps = true,
                                      .reset_signals = process::SignalReset::kAll,
                                      .unblock_signals = true};
  TUSK_ASSIGN(const pid_t pid, process::Spawn(options));
  return WorkerProcess{pid, std::move(data.ours), std::move(control.ours)};
}

void KillWorker(pid_t pid) { ::kill(-pid, SIGKILL); }

std::string EndWorker(pid_t pid) {
  siginfo_t ended{};
  for (int i = 0; i < kLooks && ended.si_pid == 0; ++i) {
    if (i > 0) ::usleep(kLookMicros);
    ::waitid(P_PID, static_cast<id_t>(pid), &ended, WEXITED | WNOHANG | WNOWAIT);
  }
  // Before its leader is reaped: until then the group's number cannot belong to anybody else.
  KillWorker(pid);
  const auto end = process::Wait(pid);
  return end.ok() ? end->Describe() : "has ended: " + end.status().message();
}

}  // namespace tusk::sql::gateway

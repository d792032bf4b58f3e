#include "python/bridge/worker_process.h"

#include <signal.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <chrono>
#include <stdexcept>
#include <thread>

#include "common/base/errno_code.h"
#include "common/process/exit_status.h"
#include "common/process/spawn.h"

namespace tusk::python {
namespace {

constexpr int kWorkerDescriptor = 3;
constexpr uint64_t kLongestReply = uint64_t{4} << 30;
constexpr std::chrono::seconds kTimeToClose{5};

// Python gives hash("a") another value in each process unless it has a seed, so that keys made with it would differ between tasks.
std::vector<std::string> EnvironmentOfWorker() {
  std::vector<std::string> variables = {"PYTHONHASHSEED=0"};
  for (char** variable = environ; *variable != nullptr; ++variable) {
    if (!std::string_view(*variable).starts_with("PYTHONHASHSEED=")) variables.emplace_back(*variable);
  }
  return variables;
}

}  // namespace

WorkerProcess::~WorkerProcess() {
  if (pid_ > 0) End();
}

void WorkerProcess::Start() {
  int ends[2];
  if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends) != 0)
    throw std::runtime_error(FromErrno(errno, "cannot make a socket for the Python worker").message());
  process::SpawnOptions options;
  options.lookup = process::Lookup::kLikeShell;
  options.directory = directory_;
  options.environment = EnvironmentOfWorker();
  options.descriptors = {{0, process::kNullInput}, {kWorkerDescriptor, ends[1]}};
  options.close_other_descriptors = options.kill_with_parent = true;
  std::string reasons;
  for (size_t i = 0; i < interpreters_.size() && pid_ < 0; ++i) {
    options.arguments = arguments_;
    options.arguments.insert(options.arguments.begin(), interpreters_[i]);
    const Result<pid_t> started = process::Spawn(options);
    if (started.ok()) pid_ = *started;
    reasons += started.status().message() + "; ";
  }
  ::close(ends[1]);
  if (pid_ < 0) {
    ::close(ends[0]);
    throw std::runtime_error(reasons + "install Python on this machine, or name it with set_python_executable");
  }
  socket_ = ends[0];
}

std::string WorkerProcess::Call(const Parts& parts) {
  if (pid_ < 0) Start();
  const std::string message = EncodeMessage(parts);
  for (std::string_view left = message; !left.empty();) {
    const ssize_t sent = ::send(socket_, left.data(), left.size(), MSG_NOSIGNAL);
    if (sent < 0 && errno != EINTR) FailAsEnded();
    if (sent > 0) left.remove_prefix(static_cast<size_t>(sent));
  }
  uint64_t size = 0;
  ReadFully(reinterpret_cast<char*>(&size), sizeof size);
  if (size > kLongestReply) throw std::runtime_error("the Python worker has made more than 4 GiB of one chunk of records");
  std::string body(size, '\0');
  ReadFully(body.data(), body.size());
  return body;
}

void WorkerProcess::ReadFully(char* to, size_t size) {
  for (size_t done = 0; done < size;) {
    const ssize_t count = ::read(socket_, to + done, size - done);
    if (count == 0 || (count < 0 && errno != EINTR)) FailAsEnded();
    if (count > 0) done += static_cast<size_t>(count);
  }
}

void WorkerProcess::FailAsEnded() {
  throw std::runtime_error("the Python worker " + End() + "; `tusk stream logs` shows what it has printed");
}

std::string WorkerProcess::End() {
  // A process that writes a snapshot may still have a copy of the descriptor.
  ::shutdown(socket_, SHUT_RDWR);
  ::close(std::exchange(socket_, -1));
  const pid_t pid = std::exchange(pid_, -1);
  const auto deadline = std::chrono::steady_clock::now() + kTimeToClose;
  int status = 0;
  while (::waitpid(pid, &status, WNOHANG) == 0) {
    if (std::chrono::steady_clock::now() > deadline) {
      process::KillAndReap(pid);
      return "has closed its connection";
    }
    std::this_thread::sleep_for(std::chrono::milliseconds(2));
  }
  return process::ExitStatus::FromWaitStatus(status).Describe();
}

}  // namespace tusk::python

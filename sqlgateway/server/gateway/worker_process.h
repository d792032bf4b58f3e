// Starts a worker program and ends it: its two sockets (worker_link.h), its environment, its death with this process.
//
// The child gets: its own process group, SIGKILL when the thread that started it ends, no core files, default signals, no descriptors but
// standard ones and the two sockets. Thread: StartWorker on a thread that lives as long as the worker shall; the others on any.
#pragma once

#include <sys/types.h>

#include <string>
#include <vector>

#include "common/base/result.h"
#include "common/net/local_socket.h"

namespace tusk::sql::gateway {

struct WorkerProcess {
  pid_t pid = -1;
  net::Descriptor data, control;  // non-blocking
};

// `environment`: NAME=VALUE, in front of this process's own. An error says why the program cannot run.
Result<WorkerProcess> StartWorker(const std::string& program, const std::vector<std::string>& environment);

void KillWorker(pid_t pid);  // and all that it has started; it is still to be reaped

// Reaps one whose sockets are closed: it ends by itself, or is killed after a moment. "exited with code 3", "was killed by signal 11 (SIGSEGV)".
std::string EndWorker(pid_t pid);

}  // namespace tusk::sql::gateway

// The Python process of a task. It starts with the first message, and keeps nothing that a new one could not fetch again.
//
// Errors: thrown, like those of a program's functions, so the batch fails and is tried again with a new process.
// Thread: the task's.
#pragma once

#include <sys/types.h>

#include <string>
#include <utility>
#include <vector>

#include "python/bridge/message.h"

namespace tusk::python {

class WorkerProcess {
 public:
  // The first of `interpreters` that can be started runs with `arguments` in `directory`.
  WorkerProcess(std::vector<std::string> interpreters, std::vector<std::string> arguments, std::string directory)
      : interpreters_(std::move(interpreters)), arguments_(std::move(arguments)), directory_(std::move(directory)) {}
  WorkerProcess(const WorkerProcess&) = delete;
  // Gives the functions a few seconds to close.
  ~WorkerProcess();

  // Sends a message, and returns the body of the reply.
  std::string Call(const Parts& parts);

 private:
  void Start();
  void ReadFully(char* to, size_t size);
  [[noreturn]] void FailAsEnded();
  std::string End();

  const std::vector<std::string> interpreters_, arguments_;
  const std::string directory_;
  pid_t pid_ = -1;
  int socket_ = -1;
};

}  // namespace tusk::python

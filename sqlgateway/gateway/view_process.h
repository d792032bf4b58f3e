// Keeps tusk_sqlviews running, the process that maintains the continuous views. It dies with the gateway, and is started again
// when it ends. Killing it at any moment is safe.
//
// Thread: it has its own, which the destructor ends together with the process.
#pragma once

#include <atomic>
#include <string>
#include <thread>
#include <vector>

namespace tusk::sql::gateway {

class ViewProcess {
 public:
  // The arguments are those of StartWorker.
  ViewProcess(std::string program, std::vector<std::string> environment);
  ~ViewProcess();
  ViewProcess(const ViewProcess&) = delete;

 private:
  void Run();
  // Returns how the process has ended, or why it has not started.
  std::string RunOnce();

  const std::string program_;
  const std::vector<std::string> environment_;
  std::atomic<bool> is_stopping_ = false;
  std::thread thread_;
};

}  // namespace tusk::sql::gateway

// Keeps the process of the continuous views, or that of the subscriptions, running while it has work, and starts it again if it
// fails.
//
// Without work there is no process, and a search every few seconds looks for what other gateways have created.
// Thread: it has one of its own, with which the process dies. Demand is for any thread, and Start and Stop for the owner's.
#pragma once

#include <chrono>
#include <condition_variable>
#include <functional>
#include <memory>
#include <mutex>
#include <string>
#include <thread>
#include <vector>

#include "dfs/client/file_system.h"

namespace tusk::sql::gateway {

class BackgroundProcess {
 public:
  struct Options {
    std::string program{};
    std::vector<std::string> environment{};
    dfs::ClientOptions client{};
    std::function<Result<bool>(const std::shared_ptr<dfs::FileSystem>& files)> has_work{};
    // The process does not start while this file may exist in the DFS.
    std::string held_by{};
  };

  explicit BackgroundProcess(Options options) : options_(std::move(options)) {}
  ~BackgroundProcess() { Stop(); }
  BackgroundProcess(const BackgroundProcess&) = delete;

  void Start();
  // Starts the process without waiting for the next search.
  void Demand();
  // Kills the process. A view or a subscription loses nothing by that.
  void Stop();

 private:
  void Run();
  // Both return false once the gateway stops.
  bool WaitForWork();
  bool Pause(std::chrono::milliseconds time);
  Status Connect();
  Result<bool> HasWork();
  bool IsHeld();
  // Returns how the process has failed, or an empty text.
  std::string RunOnce(const std::string& last_failure);

  const Options options_;
  std::shared_ptr<dfs::FileSystem> files_;
  std::mutex mutex_;
  std::condition_variable signal_;
  bool is_demanded_ = false, is_stopping_ = false;
  std::thread thread_;
};

}  // namespace tusk::sql::gateway

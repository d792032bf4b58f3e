// Keeps the process tusk_sqlviews running while the warehouse has continuous views, and starts it again if it fails.
//
// Without such views there is no process, and one request to the NameNode every few seconds looks for those of other gateways.
// Thread: it has one of its own, with which the process dies. Demand is for any thread, and Start and Stop for the owner's.
#pragma once

#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "sqlgateway/views/view_discovery.h"

namespace tusk::sql::gateway {

class ViewProcess {
 public:
  struct Options {
    std::string program{};
    std::vector<std::string> environment{};
    dfs::ClientOptions client{};
    std::string warehouse{};
  };

  explicit ViewProcess(Options options) : options_(std::move(options)) {}
  ~ViewProcess() { Stop(); }
  ViewProcess(const ViewProcess&) = delete;

  void Start();
  // Starts the process without waiting for the next search.
  void Demand();
  // Kills the process. A view loses nothing by that.
  void Stop();

 private:
  void Run();
  // Both return false once the gateway stops.
  bool WaitForViews();
  bool Pause(std::chrono::milliseconds time);
  Result<bool> HasViews();
  // Returns how the process has failed, or an empty text.
  std::string RunOnce(const std::string& last_failure);

  const Options options_;
  std::optional<views::ViewDiscovery> discovery_;
  std::mutex mutex_;
  std::condition_variable signal_;
  bool is_demanded_ = false, is_stopping_ = false;
  std::thread thread_;
};

}  // namespace tusk::sql::gateway

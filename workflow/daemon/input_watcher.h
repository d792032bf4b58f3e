// Checks the inputs of waiting runs, with their owners' rights.
//
// A run's inputs are evaluated again when the NameNode reports a change of those that it lacks, and once a minute anyway,
// because they may depend on the clock.
// Thread: it has its own. Watch and Unwatch may be called from any.
#pragma once

#include <atomic>
#include <chrono>
#include <condition_variable>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <thread>
#include <vector>

#include "dfs/client/change_watch.h"
#include "workflow/daemon/cluster_access.h"
#include "workflow/daemon/run_events.h"

namespace tusk::flow {

class InputWatcher {
 public:
  explicit InputWatcher(const ClusterAccess& cluster);
  InputWatcher(const InputWatcher&) = delete;
  ~InputWatcher();

  // It takes an order of kind kWatch or kUnwatch.
  void Obey(Order order, std::shared_ptr<RunEvents> events);

 private:
  using Moment = std::chrono::steady_clock::time_point;
  struct Watch {
    Order order{};
    std::shared_ptr<RunEvents> events{};
    std::optional<std::vector<std::string>> reported{};
    std::unique_ptr<dfs::ChangeWatch> reads = std::make_unique<dfs::ChangeWatch>();
    std::set<std::string> missing_names{};
    Moment checked_at{}, evaluated_at{};
    bool is_over = false;
  };

  void Run();
  void CheckDue();
  void Check(Watch& watch);
  bool LacksTheSame(Watch& watch);
  Result<std::vector<Input>> InputsOf(const Order& order, dfs::FileSystem& files) const;
  void Evaluate(Watch& watch);

  const ClusterAccess& cluster_;
  std::mutex mutex_;
  std::condition_variable wakeup_;
  std::vector<Watch> orders_;  // Guarded by mutex_.
  std::atomic<bool> is_stopping_ = false;

  // These belong to the thread.
  std::map<RunKey, Watch> watches_;
  std::thread thread_;
};

}  // namespace tusk::flow

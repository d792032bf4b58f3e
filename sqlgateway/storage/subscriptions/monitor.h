// Reads the status of all subscriptions every few seconds, and sets the gateway's metrics from them. Every gateway reports all
// subscriptions, so one that no gateway runs is noticed too. While the DFS is out of reach, the last values stay.
//
// Thread: it has one of its own. Current is for any thread.
#pragma once

#include <condition_variable>
#include <mutex>
#include <thread>

#include "common/observe/metrics.h"
#include "sqlgateway/storage/subscriptions/health.h"

namespace tusk::sql::subscriptions {

class SubscriptionMonitor {
 public:
  SubscriptionMonitor(dfs::ClientOptions client, std::string warehouse, observe::Metrics& metrics);

  std::vector<SubscriptionHealth> Current() const;

 private:
  void Run(const std::stop_token& stop);
  Result<std::vector<SubscriptionHealth>> ReadAll();
  void SetMetrics(const std::vector<SubscriptionHealth>& all);

  dfs::ClientOptions client_;
  const std::string warehouse_;
  observe::Metrics& metrics_;
  std::shared_ptr<dfs::FileSystem> files_;
  mutable std::mutex mutex_;
  std::vector<SubscriptionHealth> current_;
  std::jthread thread_;
};

}  // namespace tusk::sql::subscriptions

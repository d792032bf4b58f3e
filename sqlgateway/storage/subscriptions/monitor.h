// Reads the status of all subscriptions every few seconds, and sets the gateway's metrics from them. Every gateway reports all
// subscriptions, so one that no gateway runs is noticed too. While the DFS is out of reach, the last values stay.
//
// Thread: it has one of its own. Current is for any thread.
#pragma once

#include <optional>

#include "common/observe/metrics.h"
#include "dfs/client/change_watch.h"
#include "dfs/client/poller.h"
#include "sqlgateway/storage/remote/subscription.h"
#include "sqlgateway/storage/subscriptions/health.h"

namespace tusk::sql::subscriptions {

class SubscriptionMonitor {
 public:
  SubscriptionMonitor(dfs::ClientOptions client, std::string warehouse, observe::Metrics& metrics);

  std::vector<SubscriptionHealth> Current() const { return poller_->Current(); }

 private:
  Result<std::vector<SubscriptionHealth>> ReadAll(dfs::FileSystem& files);
  void SetMetrics(const std::vector<SubscriptionHealth>& all);

  const std::string warehouse_;
  observe::Metrics& metrics_;
  dfs::Watched<std::vector<remote::Subscription>> listing_;
  std::optional<dfs::Poller<std::vector<SubscriptionHealth>>> poller_;
};

}  // namespace tusk::sql::subscriptions

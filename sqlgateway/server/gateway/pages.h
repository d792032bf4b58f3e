// What the gateway tells programs and people about itself: metrics, and /status.json, from which its page is made.
//
// Thread: the gateway's loop.
#pragma once

#include <cstdint>
#include <deque>
#include <string>
#include <vector>

#include "common/observe/metrics.h"
#include "sqlgateway/server/gateway/activity.h"
#include "sqlgateway/server/gateway/failing_views.h"
#include "sqlgateway/server/gateway/workers.h"
#include "sqlgateway/storage/subscriptions/health.h"

namespace tusk::sql::gateway {

// The statements that ended last.
class StatementHistory {
 public:
  void Add(const Activity& activity);
  struct Statement {
    std::string user, query;
    int64_t start_ms = 0, micros = 0;
  };
  const std::deque<Statement>& all() const { return statements_; }

 private:
  std::deque<Statement> statements_;  // newest first
};

class GatewayMetrics {
 public:
  explicit GatewayMetrics(observe::Metrics& metrics);
  void Add(const Activity& activity);  // whose statement has ended
  void Set(size_t sessions, const Workers& workers);

 private:
  observe::Histogram& seconds_;
  observe::Gauge &sessions_, &waiting_, &workers_, &busy_;
  observe::Counter &started_, &invalidated_, &failed_;
};

struct StatusFacts {
  std::string address;
  std::vector<Activity> sessions;
  const Workers* workers = nullptr;
  const StatementHistory* past = nullptr;
  // Whether the reader may see the statements of all users. Otherwise only those of `reader` have their text.
  bool shows_texts = true;
  std::string reader{};
  std::vector<subscriptions::SubscriptionHealth> subscriptions{};
  std::vector<FailingView> failing_views{};
};
std::string StatusJson(const StatusFacts& facts);

}  // namespace tusk::sql::gateway

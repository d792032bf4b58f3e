#include "sqlgateway/storage/subscriptions/monitor.h"

#include <algorithm>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "sqlgateway/storage/remote/subscription.h"

namespace tusk::sql::subscriptions {

SubscriptionMonitor::SubscriptionMonitor(dfs::ClientOptions client, std::string warehouse, observe::Metrics& metrics)
    : warehouse_(std::move(warehouse)), metrics_(metrics) {
  SetMetrics({});
  poller_.emplace(std::move(client), [this](const auto& files) { return ReadAll(*files); });
}

Result<std::vector<SubscriptionHealth>> SubscriptionMonitor::ReadAll(dfs::FileSystem& files) {
  TUSK_ASSIGN(const std::vector<remote::Subscription> subscriptions,
              listing_.Get([&] { return remote::ListSubscriptions(files, warehouse_); }));
  std::vector<SubscriptionHealth> all;
  for (const remote::Subscription& one : subscriptions) {
    TUSK_ASSIGN(const auto status, ReadStatus(files, remote::SubscriptionFolder(warehouse_, one)));
    all.push_back(JudgeSubscription(one.name, one.enabled, status, Clock::System().WallMillis()));
  }
  SetMetrics(all);
  return all;
}

void SubscriptionMonitor::SetMetrics(const std::vector<SubscriptionHealth>& all) {
  double failing = 0, disabled = 0, stopped_tables = 0, lag = 0, retained = 0;
  for (const SubscriptionHealth& one : all) {
    failing += one.IsFailing() ? 1 : 0;
    disabled += one.state == "disabled" && one.retained_log_bytes ? 1 : 0;
    stopped_tables += static_cast<double>(one.stopped_tables.size());
    lag = std::max(lag, static_cast<double>(one.lag_ms) / 1000);
    retained = std::max(retained, static_cast<double>(one.retained_log_bytes.value_or(0)));
  }
  const auto set = [this](const std::string& name, const std::string& help, double value) {
    metrics_.Gauge(name, help).Set(value);
  };
  set("tusk_sql_subscriptions", "Subscriptions to other databases.", static_cast<double>(all.size()));
  set("tusk_sql_failing_subscriptions", "Enabled subscriptions that fail, or that no gateway runs.", failing);
  set("tusk_sql_disabled_subscriptions_retaining_log", "Disabled subscriptions for which the source keeps its log.", disabled);
  set("tusk_sql_subscription_stopped_tables", "Tables of subscriptions that receive no changes because of an error.",
      stopped_tables);
  set("tusk_sql_subscription_max_lag_seconds", "The longest time from a source's commit to Tusk's, in the last batches.", lag);
  set("tusk_sql_subscription_max_retained_log_bytes", "The most log that a source keeps for one subscription.", retained);
}

}  // namespace tusk::sql::subscriptions

// Judges subscriptions by their status records, for the gateway's metrics and for `tusk doctor`.
//
// Thread: values and pure functions.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "common/base/json_writer.h"
#include "sqlgateway/storage/subscriptions/status.h"

namespace tusk::sql::subscriptions {

struct SubscriptionHealth {
  std::string name{};
  // This is the job's state, or "disabled", or "silent" if no job renews the status.
  std::string state{}, error{};
  int64_t lag_ms = 0;
  // Only a source that keeps a log for the subscription has this.
  std::optional<int64_t> retained_log_bytes{};
  std::vector<TableStatus> stopped_tables{};

  bool IsFailing() const { return state == "failing" || state == "silent"; }
};

SubscriptionHealth JudgeSubscription(std::string name, bool enabled, const std::optional<SubscriptionStatus>& status,
                                     int64_t now_ms);

// Adds the member "subscriptions". Errors can contain keys and values, so they are left out unless `shows_errors`.
void AddSubscriptionsJson(const std::vector<SubscriptionHealth>& all, bool shows_errors, JsonWriter& json);

}  // namespace tusk::sql::subscriptions

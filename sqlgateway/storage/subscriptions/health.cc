#include "sqlgateway/storage/subscriptions/health.h"

namespace tusk::sql::subscriptions {

SubscriptionHealth JudgeSubscription(std::string name, bool enabled, const std::optional<SubscriptionStatus>& status,
                                     int64_t now_ms) {
  SubscriptionHealth health{.name = std::move(name), .state = enabled ? "silent" : "disabled"};
  if (!status) return health;
  health.retained_log_bytes = status->retained_log_bytes;
  if (!enabled) return health;
  for (const TableStatus& table : status->tables) {
    if (table.state == "stopped") health.stopped_tables.push_back(table);
  }
  health.error = status->error;
  if (status->IsExpired(now_ms)) return health;
  health.state = status->state;
  health.lag_ms = status->lag_ms.value_or(0);
  return health;
}

void AddSubscriptionsJson(const std::vector<SubscriptionHealth>& all, bool shows_errors, JsonWriter& json) {
  const auto shown = [&](const std::string& error) {
    return shows_errors || error.empty() ? std::string_view(error) : "only a superuser may see the error";
  };
  json.Array("subscriptions", [&] {
    for (const SubscriptionHealth& one : all) {
      json.Object([&] {
        json.Add("name", one.name, "state", one.state, "error", shown(one.error), "lag_ms", one.lag_ms);
        if (one.retained_log_bytes) json.Add("retained_log_bytes", *one.retained_log_bytes);
        json.Array("stopped_tables", [&] {
          for (const TableStatus& table : one.stopped_tables)
            json.Object("table", table.schema + "." + table.name, "error", shown(table.error));
        });
      });
    }
  });
}

}  // namespace tusk::sql::subscriptions

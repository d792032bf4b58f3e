// Judges what the SQL gateway reports about subscriptions to other databases.
#include "cluster/doctor/diagnose.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

// The alerts SubscriptionLags and SubscriptionRetainsLog have the same limits.
constexpr int64_t kMaxSubscriptionLagMs = 60'000, kMaxRetainedLogBytes = int64_t{4} << 30;

}  // namespace

void DiagnoseSubscriptions(const ClusterFacts& facts, std::vector<Finding>* findings) {
  // Without the NameNode, the gateway's knowledge is old.
  if (!facts.statuses.contains("namenode")) return;
  for (const auto& entry : text::ListOf(facts.StatusOf("sqlgateway"), "subscriptions")) {
    const auto& one = text::ObjectOf(&entry);
    const std::string name = text::TextOf(one, "name"), state = text::TextOf(one, "state"), subject = "the subscription " + name;
    const std::string show = "tusk sql -c 'SELECT * FROM pg_stat_subscription'";
    const auto alter = [&](const std::string& action) {
      return "tusk sql -c 'ALTER SUBSCRIPTION \"" + name + "\" " + action + "'";
    };
    const auto warn = [&](const std::string& kind, const std::string& problem, const std::string& cause,
                          const std::string& command) {
      findings->push_back({Finding::Severity::kWarning, kind, subject, problem, cause, command});
    };
    if (state == "failing") warn("subscription-fails", "fails, and tries again", text::TextOf(one, "error"), show);
    if (state == "silent")
      warn("subscription-fails", "does not run", "no gateway has renewed its status", "tusk logs sqlgateway --level warning");
    if (state == "disabled" && one.contains("retained_log_bytes"))
      warn("subscription-disabled", "is disabled", "its source keeps all of its log until it is enabled or dropped",
           alter("ENABLE"));
    if (const int64_t lag_ms = text::WholeOf(one, "lag_ms"); lag_ms > kMaxSubscriptionLagMs) {
      warn("subscription-lags", "is " + std::to_string(lag_ms / 1000) + " seconds behind its source",
           "it is catching up, or changes come faster than they are applied", show);
    }
    if (const int64_t bytes = text::WholeOf(one, "retained_log_bytes"); bytes > kMaxRetainedLogBytes) {
      findings->push_back({Finding::Severity::kCritical, "subscription-retains-log", subject,
                           "makes its source keep " + std::to_string(bytes >> 30) + " GiB of log, which can fill its disk",
                           "the subscription is behind, or a transaction at the source has been open for long", show});
    }
    for (const auto& table : text::ListOf(one, "stopped_tables")) {
      findings->push_back({Finding::Severity::kWarning, "subscription-table-stopped",
                           "the table " + text::TextOf(text::ObjectOf(&table), "table"), "receives no changes from " + subject,
                           text::TextOf(text::ObjectOf(&table), "error"),
                           alter("REFRESH PUBLICATION") + "    (after the remedy)"});
    }
  }
}

}  // namespace tusk::cluster

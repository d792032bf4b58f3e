#include "cluster/console/daemons/health.h"

#include "common/base/json_writer.h"

namespace tusk::console {
namespace {

constexpr std::chrono::seconds kCheckupCacheTime{2};

}  // namespace

std::string CheckupJson(const Checkup& checkup, bool is_administrator) {
  return JsonObject([&](JsonWriter& json) {
    size_t hidden = 0;
    json.Array("findings", [&] {
      for (const Checkup::Finding& one : checkup.findings) {
        if (!is_administrator && one.kind != "daemon-down") {
          hidden += one.weight == "advice" ? 0 : 1;
          continue;
        }
        json.Object("weight", one.weight, "kind", one.kind, "subject", one.subject, "problem", one.problem, "cause", one.cause,
                    "command", one.command);
      }
    });
    json.Add("hidden_findings", hidden);
    json.Array("daemons", [&] {
      for (const auto& [daemon, silence, not_ready] : checkup.daemons) {
        const char* const state = !silence.empty() ? "down" : !not_ready.empty() ? "not ready" : "ready";
        // Everybody may read /readyz, which gives these reasons.
        json.Object("name", daemon.name, "node", daemon.node, "role", daemon.role, "address", daemon.pages.ToString(), "active",
                    daemon.is_active, "state", state, "detail", silence.empty() ? not_ready : silence, "command",
                    daemon.start_command);
      }
    });
  });
}

Checkup CheckupCache::Latest() {
  const std::lock_guard lock(mutex_);
  if (!checked_ || clock_.Now() - *checked_ >= kCheckupCacheTime) {
    checkup_ = probes_.check();
    checked_ = clock_.Now();
  }
  return checkup_;
}

}  // namespace tusk::console

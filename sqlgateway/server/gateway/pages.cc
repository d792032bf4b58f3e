#include "sqlgateway/server/gateway/pages.h"

#include <algorithm>

#include "common/base/json_writer.h"

namespace tusk::sql::gateway {
namespace {

constexpr size_t kMaxHistoryStatements = 100;
constexpr int64_t kMicrosInMilli = 1000;

std::string_view NameOf(Worker::Phase phase) {
  switch (phase) {
    case Worker::Phase::kStarting: return "starting";
    case Worker::Phase::kFree: return "free";
    case Worker::Phase::kServing: return "serving";
    case Worker::Phase::kClearing: return "clearing";
    case Worker::Phase::kEnded: return "ended";
  }
  return "";
}

// With whole numbers the page knows what they mean.
int64_t ToMillis(int64_t micros) { return micros / kMicrosInMilli; }

}  // namespace

void StatementHistory::Add(const Activity& activity) {
  if (statements_.size() >= kMaxHistoryStatements) statements_.pop_back();
  statements_.push_front({activity.user, activity.query, activity.query_start / kMicrosInMilli,
                          std::max<int64_t>(0, activity.state_change - activity.query_start)});
}

GatewayMetrics::GatewayMetrics(observe::Metrics& metrics)
    : seconds_(metrics.Histogram("tusk_sql_statement_seconds",
                                 "How long statements took, from the first message to the last answer.",
                                 observe::LatencyBuckets())),
      sessions_(metrics.Gauge("tusk_sql_sessions", "Clients connected.")),
      waiting_(metrics.Gauge("tusk_sql_waiting_sessions", "Sessions that wait for a worker.")),
      workers_(metrics.Gauge("tusk_sql_workers", "Worker processes.")),
      busy_(metrics.Gauge("tusk_sql_busy_workers", "Worker processes that serve a session.")),
      started_(metrics.Counter("tusk_sql_started_workers_total", "Worker processes started.")),
      invalidated_(metrics.Counter("tusk_sql_workers_invalidated_total",
                                   "Worker processes replaced because an internal error invalidated their engine.")),
      failed_(metrics.Counter("tusk_sql_failed_statements_total", "Statements answered with an error.")) {}

void GatewayMetrics::Add(const Activity& activity) {
  seconds_.Observe(static_cast<double>(activity.state_change - activity.query_start) / 1e6);
  if (activity.failed) failed_.Increment();
}

void GatewayMetrics::Set(size_t sessions, const Workers& workers) {
  sessions_.Set(static_cast<double>(sessions));
  waiting_.Set(static_cast<double>(workers.waiting()));
  workers_.Set(static_cast<double>(workers.all().size()));
  busy_.Set(static_cast<double>(std::count_if(workers.all().begin(), workers.all().end(),
                                              [](const auto& one) { return one.second->phase() == Worker::Phase::kServing; })));
  started_.Increment(static_cast<double>(workers.started()) - started_.Value());
  invalidated_.Increment(static_cast<double>(workers.invalidated()) - invalidated_.Value());
}

std::string StatusJson(const StatusFacts& facts) {
  const auto shown = [&facts](const auto& statement) {
    const bool is_own = !facts.reader.empty() && statement.user == facts.reader;
    return facts.shows_texts || is_own ? std::string_view(statement.query) : kHiddenQuery;
  };
  return JsonObject([&](JsonWriter& json) {
    json.Add("service", "sqlgateway", "address", facts.address, "sessions", facts.sessions.size());
    json.Add("waiting_sessions", facts.workers->waiting());
    json.Add("workers_invalidated", facts.workers->invalidated(), "last_worker_invalidated_ms",
             facts.workers->last_invalidated_ms());
    subscriptions::AddSubscriptionsJson(facts.subscriptions, facts.shows_texts, json);
    json.Array("failing_views", [&] {
      // An error may quote a row.
      for (const FailingView& view : facts.failing_views)
        json.Object("name", view.name, "error", facts.shows_texts || view.owner == facts.reader ? view.error : "");
    });
    json.Array("statements", [&] {
      for (const Activity& one : facts.sessions) {
        if (one.state != "active") continue;
        json.Object("session", one.process, "user", one.user, "query", shown(one), "running_ms",
                    ToMillis(std::max<int64_t>(0, MicrosNow() - one.query_start)), "progress", one.permille, "rows", one.rows);
      }
    });
    json.Array("workers", [&] {
      for (const auto& [id, worker] : facts.workers->all()) {
        json.Object("process", worker->pid(), "state", NameOf(worker->phase()), "session",
                    worker->worker_client() == nullptr ? 0 : worker->worker_client()->number());
      }
    });
    json.Array("open_sessions", [&] {
      for (const Activity& one : facts.sessions) {
        json.Object("session", one.process, "user", one.user, "database", one.database, "application", one.application, "client",
                    one.address, "state", one.state, "since_ms", ToMillis(one.state_change));
      }
    });
    json.Array("past_statements", [&] {
      for (const auto& one : facts.past->all()) {
        json.Object("user", one.user, "query", shown(one), "start_ms", one.start_ms, "took_ms", ToMillis(one.micros));
      }
    });
  });
}

}  // namespace tusk::sql::gateway

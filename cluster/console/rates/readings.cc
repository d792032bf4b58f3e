#include "cluster/console/rates/readings.h"

#include <algorithm>
#include <boost/json.hpp>
#include <charconv>
#include <cmath>

#include "common/text/json_fields.h"

namespace tusk::console {
namespace {

struct ChartedMetric {
  std::string_view role, chart, metric;
  bool is_counter = true;
};
// Everybody may read /metrics, so these series have no owner.
constexpr ChartedMetric kChartedMetrics[] = {
    {"datanode", "dfs_read", "tusk_datanode_read_bytes_total"},
    {"datanode", "dfs_written", "tusk_datanode_written_bytes_total"},
    {"jobtracker", "jobs_running", "tusk_jobtracker_running_jobs", false},
    {"jobtracker", "jobs_ended", "tusk_jobtracker_ended_jobs_total"},
    {"sqlgateway", "sql_statements", "tusk_sql_statement_seconds_count"},
    {"sqlgateway", "sql_failures", "tusk_sql_failed_statements_total"},
    {"sqlgateway", "sql_sessions", "tusk_sql_sessions", false},
    {"ingest", "ingest_rows", "tusk_ingest_rows_total"},
    {"ingest", "ingest_bytes", "tusk_ingest_bytes_total"},
    {"ingest", "ingest_backlog", "tusk_ingest_backlog_bytes", false},
    {"tabletserver", "tablet_reads", "tusk_tablets_rows_read_total"},
    {"tabletserver", "tablet_changes", "tusk_tablets_row_changes_total"},
    {"coordinator", "coordination_requests", "tusk_coordination_requests_total"},
};

// Returns the objects in the list `name` of a JSON document.
std::vector<boost::json::object> ListedObjects(std::string_view body, std::string_view name) {
  boost::json::parse_options options;
  options.allow_invalid_utf8 = true;
  boost::system::error_code error;
  const boost::json::value document = boost::json::parse(body, error, {}, options);
  const auto* const list = document.is_object() ? document.get_object().if_contains(name) : nullptr;
  std::vector<boost::json::object> objects;
  if (list == nullptr || !list->is_array()) return objects;
  for (const boost::json::value& entry : list->get_array()) {
    if (entry.is_object()) objects.push_back(entry.get_object());
  }
  return objects;
}

void AddStreamReadings(std::string_view body, std::vector<Reading>* readings) {
  for (const boost::json::object& stream : ListedObjects(body, "streams")) {
    const std::string id = text::TextOf(stream, "id"), name = text::TextOf(stream, "name"), user = text::TextOf(stream, "user");
    if (name.empty() || user.empty()) continue;
    // Streams of one user may have the same name if their folders differ, and their lags must not be added.
    const std::string label = name + " " + id;
    if (const auto records = text::OptionalNumberOf(stream, "records"))
      readings->push_back({{"stream_records", label, user}, id, *records, true});
    if (const auto lag_ms = text::OptionalNumberOf(stream, "lag_ms"))
      readings->push_back({{"stream_lag", label, user}, id, *lag_ms / 1000, false});
  }
}

// The gateway shows the names and the lag of subscriptions to every user.
void AddSubscriptionReadings(std::string_view body, std::vector<Reading>* readings) {
  for (const boost::json::object& subscription : ListedObjects(body, "subscriptions")) {
    const std::string name = text::TextOf(subscription, "name");
    const auto lag_ms = text::OptionalNumberOf(subscription, "lag_ms");
    if (name.empty() || !lag_ms || text::TextOf(subscription, "state") != "running") continue;
    readings->push_back({{"subscription_lag", name}, name, *lag_ms / 1000, false});
  }
}

}  // namespace

std::optional<double> SumOfMetric(std::string_view text, std::string_view name) {
  std::optional<double> sum;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(line.size() + 1, text.size()));
    if (!line.starts_with(name) || line.size() == name.size() || (line[name.size()] != ' ' && line[name.size()] != '{')) continue;
    const std::string_view digits = line.substr(line.rfind(' ') + 1);
    double value = 0;
    const auto [end, error] = std::from_chars(digits.data(), digits.data() + digits.size(), value);
    if (error == std::errc() && end == digits.data() + digits.size() && std::isfinite(value)) sum = sum.value_or(0) + value;
  }
  return sum;
}

std::vector<std::string> SampledPaths(const Daemon& daemon) {
  if (daemon.role == "jobtracker")
    return daemon.is_active ? std::vector<std::string>{"/metrics", "/streams.json"} : std::vector<std::string>();
  if (daemon.role == "sqlgateway") return {"/metrics", "/status.json"};
  if (std::ranges::count(kChartedMetrics, daemon.role, &ChartedMetric::role) > 0) return {"/metrics"};
  return {};
}

void AddReadings(const Daemon& daemon, std::string_view path, std::string_view body, std::vector<Reading>* readings) {
  if (path == "/streams.json") return AddStreamReadings(body, readings);
  if (path == "/status.json") return AddSubscriptionReadings(body, readings);
  for (const ChartedMetric& charted : kChartedMetrics) {
    if (charted.role != daemon.role) continue;
    if (const auto sum = SumOfMetric(body, charted.metric))
      readings->push_back({{std::string(charted.chart)}, daemon.name, *sum, charted.is_counter});
  }
}

}  // namespace tusk::console

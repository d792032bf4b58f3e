#include "coordination/server/pages.h"

#include "common/base/json_writer.h"
#include "coordination/server/membership.h"

namespace tusk::coordination {

std::string StatusJson(const ServerStats& stats, const Group& group) {
  return JsonObject([&](JsonWriter& json) {
    json.Add("service", "coordinator", "mode", stats.mode.empty() ? "leaderelection" : stats.mode);
    json.Add("leader", group.leader_address(), "client_address", stats.client_address, "term", group.term(), "zxid", stats.zxid);
    json.Add("znodes", stats.nodes, "data_bytes", stats.data_bytes, "sessions", stats.sessions, "ephemerals", stats.ephemerals);
    json.Add("connections", stats.connections, "watches", stats.watches, "requests", stats.traffic.received);
    json.Add("outstanding", stats.outstanding);
    json.Array("members", [&] {
      for (const auto& [id, note] : group.configuration().addresses) {
        const MemberInfo info = MemberInfoOf(note);
        json.Object("address", info.address, "client_address", info.client_address, "number", info.number, "role",
                    id == group.leader()                ? "leader"
                    : group.configuration().IsVoter(id) ? "voter"
                                                        : "learner");
      }
    });
  });
}

std::vector<http::MonitoringTarget> CoordinatorsToMonitor(const Group& group, const net::Endpoint& own_pages) {
  std::vector<http::MonitoringTarget> targets;
  for (const auto& [id, note] : group.configuration().addresses) {
    const auto member = net::ParseEndpoint(MemberInfoOf(note).address);
    if (id != group.self() && member.ok()) {
      targets.push_back({.job = "coordinator", .pages = {member->host, own_pages.port}});
    }
  }
  targets.push_back({.job = "coordinator", .pages = own_pages});
  return targets;
}

CoordinatorMetrics::CoordinatorMetrics(observe::Metrics& metrics)
    : requests_(metrics.Counter("tusk_coordination_requests_total", "Requests of clients.")),
      hits_(metrics.Counter("tusk_coordination_read_hits_total", "Reads of ZooKeeper's clients that found their znode.")),
      misses_(metrics.Counter("tusk_coordination_read_misses_total", "Reads of ZooKeeper's clients whose znode was not there.")),
      // Measured in milliseconds, so the first bucket has all that took less than one.
      request_seconds_(metrics.Histogram("tusk_coordination_request_seconds", "How long requests of clients waited for answers.",
                                         {1e-3, 2.5e-3, 5e-3, 10e-3, 25e-3, 50e-3, 0.1, 0.25, 0.5, 1, 2.5, 5, 10})),
      connections_(metrics.Gauge("tusk_coordination_connections", "Clients connected here.")),
      sessions_(metrics.Gauge("tusk_coordination_sessions", "Sessions of the whole group.")),
      outstanding_(metrics.Gauge("tusk_coordination_outstanding_requests", "Requests that wait for the log.")),
      znodes_(metrics.Gauge("tusk_coordination_znodes", "Znodes.")),
      data_bytes_(metrics.Gauge("tusk_coordination_data_bytes", "Names and data of all znodes.")),
      watches_(metrics.Gauge("tusk_coordination_watches", "Watches of clients connected here.")),
      leads_(metrics.Gauge("tusk_coordination_leads", "1 on the leader.")),
      serves_(metrics.Gauge("tusk_coordination_serves", "1 while clients are served: a majority was heard lately.")),
      term_(metrics.Gauge("tusk_coordination_term", "How often a leader was elected.")),
      applied_(metrics.Gauge("tusk_coordination_zxid", "The last entry of the log that the state here has.")) {}

void CoordinatorMetrics::Answered(int64_t wait_ms) { request_seconds_.Observe(static_cast<double>(wait_ms) / 1000); }

void CoordinatorMetrics::Set(const ServerStats& stats, const Group& group) {
  requests_.Increment(static_cast<double>(stats.traffic.received) - requests_.Value());
  hits_.Increment(static_cast<double>(stats.traffic.hits) - hits_.Value());
  misses_.Increment(static_cast<double>(stats.traffic.misses) - misses_.Value());
  connections_.Set(static_cast<double>(stats.connections));
  sessions_.Set(static_cast<double>(stats.sessions));
  outstanding_.Set(static_cast<double>(stats.outstanding));
  znodes_.Set(static_cast<double>(stats.nodes));
  data_bytes_.Set(static_cast<double>(stats.data_bytes));
  watches_.Set(static_cast<double>(stats.watches));
  leads_.Set(group.leads() ? 1 : 0);
  serves_.Set(stats.mode.empty() ? 0 : 1);
  term_.Set(static_cast<double>(group.term()));
  applied_.Set(static_cast<double>(stats.zxid));
}

}  // namespace tusk::coordination

#include "cluster/net/diagnose_routes.h"

#include <algorithm>
#include <functional>

#include "common/base/units.h"
#include "common/text/delimited.h"

namespace tusk::cluster {
namespace {

using Kind = ConnectOutcome::Kind;
using Severity = Finding::Severity;

constexpr double kSlowLink = 12.5e6;  // bytes a second: 100 Mbit/s, of which a cluster's links have ten times as much

std::string Joined(const std::set<std::string>& names) { return text::Join({names.begin(), names.end()}); }

bool Arrives(const Route& route) {
  return std::ranges::any_of(route.ports, [](const Route::Port& port) {
    return port.outcome.kind == Kind::kOpen || port.outcome.kind == Kind::kRefused;
  });
}

bool IsKnown(const Route& route) {  // the name led somewhere
  return std::ranges::none_of(route.ports, [](const Route::Port& port) { return port.outcome.kind == Kind::kNoSuchHost; });
}

// A host that most others do not reach is named once, not once for each of them.
std::set<std::string> CutOff(const std::vector<BrokenRoute>& broken, const NetFacts& facts, std::vector<Finding>* findings) {
  std::map<std::string, std::set<std::string>> lost;
  for (const BrokenRoute& route : broken) {
    lost[route.to].insert(route.from);
    if (route.both) lost[route.from].insert(route.to);
  }
  std::set<std::string> hosts, cut_off;
  for (const DaemonFacts& daemon : facts.daemons) hosts.insert(daemon.member.host);
  for (const auto& [host, from] : lost) {
    size_t others = facts.routes.size() - facts.routes.count(host);
    if (others < 2 || from.size() < 2 || 3 * from.size() < 2 * others) continue;
    cut_off.insert(host);
    const bool all = from.size() >= others;
    findings->push_back({Severity::kCritical, "cut-off", host,
                         all ? "is cut off: no other machine reaches it" : "is cut off from " + Joined(from),
                         "the machine is off, or its link or switch is broken, or a firewall drops everything",
                         "ping " + host + "    (then look at the machine's console)"});
  }
  return cut_off;
}

void DiagnoseBroken(const NetFacts& facts, std::vector<Finding>* findings) {
  const std::vector<BrokenRoute> broken = BrokenRoutes(facts);
  const std::set<std::string> cut_off = CutOff(broken, facts, findings);
  for (const BrokenRoute& route : broken) {
    if (cut_off.contains(route.from) || cut_off.contains(route.to)) continue;
    const bool asked_arrives = facts.half_open.contains({route.to, route.from});  // what `from` sends comes to `to`
    const bool answer_arrives = facts.half_open.contains({route.from, route.to});
    if (route.both && asked_arrives != answer_arrives) {
      const std::string& sender = asked_arrives ? route.to : route.from;
      const std::string& receiver = asked_arrives ? route.from : route.to;
      findings->push_back({Severity::kCritical, "one-way", sender + " to " + receiver,
                           "loses all packets, while those from " + receiver + " to " + sender + " arrive",
                           "a route, a switch or a firewall between them that is wrong in one direction",
                           "ip route get " + receiver + "    (on " + sender + ")"});
    } else if (route.both) {
      findings->push_back({Severity::kCritical, "partition", route.from + " and " + route.to,
                           "do not reach each other, though others reach both", "a switch, route or firewall between them",
                           "ip route get " + route.to + "    (on " + route.from + ")"});
    } else {
      const bool tested = facts.routes.contains(route.to);
      findings->push_back({Severity::kCritical, "one-way", route.from + " to " + route.to,
                           tested ? "cannot be connected, though " + route.to + " connects to " + route.from : "gets no answer",
                           "a firewall that lets connections in from one side only",
                           "ip route get " + route.to + "    (on " + route.from + ")"});
    }
  }
}

std::string PortText(const Route::Port& port) { return std::to_string(port.number) + " (" + port.use + ")"; }

// Ports of one daemon that nobody can connect to, though its machine answers.
void DiagnosePorts(const NetFacts& facts, const DaemonFacts& daemon, std::vector<Finding>* findings) {
  std::map<std::string, size_t> refused, silent;
  std::set<std::string> open, refused_by;
  size_t reached = 0;
  for (const auto& [from, routes] : facts.routes) {
    const auto route = std::ranges::find(routes, daemon.member.name, &Route::to);
    if (route == routes.end() || !IsKnown(*route)) continue;
    const bool host_answers =
        std::ranges::any_of(routes, [&](const Route& other) { return other.host == daemon.member.host && Arrives(other); });
    if (!host_answers) continue;
    ++reached;
    for (const Route::Port& port : route->ports) {
      if (port.outcome.kind == Kind::kOpen) open.insert(PortText(port));
      if (port.outcome.kind == Kind::kRefused) ++refused[PortText(port)];
      if (port.outcome.kind == Kind::kSilent) ++silent[PortText(port)];
    }
  }
  std::set<std::string> closed, filtered;
  for (const auto& [port, times] : refused) {
    if (times == reached) closed.insert(port);
  }
  for (const auto& [port, times] : silent) {
    if (times > 0 && !closed.contains(port)) filtered.insert(port);
  }
  if (!closed.empty()) {
    const bool all = open.empty() && filtered.empty();
    findings->push_back({Severity::kCritical, "port-closed", daemon.member.name,
                         all ? "does not run: nothing listens on its ports " + Joined(closed)
                             : "has a closed port: nothing listens on " + Joined(closed),
                         !daemon.ended.empty() ? "its process has ended: " + daemon.ended
                         : all                 ? "its process has ended, or listens elsewhere"
                                               : "another address or port is configured there than here",
                         RestartCommand(daemon.member, facts.local)});
  }
  if (!filtered.empty()) {
    findings->push_back({Severity::kCritical, "port-filtered", daemon.member.name,
                         "gives no answer on port " + Joined(filtered) + ", though its machine answers",
                         "a firewall drops it, or the process stands still (SIGSTOP, a disk that hangs)",
                         "ss -ltn    (on " + daemon.member.host + ")"});
  }
}

void DiagnoseName(const NetFacts& facts, const DaemonFacts& daemon, std::vector<Finding>* findings) {
  std::set<std::string> nowhere, wrong;
  std::string found, address;
  for (const auto& [from, routes] : facts.routes) {
    const auto route = std::ranges::find(routes, daemon.member.name, &Route::to);
    if (route == routes.end()) continue;
    if (!IsKnown(*route)) nowhere.insert(from);
    if (route->found_role.empty()) continue;
    const bool node = daemon.member.role == "datanode" || daemon.member.role == "tasktracker";
    if (route->found_role == daemon.member.role &&
        (!node || route->found_name.empty() || route->found_name == daemon.member.node))
      continue;
    wrong.insert(from);
    found = route->found_name == route->found_role ? route->found_role : route->found_name + "/" + route->found_role;
    if (!route->ports.empty()) address = route->ports.front().outcome.address;
  }
  const std::string& host = daemon.member.host;
  if (!wrong.empty()) {
    findings->push_back({Severity::kCritical, "wrong-name", daemon.member.name,
                         "is not who answers at " + host + (address == host ? "" : " (" + address + ")") + ": that is " + found,
                         "the name leads to a wrong address on " + Joined(wrong) + ", or two daemons have one address",
                         "getent hosts " + host + "    (on " + *wrong.begin() + "; see /etc/hosts and the DNS)"});
  }
  if (!nowhere.empty()) {
    findings->push_back({Severity::kCritical, "no-such-name", host, "has no address on " + Joined(nowhere),
                         "the name is missing in /etc/hosts and in the DNS",
                         "getent hosts " + host + "    (on " + *nowhere.begin() + ")"});
  }
}

// A link that is slow for all who use it belongs to one machine.
void DiagnoseSpeed(const NetFacts& facts, std::vector<Finding>* findings) {
  std::map<std::string, std::map<std::string, double>> sends, receives;  // by machine and the other end
  std::map<std::string, std::string> networks;
  for (const DaemonFacts& daemon : facts.daemons) {
    if (daemon.host) networks[daemon.member.host] = daemon.host->network;
  }
  for (const auto& [to, routes] : facts.routes) {
    for (const Route& route : routes) {
      if (route.host == to || (route.bytes_per_second == 0 && !route.stalled)) continue;
      // Two addresses of one machine have no link between them, so their rate only shows how busy the processors are.
      if (!networks[to].empty() && networks[to] == networks[route.host]) continue;
      sends[route.host][to] = receives[to][route.host] = route.bytes_per_second;
    }
  }
  std::vector<double> all;
  for (const auto& [machine, others] : sends) {
    for (const auto& [other, rate] : others) all.push_back(rate);
  }
  const double median = MedianAndP99(std::move(all)).first;
  if (median > 0 && median < kSlowLink) {
    findings->push_back({Severity::kAdvice, "slow-network", "the network",
                         "carries " + FormatBytes(static_cast<uint64_t>(median)) + "/s between most machines",
                         "it is slow, or the machines are busy", "tusk net matrix"});
  }
  // Where all are busy, all are slow: then nobody is accused.
  const double limit = std::min(kSlowLink, median / 4);
  const auto is_slow = [&](const auto& end) { return end.second < limit; };
  std::set<std::string> named;
  const auto name_machines = [&](const auto& by_machine, const std::string& does) {
    for (const auto& [machine, others] : by_machine) {
      if (others.size() < 2 || !std::ranges::all_of(others, is_slow)) continue;
      named.insert(machine);
      const double best = std::ranges::max_element(others, {}, [](const auto& end) { return end.second; })->second;
      findings->push_back(
          {Severity::kWarning, best == 0 ? "large-packets-lost" : "slow-link", machine,
           best == 0 ? does + " nothing large, though small requests are answered"
                     : does + " at most " + FormatBytes(static_cast<uint64_t>(best)) + "/s",
           best == 0 ? "an MTU that is larger than what the way carries" : "its link is limited, shared or at a lower speed",
           best == 0 ? "ip link    (on " + machine + ")" : "tc qdisc show; ethtool IFACE    (on " + machine + ")"});
    }
  };
  name_machines(sends, "sends");
  name_machines(receives, "receives");
  for (const auto& [machine, others] : sends) {
    for (const auto& [other, rate] : others) {
      if (rate >= limit || named.contains(machine) || named.contains(other)) continue;
      findings->push_back({Severity::kWarning, "slow-link", machine + " to " + other,
                           "carries " + FormatBytes(static_cast<uint64_t>(rate)) + "/s only",
                           "a limited or lossy way between them", "tusk net matrix"});
    }
  }
}

}  // namespace

std::vector<BrokenRoute> BrokenRoutes(const NetFacts& facts) {
  const auto state = [&](const std::string& from, const std::string& to) -> std::optional<bool> {
    const auto measured = facts.routes.find(from);
    if (measured == facts.routes.end()) return std::nullopt;
    std::optional<bool> arrives;
    for (const Route& route : measured->second) {
      if (route.host == to && IsKnown(route)) arrives = arrives.value_or(false) || Arrives(route);
    }
    return arrives;
  };
  std::set<std::string> hosts;
  for (const auto& [from, routes] : facts.routes) {
    for (const Route& route : routes) hosts.insert(route.host);
  }
  std::vector<BrokenRoute> broken;
  for (const auto& [from, routes] : facts.routes) {
    for (const std::string& to : hosts) {
      if (to == from || state(from, to) != std::optional(false)) continue;
      const bool both = state(to, from) == std::optional(false);
      if (!both || from < to) broken.push_back({from, to, both});
    }
  }
  return broken;
}

void DiagnoseRoutes(const NetFacts& facts, std::vector<Finding>* findings) {
  DiagnoseBroken(facts, findings);
  for (const DaemonFacts& daemon : facts.daemons) {
    DiagnosePorts(facts, daemon, findings);
    DiagnoseName(facts, daemon, findings);
  }
  DiagnoseSpeed(facts, findings);
}

}  // namespace tusk::cluster

#include "cluster/net/judge_ways.h"

#include <algorithm>
#include <functional>

#include "common/base/units.h"

namespace tusk::cluster {
namespace {

using Kind = ConnectOutcome::Kind;
using Weight = Finding::Weight;

constexpr double kSlowLink = 12.5e6;  // bytes a second: 100 Mbit/s, of which a cluster's links have ten times as much

std::string Joined(const std::set<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ", ") + name;
  return text;
}

bool Arrives(const Way& way) {
  return std::ranges::any_of(
      way.ports, [](const Way::Port& port) { return port.outcome.kind == Kind::kOpen || port.outcome.kind == Kind::kRefused; });
}

bool IsKnown(const Way& way) {  // the name led somewhere
  return std::ranges::none_of(way.ports, [](const Way::Port& port) { return port.outcome.kind == Kind::kNoSuchHost; });
}

// A host that most others do not reach is named once, not once for each of them.
std::set<std::string> CutOff(const std::vector<BrokenWay>& broken, const NetFacts& facts, std::vector<Finding>* findings) {
  std::map<std::string, std::set<std::string>> lost;
  for (const BrokenWay& way : broken) {
    lost[way.to].insert(way.from);
    if (way.both) lost[way.from].insert(way.to);
  }
  std::set<std::string> hosts, cut_off;
  for (const DaemonFacts& daemon : facts.daemons) hosts.insert(daemon.member.host);
  for (const auto& [host, from] : lost) {
    size_t others = facts.ways.size() - facts.ways.count(host);
    if (others < 2 || from.size() < 2 || 3 * from.size() < 2 * others) continue;
    cut_off.insert(host);
    const bool all = from.size() >= others;
    findings->push_back({Weight::kCritical, "cut-off", host,
                         all ? "is cut off: no other machine reaches it" : "is cut off from " + Joined(from),
                         "the machine is off, or its link or switch is broken, or a firewall drops everything",
                         "ping " + host + "    (then look at the machine's console)"});
  }
  return cut_off;
}

void JudgeBroken(const NetFacts& facts, std::vector<Finding>* findings) {
  const std::vector<BrokenWay> broken = BrokenWays(facts);
  const std::set<std::string> cut_off = CutOff(broken, facts, findings);
  for (const BrokenWay& way : broken) {
    if (cut_off.contains(way.from) || cut_off.contains(way.to)) continue;
    const bool asked_arrives = facts.half_open.contains({way.to, way.from});  // what `from` sends comes to `to`
    const bool answer_arrives = facts.half_open.contains({way.from, way.to});
    if (way.both && asked_arrives != answer_arrives) {
      const std::string& sender = asked_arrives ? way.to : way.from;
      const std::string& receiver = asked_arrives ? way.from : way.to;
      findings->push_back({Weight::kCritical, "one-way", sender + " to " + receiver,
                           "loses all packets, while those from " + receiver + " to " + sender + " arrive",
                           "a route, a switch or a firewall between them that is wrong in one direction",
                           "ip route get " + receiver + "    (on " + sender + ")"});
    } else if (way.both) {
      findings->push_back({Weight::kCritical, "partition", way.from + " and " + way.to,
                           "do not reach each other, though others reach both", "a switch, route or firewall between them",
                           "ip route get " + way.to + "    (on " + way.from + ")"});
    } else {
      const bool tested = facts.ways.contains(way.to);
      findings->push_back({Weight::kCritical, "one-way", way.from + " to " + way.to,
                           tested ? "cannot be connected, though " + way.to + " connects to " + way.from : "gets no answer",
                           "a firewall that lets connections in from one side only",
                           "ip route get " + way.to + "    (on " + way.from + ")"});
    }
  }
}

std::string PortText(const Way::Port& port) { return std::to_string(port.number) + " (" + port.use + ")"; }

// Ports of one daemon that nobody can connect to, though its machine answers.
void JudgePorts(const NetFacts& facts, const DaemonFacts& daemon, std::vector<Finding>* findings) {
  std::map<std::string, size_t> refused, silent;
  std::set<std::string> open, refused_by;
  size_t reached = 0;
  for (const auto& [from, ways] : facts.ways) {
    const auto way = std::ranges::find(ways, daemon.member.name, &Way::to);
    if (way == ways.end() || !IsKnown(*way)) continue;
    const bool host_answers =
        std::ranges::any_of(ways, [&](const Way& other) { return other.host == daemon.member.host && Arrives(other); });
    if (!host_answers) continue;
    ++reached;
    for (const Way::Port& port : way->ports) {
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
    findings->push_back({Weight::kCritical, "port-closed", daemon.member.name,
                         all ? "does not run: nothing listens on its ports " + Joined(closed)
                             : "has a closed port: nothing listens on " + Joined(closed),
                         !daemon.ended.empty() ? "its process has ended: " + daemon.ended
                         : all                 ? "its process has ended, or listens elsewhere"
                                               : "another address or port is configured there than here",
                         RestartCommand(daemon.member, facts.local)});
  }
  if (!filtered.empty()) {
    findings->push_back({Weight::kCritical, "port-filtered", daemon.member.name,
                         "gives no answer on port " + Joined(filtered) + ", though its machine answers",
                         "a firewall drops it, or the process stands still (SIGSTOP, a disk that hangs)",
                         "ss -ltn    (on " + daemon.member.host + ")"});
  }
}

void JudgeName(const NetFacts& facts, const DaemonFacts& daemon, std::vector<Finding>* findings) {
  std::set<std::string> nowhere, wrong;
  std::string found, address;
  for (const auto& [from, ways] : facts.ways) {
    const auto way = std::ranges::find(ways, daemon.member.name, &Way::to);
    if (way == ways.end()) continue;
    if (!IsKnown(*way)) nowhere.insert(from);
    if (way->found_role.empty()) continue;
    const bool node = daemon.member.role == "datanode" || daemon.member.role == "tasktracker";
    if (way->found_role == daemon.member.role && (!node || way->found_name.empty() || way->found_name == daemon.member.node))
      continue;
    wrong.insert(from);
    found = way->found_name == way->found_role ? way->found_role : way->found_name + "/" + way->found_role;
    if (!way->ports.empty()) address = way->ports.front().outcome.address;
  }
  const std::string& host = daemon.member.host;
  if (!wrong.empty()) {
    findings->push_back({Weight::kCritical, "wrong-name", daemon.member.name,
                         "is not who answers at " + host + (address == host ? "" : " (" + address + ")") + ": that is " + found,
                         "the name leads to a wrong address on " + Joined(wrong) + ", or two daemons have one address",
                         "getent hosts " + host + "    (on " + *wrong.begin() + "; see /etc/hosts and the DNS)"});
  }
  if (!nowhere.empty()) {
    findings->push_back({Weight::kCritical, "no-such-name", host, "has no address on " + Joined(nowhere),
                         "the name is missing in /etc/hosts and in the DNS",
                         "getent hosts " + host + "    (on " + *nowhere.begin() + ")"});
  }
}

// A link that is slow for all who use it belongs to one machine.
void JudgeSpeed(const NetFacts& facts, std::vector<Finding>* findings) {
  std::map<std::string, std::map<std::string, double>> sends, receives;  // by machine and the other end
  for (const auto& [to, ways] : facts.ways) {
    for (const Way& way : ways) {
      if (way.host == to || (way.bytes_per_second == 0 && !way.stalled)) continue;
      sends[way.host][to] = receives[to][way.host] = way.bytes_per_second;
    }
  }
  std::vector<double> all;
  for (const auto& [machine, others] : sends) {
    for (const auto& [other, rate] : others) all.push_back(rate);
  }
  const double median = MedianAndP99(std::move(all)).first;
  if (median > 0 && median < kSlowLink) {
    findings->push_back({Weight::kAdvice, "slow-network", "the network",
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
          {Weight::kWarning, best == 0 ? "large-packets-lost" : "slow-link", machine,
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
      findings->push_back({Weight::kWarning, "slow-link", machine + " to " + other,
                           "carries " + FormatBytes(static_cast<uint64_t>(rate)) + "/s only",
                           "a limited or lossy way between them", "tusk net matrix"});
    }
  }
}

}  // namespace

std::vector<BrokenWay> BrokenWays(const NetFacts& facts) {
  const auto state = [&](const std::string& from, const std::string& to) -> std::optional<bool> {
    const auto measured = facts.ways.find(from);
    if (measured == facts.ways.end()) return std::nullopt;
    std::optional<bool> arrives;
    for (const Way& way : measured->second) {
      if (way.host == to && IsKnown(way)) arrives = arrives.value_or(false) || Arrives(way);
    }
    return arrives;
  };
  std::set<std::string> hosts;
  for (const auto& [from, ways] : facts.ways) {
    for (const Way& way : ways) hosts.insert(way.host);
  }
  std::vector<BrokenWay> broken;
  for (const auto& [from, ways] : facts.ways) {
    for (const std::string& to : hosts) {
      if (to == from || state(from, to) != std::optional(false)) continue;
      const bool both = state(to, from) == std::optional(false);
      if (!both || from < to) broken.push_back({from, to, both});
    }
  }
  return broken;
}

void JudgeWays(const NetFacts& facts, std::vector<Finding>* findings) {
  JudgeBroken(facts, findings);
  for (const DaemonFacts& daemon : facts.daemons) {
    JudgePorts(facts, daemon, findings);
    JudgeName(facts, daemon, findings);
  }
  JudgeSpeed(facts, findings);
}

}  // namespace tusk::cluster

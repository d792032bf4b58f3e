// `tusk net connections`: the TCP connections of all machines, by state, port, daemon and peer.
#include <algorithm>
#include <cinttypes>
#include <cstdio>
#include <iostream>
#include <span>

#include "cluster/net/commands.h"
#include "cluster/net/probers.h"
#include "cluster/net/socket_groups.h"
#include "common/base/json_writer.h"
#include "common/cli/command_line.h"

namespace tusk::cluster {
namespace {

constexpr size_t kPortsShown = 10;

struct MachineSockets {
  HostFacts host;
  std::string groups_json;
  std::vector<SocketGroup> groups = ParseSocketGroups(groups_json);
  SocketTotals totals = TotalsOf(groups, kPortsShown);
  std::vector<std::pair<std::string, SocketStates>> daemons = {};
  std::vector<Finding> findings = {};
};

void PrintMachine(const MachineSockets& machine, const std::vector<DaemonFacts>& daemons, size_t lines) {
  const HostFacts& host = machine.host;
  const auto sent = std::max<int64_t>(1, host.counters.at("OutSegs"));
  std::printf("%s: %" PRIu64 " connections, %" PRId64 " in TIME_WAIT; %.3f %% of segments sent again\n", host.host_name.c_str(),
              machine.totals.all, host.time_wait,
              100.0 * static_cast<double>(host.counters.at("RetransSegs")) / static_cast<double>(sent));
  std::printf("  states: %s\n  busiest ports: %s\n", StatesText(machine.totals.states).c_str(),
              PortsText(machine.totals).c_str());
  std::printf("  ports for outgoing connections: %" PRIu64 " in use of %" PRId64 " (%" PRId64 " to %" PRId64 ")\n",
              machine.totals.outgoing, host.port_last - host.port_first + 1, host.port_first, host.port_last);
  for (const auto& [name, states] : machine.daemons) std::printf("  %-20s %s\n", name.c_str(), StatesText(states).c_str());
  std::printf("  %7s  %-12s %-24s %-7s %10s %10s %8s\n", "COUNT", "STATE", "PEER", "PORT", "SENT AGAIN", "UNSENT", "RTT MS");
  for (const SocketGroup& group : std::span(machine.groups).first(std::min(lines, machine.groups.size()))) {
    const std::string peer = (group.outgoing ? "to " : "from ") + NodeOrHost(daemons, group.peer);
    std::printf("  %7" PRIu64 "  %-12s %-24s %-7u %10" PRIu64 " %10" PRIu64 " %8.2f\n", group.count, group.state.c_str(),
                peer.c_str(), group.port, group.retransmitted, group.unsent, group.slowest_us / 1000.0);
  }
  if (machine.groups.size() > lines) std::printf("  and %zu more groups\n", machine.groups.size() - lines);
  if (!machine.findings.empty()) std::printf("\n%s\n", FindingsText(machine.findings, "").c_str());
}

void AddMachine(const MachineSockets& machine, JsonWriter& json) {
  json.Add("machine", RawJson{ToJson(machine.host)}, "connections", RawJson{machine.groups_json});
  json.Add("states", RawJson{StatesJson(machine.totals.states)}, "busiest_ports", RawJson{PortsJson(machine.totals)});
  json.Add("ports_in_use", machine.totals.outgoing, "findings", RawJson{FindingsJson(machine.findings)});
  json.Object("daemons", [&] {
    for (const auto& [name, states] : machine.daemons) json.Add(name, RawJson{StatesJson(states)});
  });
}

// The sockets of each daemon on this machine; only a process itself may see which are its own.
void AskForOwnSockets(const std::vector<DaemonFacts>& daemons, MachineSockets* machine) {
  std::vector<std::string> names;
  std::vector<Question> questions;
  for (const DaemonFacts& daemon : daemons) {
    if (!daemon.host || daemon.host->network != machine->host.network) continue;
    names.push_back(daemon.member.name);
    questions.push_back({daemon.member.PagesEndpoint(), "/network/own_sockets.json"});
  }
  const std::vector<Reply> replies = AskAll(questions, kAnswerTimeout);
  for (size_t i = 0; i < names.size(); ++i) {
    if (replies[i].good()) machine->daemons.emplace_back(names[i], ParseStates(replies[i].answer.body));
  }
}

int Connections(const config::Config& config, size_t lines, bool wants_json) {
  const std::vector<DaemonFacts> daemons = AskDaemons(FindMembers(config, kAnswerTimeout), "", kAnswerTimeout);
  const std::vector<Prober> probers = OfDifferentNetworks(ProbersOf(daemons));
  if (probers.empty()) {
    return cli::Fail("tusk net connections", Unavailable("no daemon of the cluster answers; `tusk net check` says why"));
  }
  const std::vector<Reply> replies = AskProbers(probers, "/network/sockets.json", kAnswerTimeout);
  JsonLines json(wants_json ? &std::cout : nullptr);
  bool wrong = false;
  for (size_t i = 0; i < probers.size(); ++i) {
    if (!replies[i].good()) continue;
    const auto daemon = std::ranges::find_if(
        daemons, [&](const DaemonFacts& one) { return one.host && one.host->network == probers[i].network; });
    MachineSockets machine{*daemon->host, replies[i].answer.body};
    AskForOwnSockets(daemons, &machine);
    DiagnoseTimeWait(probers[i].host, machine.host, &machine.findings);
    wrong = wrong || AnyWrong(machine.findings);
    if (json) {
      json.Next().Object([&](JsonWriter& out) { AddMachine(machine, out); });
    } else {
      PrintMachine(machine, daemons, lines);
    }
  }
  return wrong ? cli::kExitFindings : cli::kExitOk;
}

}  // namespace

void AddNetConnections(CLI::App& net, NetCommand* command) {
  struct Flags {
    size_t lines = 25;
    bool json = false;
  };
  const auto flags = std::make_shared<Flags>();
  CLI::App* const connections = net.add_subcommand(
      "connections", "By state, port, daemon and peer: how many, TIME_WAIT, ports in use, what was sent again; the default");
  connections->add_option("-n,--lines", flags->lines, "Groups of each machine, the largest first")->capture_default_str();
  connections->add_flag("--json", flags->json, "For programs");
  connections->footer("Exit code 4 if too many are in TIME_WAIT.\nExample: tusk net connections -n 50");
  connections->callback(
      [command, flags] { command->run = [command, flags] { return Connections(command->config, flags->lines, flags->json); }; });
}

}  // namespace tusk::cluster

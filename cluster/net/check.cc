// `tusk net check`: every machine measures the route to every port of the cluster, and one page says what is wrong.
#include <algorithm>
#include <cstdio>
#include <thread>

#include "cluster/net/commands.h"
#include "cluster/net/diagnose_routes.h"
#include "cluster/net/probers.h"
#include "cluster/net/socket_groups.h"
#include "common/base/clock.h"
#include "common/base/json_writer.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"

namespace tusk::cluster {
namespace {

constexpr std::chrono::milliseconds kReachTimeout{7'000};
constexpr uint64_t kSample = 1 << 20;  // bytes: a hundredth of a second at 1 Gbit/s

std::string AddressOf(const NetFacts& facts, const std::string& host) {
  for (const auto& [from, routes] : facts.routes) {
    for (const Route& route : routes) {
      if (route.host == host && !route.ports.empty() && !route.ports.front().outcome.address.empty()) {
        return route.ports.front().outcome.address;
      }
    }
  }
  return host;
}

// Where neither end connects, the kernels may know which direction still works.
void LookForHalfOpen(const std::vector<Prober>& probers, NetFacts* facts) {
  const std::vector<BrokenRoute> broken = BrokenRoutes(*facts);
  if (std::ranges::none_of(broken, &BrokenRoute::both)) return;
  const std::vector<Reply> replies = AskProbers(probers, "/network/sockets.json", kAnswerTimeout);
  for (size_t i = 0; i < probers.size(); ++i) {
    if (!replies[i].good()) continue;
    for (const SocketGroup& group : ParseSocketGroups(replies[i].answer.body)) {
      if (group.state != "SYN_RECV") continue;
      for (const BrokenRoute& route : broken) {
        const std::string& other = route.from == probers[i].host ? route.to : route.from;
        if (route.from != probers[i].host && route.to != probers[i].host) continue;
        if (AddressOf(*facts, other) == group.peer) facts->half_open.insert({probers[i].host, other});
      }
    }
  }
}

NetFacts GatherNet(const config::Config& config) {
  NetFacts facts;
  const std::string local = LocalCluster();
  facts.local = !local.empty();
  const std::vector<Member> members = FindMembers(config, kAnswerTimeout);
  facts.daemons = AskDaemons(members, local, kAnswerTimeout);
  const std::vector<Prober> probers = ProbersOf(facts.daemons);
  std::vector<Reply> replies;
  {
    std::jthread others(
        [&] { replies = AskProbers(probers, "/network/reach.json?bytes=" + std::to_string(kSample), kReachTimeout); });
    facts.routes[kHere] = MeasureRoutes(members, {});
  }
  for (size_t i = 0; i < probers.size(); ++i) {
    if (replies[i].good()) {
      facts.routes[probers[i].host] = ParseRoutes(replies[i].answer.body);
    } else {
      facts.unmeasured[probers[i].host] =
          replies[i].status.ok() ? replies[i].answer.body.substr(0, 200) : replies[i].status.message();
    }
  }
  LookForHalfOpen(probers, &facts);
  return facts;
}

int Check(const config::Config& config, bool wants_json) {
  const TimePoint begin = Clock::System().Now();
  const HostFacts here = ReadHostFacts("", "");
  const NetFacts facts = GatherNet(config);
  std::vector<Finding> findings;
  DiagnoseAccess(facts.daemons, &findings);
  DiagnoseRoutes(facts, &findings);
  DiagnoseMachines(here, facts.daemons, &findings);
  for (const auto& [host, why] : facts.unmeasured) {
    findings.push_back(
        {Finding::Severity::kAdvice, "not-measured", host, "has measured nothing", why, "tusk net check    (again)"});
  }
  SortFindings(&findings);
  size_t ports = 0;
  for (const auto& [from, routes] : facts.routes) {
    for (const Route& route : routes) ports += route.ports.size();
  }
  const auto answering = std::ranges::count_if(facts.daemons, &DaemonFacts::answers);
  const Duration took = Clock::System().Now() - begin;
  if (wants_json) {
    std::printf("%s\n", JsonObject([&](JsonWriter& json) {
                          json.Add("healthy", !AnyWrong(findings), "machines", facts.routes.size() - 1, "ways", ports);
                          json.Add("milliseconds", std::chrono::duration_cast<std::chrono::milliseconds>(took).count());
                          json.Add("findings", RawJson{FindingsJson(findings)});
                        }).c_str());
  } else {
    std::printf("%s\n%s and this one tried %s in %s.\n", FindingsText(findings, "The network is healthy.").c_str(),
                Count(facts.routes.size() - 1, "machine").c_str(), Count(ports, "connection").c_str(),
                FormatDuration(took).c_str());
  }
  if (answering == 0) return cli::kExitUnreachable;
  return AnyWrong(findings) ? cli::kExitFindings : cli::kExitOk;
}

}  // namespace

void AddNetCheck(CLI::App& net, NetCommand* command) {
  CLI::App* const check = net.add_subcommand(
      "check", "Every daemon from every machine: reachable, name, clock, speed, limits; one verdict, and what to do");
  const auto json = std::make_shared<bool>(false);
  check->add_flag("--json", *json, "For programs");
  check->footer("Exit code: 0 the network is healthy, 4 it is not, 3 nobody answers.\nExample: tusk net check");
  check->callback([command, json] { command->run = [command, json] { return Check(command->config, *json); }; });
}

}  // namespace tusk::cluster

// `tusk net monitor`: connections of all machines again and again, with what has changed.
#include <cinttypes>
#include <cstdio>
#include <thread>

#include "cluster/net/commands.h"
#include "cluster/net/probers.h"
#include "cluster/net/socket_groups.h"
#include "common/base/clock.h"
#include "common/base/json_writer.h"
#include "common/base/time_text.h"
#include "common/cli/command_line.h"
#include "common/cli/duration_flag.h"

namespace tusk::cluster {
namespace {

constexpr size_t kBusiestPorts = 5;

struct MonitorFlags {
  int seconds = 60, every = 10;
  bool json = false;
};

int64_t Grown(const HostFacts& now, const HostFacts& before, const char* counter) {
  return now.counters.at(counter) - before.counters.at(counter);
}

void PrintSample(const std::string& node, const HostFacts& now, const HostFacts& before, const SocketTotals& totals, bool json) {
  const int64_t again = Grown(now, before, "RetransSegs"), sent = Grown(now, before, "OutSegs");
  const int64_t dropped = Grown(now, before, "ListenDrops");
  const double load = static_cast<double>(now.load_percent) / 100;
  if (json) {
    std::printf("%s\n", JsonObject("time_ms", now.time_ms, "node", node, "connections", totals.all, "states",
                                   RawJson{StatesJson(totals.states)}, "busiest_ports", RawJson{PortsJson(totals)},
                                   "retransmitted", again, "sent", sent, "dropped", dropped, "load", load)
                            .c_str());
  } else {
    std::printf("%s %s: %" PRIu64 " connections (%s); busiest ports %s; sent again %" PRId64 " of %" PRId64 "; dropped %" PRId64
                "; load %.2f\n",
                TimeText(now.time_ms, "%H:%M:%S").c_str(), node.c_str(), totals.all, StatesText(totals.states).c_str(),
                PortsText(totals).c_str(), again, sent, dropped, load);
  }
  std::fflush(stdout);
}

int Monitor(const config::Config& config, const MonitorFlags& flags) {
  const std::vector<DaemonFacts> daemons = AskDaemons(FindMembers(config, kAnswerTimeout), "", kAnswerTimeout);
  const std::vector<Prober> probers = OfDifferentNetworks(ProbersOf(daemons));
  if (probers.empty())
    return cli::Fail("tusk net monitor", Unavailable("no daemon of the cluster answers; `tusk net check` says why"));
  std::vector<std::optional<HostFacts>> before(probers.size());
  const TimePoint begin = Clock::System().Now();
  for (int round = 0; round * flags.every <= flags.seconds; ++round) {
    std::this_thread::sleep_until(begin + std::chrono::seconds(round * flags.every));
    const std::vector<Reply> hosts = AskProbers(probers, "/network/host.json", kAnswerTimeout);
    const std::vector<Reply> sockets = AskProbers(probers, "/network/sockets.json", kAnswerTimeout);
    for (size_t i = 0; i < probers.size(); ++i) {
      auto now = hosts[i].good() ? ParseHostFacts(hosts[i].answer.body) : std::nullopt;
      if (!now || !sockets[i].good()) {
        if (!flags.json) std::printf("%s: does not answer\n", probers[i].node.c_str());
        continue;
      }
      const SocketTotals totals = TotalsOf(ParseSocketGroups(sockets[i].answer.body), kBusiestPorts);
      PrintSample(probers[i].node, *now, before[i].value_or(*now), totals, flags.json);
      before[i] = std::move(now);
    }
  }
  return cli::kExitOk;
}

}  // namespace

void AddNetMonitor(CLI::App& net, NetCommand* command) {
  const auto flags = std::make_shared<MonitorFlags>();
  CLI::App* const monitor = net.add_subcommand("monitor", "Connections of all machines, a line for each every few seconds");
  cli::AddDuration(*monitor, "--for,--seconds", flags->seconds, cli::kInSeconds, "For how long")
      ->capture_default_str()
      ->check(CLI::Range(0, 86'400));
  cli::AddDuration(*monitor, "--every", flags->every, cli::kInSeconds, "The time between two lines")
      ->capture_default_str()
      ->check(CLI::Range(1, 3'600));
  monitor->add_flag("--json", flags->json, "An object a line");
  monitor->footer("Example: tusk net monitor --for 10m --every 5s");
  monitor->callback([command, flags] { command->run = [command, flags] { return Monitor(command->config, *flags); }; });
}

}  // namespace tusk::cluster

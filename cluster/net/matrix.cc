// `tusk net matrix`: round trips between all machines, measured by their daemons.
#include <algorithm>
#include <cstdio>
#include <iostream>
#include <map>
#include <span>
#include <tuple>

#include "cluster/net/commands.h"
#include "cluster/net/probers.h"
#include "cluster/net/reach.h"
#include "common/base/json_writer.h"
#include "common/base/units.h"
#include "common/cli/command_line.h"

namespace tusk::cluster {
namespace {

constexpr std::chrono::milliseconds kMeasureTimeout{20'000};
constexpr size_t kWidest = 12;  // columns that a terminal has room for
constexpr size_t kMaxPairs = 30;

struct Trip {
  std::string from, to, error;
  double median_ms = 0, p99_ms = 0, kernel_ms = 0, bytes_per_second = 0;
};

std::string WhyNone(const Route& route) {
  const std::string why = route.ports.empty() ? "no port" : WhyNot(route.ports.front().outcome);
  return why.empty() ? "no answer to requests" : why;
}

// One for each other machine: of its daemons the one that was measured.
void AddTrips(const std::string& from_host, const std::vector<Route>& routes, const std::vector<DaemonFacts>& daemons,
              std::vector<Trip>* trips) {
  std::map<std::string, const Route*> by_host;
  for (const Route& route : routes) {
    const Route*& known = by_host[route.host];
    if (known == nullptr || route.median_ms > 0) known = &route;
  }
  for (const auto& [host, route] : by_host) {
    if (host == from_host) continue;
    trips->push_back({NodeOrHost(daemons, from_host), NodeOrHost(daemons, host), route->median_ms > 0 ? "" : WhyNone(*route),
                      route->median_ms, route->p99_ms, route->kernel_ms, route->bytes_per_second});
  }
}

void PrintTable(const std::vector<Trip>& trips) {
  std::vector<std::string> names;
  for (const Trip& trip : trips) {
    for (const std::string& name : {trip.from, trip.to}) {
      if (std::ranges::find(names, name) == names.end()) names.push_back(name);
    }
  }
  std::printf("%-14s", "ms, from/to");
  for (const std::string& name : names) std::printf(" %12.12s", name.c_str());
  std::printf("\n");
  for (const std::string& from : names) {
    std::printf("%-14.14s", from.c_str());
    for (const std::string& to : names) {
      const auto trip = std::ranges::find_if(trips, [&](const Trip& one) { return one.from == from && one.to == to; });
      if (trip == trips.end()) {
        std::printf(" %12s", "-");
      } else if (!trip->error.empty()) {
        std::printf(" %12.12s", trip->error.c_str());
      } else {
        std::printf(" %5.2f (%4.1f)", trip->median_ms, trip->p99_ms);
      }
    }
    std::printf("\n");
  }
}

void PrintSlowest(std::vector<Trip> trips) {
  std::ranges::stable_sort(trips, [](const Trip& a, const Trip& b) {
    return std::tuple(a.error.empty(), -a.median_ms) < std::tuple(b.error.empty(), -b.median_ms);
  });
  std::printf("%zu pairs, the slowest first\n%-20s %-20s %10s %10s\n", trips.size(), "FROM", "TO", "MEDIAN MS", "P99 MS");
  for (const Trip& trip : std::span(trips).first(std::min(trips.size(), kMaxPairs))) {
    if (trip.error.empty()) {
      std::printf("%-20s %-20s %10.2f %10.2f\n", trip.from.c_str(), trip.to.c_str(), trip.median_ms, trip.p99_ms);
    } else {
      std::printf("%-20s %-20s %s\n", trip.from.c_str(), trip.to.c_str(), trip.error.c_str());
    }
  }
}

int Matrix(const config::Config& config, int rounds, bool wants_json) {
  const std::vector<DaemonFacts> daemons = AskDaemons(FindMembers(config, kAnswerTimeout), "", kAnswerTimeout);
  const std::vector<Prober> probers = ProbersOf(daemons);
  if (probers.empty())
    return cli::Fail("tusk net matrix", Unavailable("no daemon of the cluster answers; `tusk net check` says why"));
  const std::vector<Reply> replies =
      AskProbers(probers, "/network/reach.json?bytes=1048576&rounds=" + std::to_string(rounds), kMeasureTimeout);
  std::vector<Trip> trips;
  for (size_t i = 0; i < probers.size(); ++i) {
    if (replies[i].good()) AddTrips(probers[i].host, ParseRoutes(replies[i].answer.body), daemons, &trips);
  }
  JsonLines json(wants_json ? &std::cout : nullptr);
  if (json) {
    for (const Trip& trip : trips) {
      json.Next().Object("from", trip.from, "to", trip.to, "error", trip.error, "median_ms", trip.median_ms, "p99_ms",
                         trip.p99_ms, "kernel_ms", trip.kernel_ms, "bytes_per_second", trip.bytes_per_second);
    }
  } else if (probers.size() <= kWidest) {
    PrintTable(trips);
    std::printf("Median of %d small requests, and the 99th percentile.\n", rounds);
  } else {
    PrintSlowest(trips);
  }
  const bool whole = std::ranges::all_of(trips, [](const Trip& trip) { return trip.error.empty(); });
  return whole ? cli::kExitOk : cli::kExitFindings;
}

}  // namespace

void AddNetMatrix(CLI::App& net, NetCommand* command) {
  struct Flags {
    int rounds = 50;
    bool json = false;
  };
  const auto flags = std::make_shared<Flags>();
  CLI::App* const matrix = net.add_subcommand("matrix", "Round trips between all machines; exit code 4 if a path is broken");
  matrix->add_option("--rounds", flags->rounds, "Small requests for each pair")->capture_default_str()->check(CLI::Range(1, 200));
  matrix->add_flag("--json", flags->json, "For programs; also how fast a large answer comes");
  matrix->footer("Example: tusk net matrix");
  matrix->callback(
      [command, flags] { command->run = [command, flags] { return Matrix(command->config, flags->rounds, flags->json); }; });
}

}  // namespace tusk::cluster

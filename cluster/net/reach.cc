#include "cluster/net/reach.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "cluster/net/ask.h"
#include "common/base/clock.h"
#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/http/http_client.h"
#include "common/net/socket.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {
namespace {

using Kind = ConnectOutcome::Kind;

constexpr const char* kKinds[] = {"open", "refused", "silent", "no such host", "failed"};
constexpr std::chrono::milliseconds kRoundTimeout{1'000};
constexpr std::chrono::milliseconds kBytesTimeout{700};
constexpr double kSlow = 12.5e6;  // bytes a second, 100 Mbit/s
constexpr int kMaxMeasureAttempts = 6;

double MillisSince(TimePoint begin) { return std::chrono::duration<double, std::milli>(Clock::System().Now() - begin).count(); }

Result<http::ClientConnection> OpenForMeasurement(const net::Endpoint& server, std::chrono::milliseconds idle_timeout,
                                                  uint64_t max_body_bytes) {
  return http::ClientConnection::Open(
      server,
      {.connect_timeout = kRoundTimeout, .idle_timeout = idle_timeout, .max_body_bytes = max_body_bytes, .authenticate = true});
}

// Small requests, one behind the other, on one connection.
Status MeasureRounds(const net::Endpoint& server, int rounds, Route* route) {
  TUSK_ASSIGN(http::ClientConnection connection, OpenForMeasurement(server, kRoundTimeout, 4096));
  std::vector<double> took;
  for (int i = 0; i < rounds; ++i) {
    const TimePoint begin = Clock::System().Now();
    TUSK_ASSIGN(const http::ClientResponse answer, connection.Send({.target = "/healthz", .keep_alive = true}));
    if (answer.body != "ok\n") return Unavailable("/healthz answers with HTTP status " + std::to_string(answer.status));
    took.push_back(MillisSince(begin));
  }
  std::tie(route->median_ms, route->p99_ms) = MedianAndP99(std::move(took));
  tcp_info info{};
  socklen_t length = sizeof(info);
  if (::getsockopt(connection.socket().fd(), IPPROTO_TCP, TCP_INFO, &info, &length) == 0)
    route->kernel_ms = info.tcpi_rtt / 1000.0;
  return OkStatus();
}

// How fast a large answer comes; not all of it where that takes too long.
double MeasureBytes(const net::Endpoint& server, uint64_t bytes) {
  const auto measure = [&]() -> Result<double> {
    TUSK_ASSIGN(http::ClientConnection connection, OpenForMeasurement(server, kBytesTimeout, UINT64_MAX));
    const TimePoint begin = Clock::System().Now();
    uint64_t got = 0;
    const auto count = [&](std::string_view part) {
      got += part.size();
      return MillisSince(begin) < static_cast<double>(kBytesTimeout.count());
    };
    // What has arrived before an error counts too.
    (void)connection.Send({.target = "/network/bytes?count=" + std::to_string(bytes), .keep_alive = true}, count);
    return 1000.0 * static_cast<double>(got) / std::max(0.001, MillisSince(begin));
  };
  const auto rate = measure();
  return rate.ok() ? *rate : 0;
}

void MeasureOne(const Member& member, const MeasureOptions& options, Route* route) {
  if (options.rounds > 0 && !MeasureRounds(member.PagesEndpoint(), options.rounds, route).ok()) return;
  if (options.bytes == 0) return;
  // Another program may have been in the way. A slow link is slow each time, and its second try uses up the timeout.
  const TimePoint end = Clock::System().Now() + kBytesTimeout;
  for (int tries = 0;
       route->bytes_per_second < kSlow && (tries < 2 || (tries < kMaxMeasureAttempts && Clock::System().Now() < end)); ++tries) {
    route->bytes_per_second = std::max(route->bytes_per_second, MeasureBytes(member.PagesEndpoint(), options.bytes));
  }
  route->stalled = route->bytes_per_second == 0;
}

bool PagesOpen(const Member& member, const Route& route) {
  return std::ranges::any_of(
      route.ports, [&](const Route::Port& port) { return port.number == member.pages && port.outcome.kind == Kind::kOpen; });
}

}  // namespace

std::pair<double, double> MedianAndP99(std::vector<double> values) {
  if (values.empty()) return {0, 0};
  std::ranges::sort(values);
  const auto rank = static_cast<size_t>(std::ceil(0.99 * static_cast<double>(values.size())));
  return {values[values.size() / 2], values[std::max<size_t>(rank, 1) - 1]};
}

std::vector<Route> MeasureRoutes(const std::vector<Member>& members, const MeasureOptions& options) {
  std::vector<net::Endpoint> peers;
  for (const Member& member : members) {
    for (const MemberPort& port : member.ports) peers.push_back({member.host, port.number});
  }
  std::vector<ConnectOutcome> outcomes = ConnectAll(peers, options.timeout);
  std::vector<Route> routes;
  size_t next = 0;
  for (const Member& member : members) {
    Route route{.to = member.name, .host = member.host};
    for (const MemberPort& port : member.ports) route.ports.push_back({port.use, port.number, std::move(outcomes[next++])});
    routes.push_back(std::move(route));
  }
  std::set<std::string> hosts;
  std::vector<size_t> measured;
  for (size_t i = 0; i < routes.size(); ++i) {
    if (PagesOpen(members[i], routes[i]) && hosts.insert(members[i].host).second) measured.push_back(i);
  }
  ParallelFor(routes.size(), [&](size_t i) {
    if (!PagesOpen(members[i], routes[i])) return;
    const auto answer = HttpAsk(members[i].PagesEndpoint(), "/network/host.json", kRoundTimeout);
    const auto facts = answer.ok() ? ParseHostFacts(answer->body) : std::nullopt;
    if (!facts) return;
    routes[i].found_role = facts->role;
    routes[i].found_name = facts->name;
  });
  // One after the other: they would slow each other down.
  for (const size_t i : measured) MeasureOne(members[i], options, &routes[i]);
  return routes;
}

std::string ToJson(const std::vector<Route>& routes) {
  return JsonObject([&](JsonWriter& json) {
    json.Array("ways", [&] {
      for (const Route& route : routes) {
        json.Object([&] {
          json.Add("to", route.to, "host", route.host, "found_role", route.found_role, "found_name", route.found_name);
          json.Add("median_ms", route.median_ms, "p99_ms", route.p99_ms, "kernel_ms", route.kernel_ms);
          json.Add("bytes_per_second", route.bytes_per_second, "stalled", route.stalled);
          json.Array("ports", [&] {
            for (const Route::Port& port : route.ports) {
              json.Object("use", port.use, "number", port.number, "state", kKinds[static_cast<size_t>(port.outcome.kind)],
                          "address", port.outcome.address, "reason", port.outcome.reason, "ms", port.outcome.ms);
            }
          });
        });
      }
    });
  });
}

std::vector<Route> ParseRoutes(std::string_view text) {
  const auto document = text::ParseJson(text);
  std::vector<Route> routes;
  for (const auto& entry : text::ListOf(text::ObjectOf(&document), "ways")) {
    const auto& json = text::ObjectOf(&entry);
    Route route{.to = text::TextOf(json, "to"), .host = text::TextOf(json, "host")};
    route.found_role = text::TextOf(json, "found_role");
    route.found_name = text::TextOf(json, "found_name");
    route.median_ms = text::NumberOf(json, "median_ms");
    route.p99_ms = text::NumberOf(json, "p99_ms");
    route.kernel_ms = text::NumberOf(json, "kernel_ms");
    route.bytes_per_second = text::NumberOf(json, "bytes_per_second");
    route.stalled = text::FlagOf(json, "stalled");
    for (const auto& item : text::ListOf(json, "ports")) {
      const auto& port = text::ObjectOf(&item);
      const auto kind = std::ranges::find(kKinds, text::TextOf(port, "state")) - std::begin(kKinds);
      const auto known = std::min<size_t>(static_cast<size_t>(kind), std::size(kKinds) - 1);
      route.ports.push_back(
          {text::TextOf(port, "use"),
           text::PortOf(port, "number"),
           {static_cast<Kind>(known), text::TextOf(port, "address"), text::TextOf(port, "reason"), text::NumberOf(port, "ms")}});
    }
    routes.push_back(std::move(route));
  }
  return routes;
}

}  // namespace tusk::cluster

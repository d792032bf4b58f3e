#include "cluster/net/reach.h"

#include <netinet/in.h>
#include <netinet/tcp.h>
#include <sys/socket.h>

#include <algorithm>
#include <cmath>
#include <set>

#include "cluster/net/ask.h"
#include "cluster/net/json_fields.h"
#include "common/base/clock.h"
#include "common/base/json_writer.h"
#include "common/base/try.h"
#include "common/http/http_client.h"
#include "common/net/socket.h"

namespace tusk::cluster {
namespace {

using Kind = ConnectOutcome::Kind;

constexpr const char* kKinds[] = {"open", "refused", "silent", "no such host", "failed"};
constexpr std::chrono::milliseconds kRoundPatience{1'000};
constexpr std::chrono::milliseconds kBytesPatience{700};
constexpr double kSlow = 12.5e6;  // bytes a second, 100 Mbit/s
constexpr int kMostTries = 6;

double MillisSince(TimePoint begin) { return std::chrono::duration<double, std::milli>(Clock::System().Now() - begin).count(); }

Result<http::ClientConnection> OpenForMeasurement(const net::Endpoint& server, std::chrono::milliseconds idle_timeout,
                                                  uint64_t max_body_bytes) {
  return http::ClientConnection::Open(
      server,
      {.connect_timeout = kRoundPatience, .idle_timeout = idle_timeout, .max_body_bytes = max_body_bytes, .authenticate = true});
}

// Small requests, one behind the other, on one connection.
Status MeasureRounds(const net::Endpoint& server, int rounds, Way* way) {
  TUSK_ASSIGN(http::ClientConnection connection, OpenForMeasurement(server, kRoundPatience, 4096));
  std::vector<double> took;
  for (int i = 0; i < rounds; ++i) {
    const TimePoint begin = Clock::System().Now();
    TUSK_ASSIGN(const http::ClientResponse answer, connection.Send({.target = "/healthz", .keep_alive = true}));
    if (answer.body != "ok\n") return Unavailable("/healthz answers with HTTP status " + std::to_string(answer.status));
    took.push_back(MillisSince(begin));
  }
  std::tie(way->median_ms, way->p99_ms) = MedianAndP99(std::move(took));
  tcp_info info{};
  socklen_t length = sizeof(info);
  if (::getsockopt(connection.socket().fd(), IPPROTO_TCP, TCP_INFO, &info, &length) == 0) way->kernel_ms = info.tcpi_rtt / 1000.0;
  return OkStatus();
}

// How fast a large answer comes; not all of it where that takes too long.
double MeasureBytes(const net::Endpoint& server, uint64_t bytes) {
  const auto measure = [&]() -> Result<double> {
    TUSK_ASSIGN(http::ClientConnection connection, OpenForMeasurement(server, kBytesPatience, UINT64_MAX));
    const TimePoint begin = Clock::System().Now();
    uint64_t got = 0;
    const auto count = [&](std::string_view part) {
      got += part.size();
      return MillisSince(begin) < static_cast<double>(kBytesPatience.count());
    };
    // What has arrived before an error counts too.
    (void)connection.Send({.target = "/network/bytes?count=" + std::to_string(bytes), .keep_alive = true}, count);
    return 1000.0 * static_cast<double>(got) / std::max(0.001, MillisSince(begin));
  };
  const auto rate = measure();
  return rate.ok() ? *rate : 0;
}

void MeasureOne(const Member& member, const MeasureOptions& options, Way* way) {
  if (options.rounds > 0 && !MeasureRounds(member.PagesEndpoint(), options.rounds, way).ok()) return;
  if (options.bytes == 0) return;
  // Another program may have been in the way. A slow link is slow each time, and its second try uses up the patience.
  const TimePoint end = Clock::System().Now() + kBytesPatience;
  for (int tries = 0; way->bytes_per_second < kSlow && (tries < 2 || (tries < kMostTries && Clock::System().Now() < end));
       ++tries) {
    way->bytes_per_second = std::max(way->bytes_per_second, MeasureBytes(member.PagesEndpoint(), options.bytes));
  }
  way->stalled = way->bytes_per_second == 0;
}

bool PagesOpen(const Member& member, const Way& way) {
  return std::ranges::any_of(
      way.ports, [&](const Way::Port& port) { return port.number == member.pages && port.outcome.kind == Kind::kOpen; });
}

}  // namespace

std::pair<double, double> MedianAndP99(std::vector<double> values) {
  if (values.empty()) return {0, 0};
  std::ranges::sort(values);
  const auto rank = static_cast<size_t>(std::ceil(0.99 * static_cast<double>(values.size())));
  return {values[values.size() / 2], values[std::max<size_t>(rank, 1) - 1]};
}

std::vector<Way> MeasureWays(const std::vector<Member>& members, const MeasureOptions& options) {
  std::vector<net::Endpoint> peers;
  for (const Member& member : members) {
    for (const MemberPort& port : member.ports) peers.push_back({member.host, port.number});
  }
  std::vector<ConnectOutcome> outcomes = ConnectAll(peers, options.patience);
  std::vector<Way> ways;
  size_t next = 0;
  for (const Member& member : members) {
    Way way{.to = member.name, .host = member.host};
    for (const MemberPort& port : member.ports) way.ports.push_back({port.use, port.number, std::move(outcomes[next++])});
    ways.push_back(std::move(way));
  }
  std::set<std::string> hosts;
  std::vector<size_t> measured;
  for (size_t i = 0; i < ways.size(); ++i) {
    if (PagesOpen(members[i], ways[i]) && hosts.insert(members[i].host).second) measured.push_back(i);
  }
  EachAtOnce(ways.size(), [&](size_t i) {
    if (!PagesOpen(members[i], ways[i])) return;
    const auto answer = HttpAsk(members[i].PagesEndpoint(), "/network/host.json", kRoundPatience);
    const auto facts = answer.ok() ? ParseHostFacts(answer->body) : std::nullopt;
    if (!facts) return;
    ways[i].found_role = facts->role;
    ways[i].found_name = facts->name;
  });
  // One after the other: they would slow each other down.
  for (const size_t i : measured) MeasureOne(members[i], options, &ways[i]);
  return ways;
}

std::string ToJson(const std::vector<Way>& ways) {
  return JsonObject([&](JsonWriter& json) {
    json.Array("ways", [&] {
      for (const Way& way : ways) {
        json.Object([&] {
          json.Add("to", way.to, "host", way.host, "found_role", way.found_role, "found_name", way.found_name);
          json.Add("median_ms", way.median_ms, "p99_ms", way.p99_ms, "kernel_ms", way.kernel_ms);
          json.Add("bytes_per_second", way.bytes_per_second, "stalled", way.stalled);
          json.Array("ports", [&] {
            for (const Way::Port& port : way.ports) {
              json.Object("use", port.use, "number", port.number, "state", kKinds[static_cast<size_t>(port.outcome.kind)],
                          "address", port.outcome.address, "reason", port.outcome.reason, "ms", port.outcome.ms);
            }
          });
        });
      }
    });
  });
}

std::vector<Way> ParseWays(std::string_view text) {
  const auto document = ParseJson(text);
  std::vector<Way> ways;
  for (const auto& entry : ListOf(ObjectOf(&document), "ways")) {
    const auto& json = ObjectOf(&entry);
    Way way{.to = TextOf(json, "to"), .host = TextOf(json, "host")};
    way.found_role = TextOf(json, "found_role");
    way.found_name = TextOf(json, "found_name");
    way.median_ms = NumberOf(json, "median_ms");
    way.p99_ms = NumberOf(json, "p99_ms");
    way.kernel_ms = NumberOf(json, "kernel_ms");
    way.bytes_per_second = NumberOf(json, "bytes_per_second");
    way.stalled = FlagOf(json, "stalled");
    for (const auto& item : ListOf(json, "ports")) {
      const auto& port = ObjectOf(&item);
      const auto kind = std::ranges::find(kKinds, TextOf(port, "state")) - std::begin(kKinds);
      const auto known = std::min<size_t>(static_cast<size_t>(kind), std::size(kKinds) - 1);
      way.ports.push_back({TextOf(port, "use"),
                           PortOf(port, "number"),
                           {static_cast<Kind>(known), TextOf(port, "address"), TextOf(port, "reason"), NumberOf(port, "ms")}});
    }
    ways.push_back(std::move(way));
  }
  return ways;
}

}  // namespace tusk::cluster

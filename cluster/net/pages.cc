#include "cluster/net/pages.h"

#include <algorithm>
#include <charconv>
#include <mutex>

#include "cluster/net/ask.h"
#include "cluster/net/reach.h"
#include "cluster/net/socket_groups.h"
#include "common/base/json_writer.h"
#include "common/net/wire_security.h"
#include "common/rpc/peer_report.h"
#include "common/security/settings.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::cluster {
namespace {

constexpr std::chrono::milliseconds kMastersTimeout{1'000};
constexpr uint64_t kMaxBytes = 4 << 20;
constexpr uint64_t kMaxRounds = 200;
constexpr size_t kMaxGroups = 2'000;

// As its master names it; empty where it takes any free port.
std::string NodeNameOf(const std::string& role, const config::Config& config) {
  if (role != "datanode" && role != "tasktracker") return role;
  if (const std::string name = config.Get(dfs::kNodeName); !name.empty()) return name;
  const bool datanode = role == "datanode";
  const int64_t port = datanode ? config.Get(dfs::kDataNodePort) : config.Get(mr::kTrackerPort);
  const std::string host = datanode ? config.Get(dfs::kDataNodeHost) : config.Get(mr::kTrackerHost);
  return port == 0 ? std::string() : host + ":" + std::to_string(port);
}

// 0 where it is missing or no number.
uint64_t NumberInQuery(const http::Request& request, const std::string& name, uint64_t most) {
  uint64_t number = 0;
  if (const auto found = request.query.find(name); found != request.query.end()) {
    std::from_chars(found->second.data(), found->second.data() + found->second.size(), number);
  }
  return std::min(number, most);
}

std::string PeersJson() {
  return JsonObject([&](JsonWriter& json) {
    json.Array("peers", [&] {
      for (const rpc::PeerReport& peer : rpc::ReportPeers()) {
        json.Object("client", peer.client, "peer", peer.peer.ToString(), "connected", peer.connected, "connecting",
                    peer.connecting, "open_calls", peer.open_calls, "waiting", peer.waiting, "failures", peer.failures, "cut_off",
                    peer.cut_off, "retry_in_ms", peer.retry_in.count(), "last_error", peer.last_error, "opened", peer.opened,
                    "closed_idle", peer.closed_idle, "closed_broken", peer.closed_broken);
      }
    });
  });
}

// Who belongs to the cluster, as this daemon finds out itself: it measures the route to nobody else. While the masters are out of
// reach, as it last knew.
class KnownMembers {
 public:
  std::vector<Member> Look(const config::Config& config) {
    std::map<std::string, boost::json::value> statuses;
    std::vector<Member> members = FindMembers(config, kMastersTimeout, &statuses);
    std::lock_guard lock(mutex_);
    if (statuses.contains("namenode") || last_.empty()) last_ = std::move(members);
    return last_;
  }

 private:
  std::mutex mutex_;
  std::vector<Member> last_;
};

void AnswerReach(http::Exchange& exchange, const config::Config& config) {
  static KnownMembers known;
  static std::mutex measuring;
  const std::unique_lock alone(measuring, std::try_to_lock);
  if (!alone) {
    exchange.Answer(http::Response::Error(503, "this daemon is measuring for somebody else; ask again in a few seconds")).ok();
    return;
  }
  MeasureOptions options;
  options.rounds = static_cast<int>(NumberInQuery(exchange.request(), "rounds", kMaxRounds));
  options.bytes = NumberInQuery(exchange.request(), "bytes", kMaxBytes);
  exchange.Answer(http::Response::Json(ToJson(MeasureRoutes(known.Look(config), options)))).ok();
}

}  // namespace

void AddNetworkPages(http::HttpServer& server, const std::string& role, const config::Config& config) {
  const int64_t namenodes = 1 + std::ranges::count(config.Get(dfs::kNameNodeAddress), ',');
  const bool is_secured = net::WireSecurity::InUse() != nullptr;
  const std::string name = NodeNameOf(role, config);
  const std::string accounts = is_secured ? "" : config.Get(security::kTrustedAccounts);
  // ZooKeeper's port has no authentication in a secured cluster either.
  const std::string networks = is_secured && role != "coordinator" ? "" : config.Get(security::kTrustedNetworks);
  server.Route("GET", "/network/host.json", [role, name, namenodes, accounts, networks](const http::Request&) {
    HostFacts facts = ReadHostFacts(role, name);
    facts.listed_namenodes = namenodes;
    facts.trusted_accounts = accounts;
    facts.trusted_networks = networks;
    return http::Response::Json(ToJson(facts));
  });
  server.Route("GET", "/network/peers.json", [](const http::Request&) { return http::Response::Json(PeersJson()); });
  server.Route("GET", "/network/sockets.json", [](const http::Request&) {
    const auto sockets = ReadTcpSockets();
    return sockets.ok() ? http::Response::Json(ToJson(WithRestJoined(GroupSockets(*sockets), kMaxGroups), SIZE_MAX))
                        : http::Response::Error(500, sockets.status().message());
  });
  server.Route("GET", "/network/own_sockets.json", [](const http::Request&) {
    const auto sockets = ReadOwnTcpSockets();
    if (!sockets.ok()) return http::Response::Error(500, sockets.status().message());
    SocketStates states;
    for (const TcpSocket& socket : *sockets) ++states[socket.state];
    return http::Response::Json(StatesJson(states));
  });
  server.Route("GET", "/network/bytes", [](const http::Request& request) {
    http::Response response;
    response.content_type = "application/octet-stream";
    response.body.assign(NumberInQuery(request, "count", kMaxBytes), '\0');
    return response;
  });
  server.Stream("GET", "/network/reach.json", [config](http::Exchange& exchange) { AnswerReach(exchange, config); });
}

}  // namespace tusk::cluster

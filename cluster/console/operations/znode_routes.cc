// The route to znodes. It uses ZooKeeper's protocol, in which the console proves nothing but the login that the user has given.
#include <utility>

#include "cluster/console/operations/json_route.h"
#include "cluster/console/operations/operation_routes.h"
#include "cluster/console/operations/znode_browser.h"
#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "coordination/protocol/settings.h"

namespace tusk::console {
namespace {

constexpr uint16_t kZooKeeperPort = 2181;

// Returns the servers that `tusk coord` uses, followed by the other coordinators.
Result<std::string> ZnodeServers(const config::Config& config, DaemonDirectory& directory) {
  if (std::string service = config.Get(coordination::kCoordinationService); coordination::IsZooKeeper(service)) return service;
  TUSK_TRY(RequireService(directory, "coordinator"));
  TUSK_ASSIGN(auto servers, rpc::ParseAddressList(config.Get(coordination::kClientAddress), kZooKeeperPort));
  const net::Endpoint first = servers.front();
  for (const Daemon& other : directory.Find("coordinator")) {
    if (other.pages.host != first.host) servers.push_back({other.pages.host, first.port});
  }
  return rpc::AddressListText(servers);
}

Result<ZnodeFacts> ReadZnode(coordination::Client& client, const std::string& path) {
  TUSK_TRY(client.Sync());
  ZnodeFacts facts;
  auto znode = client.Get(path);
  if (znode.status().code() == Code::kResourceExhausted) {
    TUSK_ASSIGN(const auto stat, client.Exists(path));
    if (!stat) return NotFound(path + " has just been deleted");
    facts.stat = *stat;
    facts.data = znode.status();
  } else {
    TUSK_TRY(znode.status());
    facts.stat = znode->stat;
    facts.data = std::move(znode->data);
  }
  TUSK_ASSIGN(facts.children, client.Children(path));
  TUSK_ASSIGN(facts.acl, client.GetAcl(path));
  return facts;
}

}  // namespace

void AddZnodeRoutes(Routes& routes, const config::Config& config, DaemonDirectory& directory) {
  AddJsonRoute(routes, "GET", "/api/znodes", [&](const http::Request& request, const Caller&) -> Result<std::string> {
    TUSK_ASSIGN(const ZnodeQuery query, ParseZnodeQuery(request));
    TUSK_ASSIGN(const std::string servers, ZnodeServers(config, directory));
    TUSK_ASSIGN(const auto client, coordination::Client::Connect({.servers = servers, .user_and_password = query.login}));
    TUSK_ASSIGN(const ZnodeFacts facts, ReadZnode(*client, query.path));
    return ZnodeJson(query, facts);
  });
}

}  // namespace tusk::console

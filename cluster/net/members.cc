#include "cluster/net/members.h"

#include <algorithm>
#include <map>
#include <sstream>

#include "cluster/console/protocol/settings.h"
#include "common/rpc/leader_client.h"
#include "common/text/json_fields.h"
#include "coordination/protocol/settings.h"
#include "dfs/protocol/s3_gateway_settings.h"
#include "dfs/protocol/settings.h"
#include "ingest/protocol/settings.h"
#include "mapreduce/protocol/settings.h"
#include "sqlgateway/values/protocol/settings.h"
#include "tablets/protocol/settings.h"
#include "workflow/protocol/settings.h"

namespace tusk::cluster {
namespace {

constexpr size_t kMaxReportedNodes = 10'000;  // of which a master may tell

net::Endpoint EndpointOf(const std::string& text) {
  auto endpoint = net::ParseEndpoint(text.substr(0, text.find(',')), 1);
  return endpoint.ok() ? *std::move(endpoint) : net::Endpoint{};
}

bool IsEverywhere(const std::string& host) { return host.empty() || host == "0.0.0.0"; }

bool IsDefault(const config::Config& config, std::string_view name) {
  for (const auto& setting : config.Show()) {
    if (setting.name == name) return setting.origin == "default";
  }
  return true;
}

// A daemon with one address for requests and one for pages; either may be "all addresses of this machine".
Member Master(const std::string& role, const std::string& use, const std::string& requests, const std::string& pages) {
  const net::Endpoint at = EndpointOf(requests), http = EndpointOf(pages);
  Member member{.name = role, .node = role, .role = role, .host = IsEverywhere(http.host) ? at.host : http.host};
  if (IsEverywhere(member.host)) member.host = "127.0.0.1";
  member.pages = http.port;
  member.ports = {{"pages", http.port}, {use, at.port}};
  return member;
}

// With several addresses, master K is named ROLEK. Its pages are on its own host, at the port of `pages`.
void AddMasters(const std::string& role, const std::string& addresses, const std::string& pages, std::vector<Member>* members) {
  const auto list = rpc::ParseAddressList(addresses, 1);
  if (!list.ok() || list->size() == 1) return members->push_back(Master(role, "requests", addresses, pages));
  for (size_t i = 0; i < list->size(); ++i) {
    Member member = Master(role, "requests", (*list)[i].ToString(), pages);
    member.name = member.node = role + std::to_string(i + 1);
    member.host = (*list)[i].host;
    members->push_back(std::move(member));
  }
}

Member OfNode(const std::string& node, const std::string& role, const std::string& host, std::vector<MemberPort> ports) {
  std::erase_if(ports, [](const MemberPort& port) { return port.number == 0; });
  Member member{.name = node + "/" + role, .node = node, .role = role, .host = host, .ports = std::move(ports)};
  for (const MemberPort& port : member.ports) {
    if (port.use == "pages") member.pages = port.number;
  }
  return member;
}

uint16_t Port(const config::Config& config, const config::Setting<int64_t>& setting) {
  return static_cast<uint16_t>(config.Get(setting));
}

// All tablet servers have their pages at the same port.
Member TabletServerAt(const net::Endpoint& address, const config::Config& config, const std::vector<Member>& others) {
  const auto neighbour = std::ranges::find_if(others, [&](const Member& other) {
    // A node without a name is called after its host and a port.
    return other.host == address.host && other.name != other.node && other.node.find(':') == std::string::npos;
  });
  return OfNode(neighbour == others.end() ? address.host : neighbour->node, "tabletserver", address.host,
                {{"pages", EndpointOf(config.Get(tablets::kTabletHttpAddress)).port}, {"clients", address.port}});
}

bool HasTabletServerOn(const std::string& host, const std::vector<Member>& members) {
  return std::ranges::any_of(members, [&](const Member& one) { return one.role == "tabletserver" && one.host == host; });
}

}  // namespace

std::vector<Member> MastersOf(const config::Config& config) {
  std::vector<Member> masters;
  AddMasters("namenode", config.Get(dfs::kNameNodeAddress), config.Get(dfs::kNameNodeHttpAddress), &masters);
  AddMasters("jobtracker", config.Get(mr::kJobTrackerAddress), config.Get(mr::kJobTrackerHttpAddress), &masters);
  masters.back().optional = IsDefault(config, mr::kJobTrackerAddress.name);
  Member coordinator = Master("coordinator", "clients", config.Get(coordination::kClientAddress),
                              config.Get(coordination::kCoordinatorHttpAddress));
  coordinator.ports.push_back({"members", EndpointOf(config.Get(coordination::kMemberAddress)).port});
  coordinator.optional = IsDefault(config, coordination::kClientAddress.name);
  masters.push_back(std::move(coordinator));
  masters.push_back(Master("sqlgateway", "clients", config.Get(sql::kGatewayAddress), config.Get(sql::kGatewayHttpAddress)));
  masters.back().optional = IsDefault(config, sql::kGatewayAddress.name);
  Member ingest = Master("ingest", "clients", config.Get(sql::kIngestAddress), config.Get(sql::kIngestHttpAddress));
  ingest.optional = IsDefault(config, sql::kIngestAddress.name);
  // Most clusters have none: what answers at the default address is this one's only if its NameNode is there, too.
  if (!ingest.optional || ingest.host == masters.front().host) masters.push_back(std::move(ingest));
  if (!IsDefault(config, dfs::kS3GatewayAddress.name))
    masters.push_back(Master("s3gateway", "clients", config.Get(dfs::kS3GatewayAddress), config.Get(dfs::kS3GatewayHttpAddress)));
  if (!IsDefault(config, flow::kSchedulerAddress.name))
    AddMasters("scheduler", config.Get(flow::kSchedulerAddress), config.Get(flow::kSchedulerHttpAddress), &masters);
  if (IsDefault(config, console::kConsoleAddress.name)) return masters;
  // A console that listens on all addresses could be on any machine.
  if (const auto at = net::ParseEndpoint(config.Get(console::kConsoleAddress), console::kConsolePort);
      at.ok() && !IsEverywhere(at->host))
    masters.push_back({.name = "console",
                       .node = "console",
                       .role = "console",
                       .host = at->host,
                       .pages = at->port,
                       .ports = {{"pages", at->port}}});
  return masters;
}

std::string ActiveMaster(const std::string& role, const std::vector<Member>& members,
                         const std::map<std::string, boost::json::value>& statuses) {
  std::string active;
  std::pair<size_t, int64_t> highest{0, -1};
  for (const Member& member : members) {
    const auto status = statuses.find(member.name);
    if (member.role != role || status == statuses.end()) continue;
    const auto& group = text::ObjectOf(text::ObjectOf(&status->second).if_contains("group"));
    const std::pair rank(text::ListOf(group, "members").size(), text::WholeOf(group, "term"));
    if (text::TextOf(group, "role") != "active" || rank <= highest) continue;
    highest = rank;
    active = member.name;
  }
  return active;
}

void AddNodes(const boost::json::value& namenode, const boost::json::value& jobtracker, const boost::json::value& coordinator,
              const config::Config& config, std::vector<Member>* members) {
  const auto& datanodes = text::ListOf(text::ObjectOf(&namenode), "nodes");
  const auto& trackers = text::ListOf(text::ObjectOf(&jobtracker), "trackers");
  std::vector<Member> found;
  for (const auto& entry : datanodes) {
    if (found.size() == kMaxReportedNodes) break;
    const auto& node = text::ObjectOf(&entry);
    found.push_back(OfNode(text::TextOf(node, "name"), "datanode", text::TextOf(node, "host"),
                           {{"pages", text::PortOf(node, "http_port")}, {"data", text::PortOf(node, "data_port")}}));
  }
  for (const auto& entry : trackers) {
    if (found.size() >= 2 * kMaxReportedNodes) break;
    const auto& node = text::ObjectOf(&entry);
    const std::string name = text::TextOf(node, "name"), host = text::TextOf(node, "host");
    if (!namenode.is_object()) {
      found.push_back(OfNode(name, "datanode", host,
                             {{"pages", Port(config, dfs::kDataNodeHttpPort)}, {"data", Port(config, dfs::kDataNodePort)}}));
    }
    found.push_back(OfNode(name, "tasktracker", host,
                           {{"pages", text::PortOf(node, "http_port")},
                            {"requests", text::PortOf(node, "rpc_port")},
                            {"map output", Port(config, mr::kShufflePort)}}));
  }
  std::erase_if(found, [](const Member& member) { return member.node.empty() || member.host.empty(); });
  const auto configured = std::ranges::find(*members, "coordinator", &Member::role);
  for (const auto& entry : text::ListOf(text::ObjectOf(&coordinator), "members")) {
    if (configured == members->end()) break;
    const auto& other = text::ObjectOf(&entry);
    const net::Endpoint at = EndpointOf(text::TextOf(other, "address")),
                        clients = EndpointOf(text::TextOf(other, "client_address"));
    if (IsEverywhere(at.host) || at.host == configured->host) continue;
    const std::string node = "coordinator" + std::to_string(text::WholeOf(other, "number"));
    Member member =
        OfNode(node, "coordinator", at.host, {{"pages", configured->pages}, {"clients", clients.port}, {"members", at.port}});
    member.name = node;
    found.push_back(std::move(member));
  }
  std::ranges::stable_sort(found, {}, [](const Member& member) { return std::pair(member.node.size(), member.node); });
  std::ranges::move(found, std::back_inserter(*members));
}

std::vector<Member> ConfiguredTabletServers(const config::Config& config, const std::vector<Member>& others) {
  const std::string listed = config.Get(tablets::kTabletServers);
  const bool is_optional = listed.empty() && IsDefault(config, tablets::kTabletAddress.name);
  std::istringstream addresses(listed.empty() ? config.Get(tablets::kTabletAddress) : listed);
  std::vector<Member> servers;
  for (std::string text; std::getline(addresses, text, ',');) {
    std::erase(text, ' ');
    // An entry that is no address is kept, so that it is reported as a server that does not answer.
    net::Endpoint address = EndpointOf(text);
    if (address.host.empty()) address.host = text;
    // As with the ingest server, the default address counts only on the NameNode's machine.
    if (is_optional && address.host != MastersOf(config).front().host) continue;
    if (HasTabletServerOn(address.host, servers)) continue;
    servers.push_back(TabletServerAt(address, config, others));
    servers.back().optional = is_optional;
  }
  return servers;
}

std::vector<Member> FurtherTabletServers(const boost::json::value& status, const config::Config& config,
                                         const std::vector<Member>& known) {
  std::vector<Member> further;
  for (const auto& entry : text::ListOf(text::ObjectOf(&status), "server_addresses")) {
    if (further.size() == kMaxReportedNodes) break;
    const net::Endpoint address = EndpointOf(entry.is_string() ? std::string(entry.get_string()) : std::string());
    if (IsEverywhere(address.host) || HasTabletServerOn(address.host, known) || HasTabletServerOn(address.host, further))
      continue;
    further.push_back(TabletServerAt(address, config, known));
  }
  std::ranges::sort(further, {}, &Member::name);
  return further;
}

}  // namespace tusk::cluster

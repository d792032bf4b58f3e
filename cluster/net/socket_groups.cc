#include "cluster/net/socket_groups.h"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>

#include "common/base/json_writer.h"
#include "common/text/json_fields.h"

namespace tusk::cluster {

std::vector<SocketGroup> GroupSockets(const std::vector<TcpSocket>& sockets) {
  std::set<uint16_t> served;
  for (const TcpSocket& socket : sockets) {
    if (socket.state == "LISTEN") served.insert(socket.local.port);
  }
  std::map<std::tuple<bool, uint16_t, std::string, std::string>, SocketGroup> groups;
  for (const TcpSocket& socket : sockets) {
    if (socket.state == "LISTEN" || (socket.state == "CLOSE" && socket.peer.port == 0)) continue;
    const bool outgoing = !served.contains(socket.local.port);
    const uint16_t port = outgoing ? socket.peer.port : socket.local.port;
    SocketGroup& group = groups[{outgoing, port, socket.peer.host, socket.state}];
    group.outgoing = outgoing;
    group.port = port;
    group.peer = socket.peer.host;
    group.state = socket.state;
    ++group.count;
    group.retransmitted += socket.retransmitted;
    group.unsent += socket.unsent;
    group.unread += socket.unread;
    group.slowest_us = std::max(group.slowest_us, socket.round_trip_us);
  }
  std::vector<SocketGroup> sorted;
  for (auto& [key, group] : groups) sorted.push_back(std::move(group));
  std::ranges::stable_sort(sorted, std::greater<>(), &SocketGroup::count);
  return sorted;
}

std::vector<SocketGroup> WithRestJoined(std::vector<SocketGroup> groups, size_t most) {
  if (groups.size() <= most) return groups;
  std::map<std::pair<bool, std::string>, uint64_t> rest;
  for (const SocketGroup& group : std::span(groups).subspan(most)) rest[{group.outgoing, group.state}] += group.count;
  groups.resize(most);
  for (const auto& [kind, count] : rest) groups.push_back({kind.first, 0, "others", kind.second, count});
  return groups;
}

std::string ToJson(const std::vector<SocketGroup>& groups, size_t most) {
  return JsonObject([&](JsonWriter& json) {
    json.Array("groups", [&] {
      for (const SocketGroup& group : std::span(groups).first(std::min(most, groups.size()))) {
        json.Object("outgoing", group.outgoing, "port", group.port, "peer", group.peer, "state", group.state, "count",
                    group.count, "retransmitted", group.retransmitted, "unsent", group.unsent, "unread", group.unread,
                    "slowest_us", group.slowest_us);
      }
    });
  });
}

std::vector<SocketGroup> ParseSocketGroups(std::string_view text) {
  const auto document = text::ParseJson(text);
  std::vector<SocketGroup> groups;
  for (const auto& entry : text::ListOf(text::ObjectOf(&document), "groups")) {
    const auto& json = text::ObjectOf(&entry);
    const auto number = [&](const char* name) { return static_cast<uint64_t>(std::max<int64_t>(0, text::WholeOf(json, name))); };
    groups.push_back({text::FlagOf(json, "outgoing"), text::PortOf(json, "port"), text::TextOf(json, "peer"),
                      text::TextOf(json, "state"), number("count"), number("retransmitted"), number("unsent"), number("unread"),
                      static_cast<uint32_t>(number("slowest_us"))});
  }
  return groups;
}

SocketTotals TotalsOf(const std::vector<SocketGroup>& groups, size_t max_ports) {
  SocketTotals totals;
  std::map<uint16_t, uint64_t> ports;
  for (const SocketGroup& group : groups) {
    totals.all += group.count;
    totals.outgoing += group.outgoing ? group.count : 0;
    totals.states[group.state] += group.count;
    if (group.port != 0) ports[group.port] += group.count;
  }
  totals.ports.assign(ports.begin(), ports.end());
  std::ranges::stable_sort(totals.ports, std::greater<>(), &std::pair<uint16_t, uint64_t>::second);
  totals.ports.resize(std::min(max_ports, totals.ports.size()));
  return totals;
}

std::string StatesText(const SocketStates& states) {
  std::string text;
  for (const auto& [state, count] : states) text += (text.empty() ? "" : ", ") + state + " " + std::to_string(count);
  return text.empty() ? "none" : text;
}

std::string StatesJson(const SocketStates& states) {
  return JsonObject([&](JsonWriter& json) {
    for (const auto& [state, count] : states) json.Add(state, count);
  });
}

SocketStates ParseStates(std::string_view text) {
  const auto document = text::ParseJson(text);
  const auto& json = text::ObjectOf(&document);
  SocketStates states;
  for (const auto& state : json)
    states[state.key()] = static_cast<uint64_t>(std::max<int64_t>(0, text::WholeOf(json, state.key())));
  return states;
}

std::string PortsText(const SocketTotals& totals) {
  std::string text;
  for (const auto& [port, count] : totals.ports) {
    text += (text.empty() ? "" : ", ") + std::to_string(port) + " (" + std::to_string(count) + ")";
  }
  return text.empty() ? "none" : text;
}

std::string PortsJson(const SocketTotals& totals) {
  std::string text;
  JsonWriter json(&text);
  json.Array([&] {
    for (const auto& [port, count] : totals.ports) json.Object("port", port, "connections", count);
  });
  return text;
}

}  // namespace tusk::cluster

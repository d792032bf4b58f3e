// TCP connections by service, peer and state: what a person can read of thousands.
//
// Thread: pure functions.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/net/tcp_sockets.h"

namespace tusk::cluster {

struct SocketGroup {
  bool outgoing = false;
  uint16_t port = 0;  // of the service: the listening one here, or the peer's
  std::string peer;   // its host
  std::string state;
  uint64_t count = 0, retransmitted = 0, unsent = 0, unread = 0;
  uint32_t slowest_us = 0;  // round trip
};

// Listening sockets are left out; the largest groups first.
std::vector<SocketGroup> GroupSockets(const std::vector<TcpSocket>& sockets);

// The first `most`, and the others as one for each direction and state, with port 0: sums stay right.
std::vector<SocketGroup> WithRestJoined(std::vector<SocketGroup> groups, size_t most);

// {"groups": [...]}, of which at most `most` are written.
std::string ToJson(const std::vector<SocketGroup>& groups, size_t most);
std::vector<SocketGroup> ParseSocketGroups(std::string_view json);

using SocketStates = std::map<std::string, uint64_t>;  // how many are in each

struct SocketTotals {
  uint64_t all = 0, outgoing = 0;
  SocketStates states;
  std::vector<std::pair<uint16_t, uint64_t>> ports;  // of services, with their connections; the busiest first
};

SocketTotals TotalsOf(const std::vector<SocketGroup>& groups, size_t max_ports);

std::string StatesText(const SocketStates& states);  // "ESTABLISHED 12, TIME_WAIT 3"
std::string StatesJson(const SocketStates& states);
SocketStates ParseStates(std::string_view json);
std::string PortsText(const SocketTotals& totals);  // "9866 (12), 8020 (3)"
std::string PortsJson(const SocketTotals& totals);

}  // namespace tusk::cluster

// Measures the routes from this machine to all daemons of a cluster.
//
// Thread: MeasureRoutes any; blocks for about a second more than the timeout with ports that are silent. The rest are pure functions.
#pragma once

#include <chrono>
#include <string>
#include <string_view>
#include <vector>

#include "cluster/net/connect_all.h"
#include "cluster/net/members.h"

namespace tusk::cluster {

struct Route {
  std::string to;    // the member's name: "node2/datanode"
  std::string host;  // where it should be
  struct Port {
    std::string use;
    uint16_t number = 0;
    ConnectOutcome outcome;
  };
  std::vector<Port> ports = {};
  // Of who answers at the pages' port: role and node, as HostFacts has them; empty: nobody did.
  std::string found_role = {}, found_name = {};
  double median_ms = 0, p99_ms = 0;  // of small requests over one connection; 0: not measured
  double kernel_ms = 0;              // the round trip as the kernel sees it there
  double bytes_per_second = 0;       // 0: not measured
  bool stalled = false;              // small requests were answered, of a large answer nothing came
};

struct MeasureOptions {
  std::chrono::milliseconds timeout{2'500};  // a lost first packet is sent again after 1 s
  int rounds = 0;                            // small requests to one daemon of each host
  uint64_t bytes = 0;                        // of a large answer from one daemon of each host
};
std::vector<Route> MeasureRoutes(const std::vector<Member>& members, const MeasureOptions& options);

std::string ToJson(const std::vector<Route>& routes);
std::vector<Route> ParseRoutes(std::string_view json);

// The middle value and the one that 99 % do not exceed; 0 of none.
std::pair<double, double> MedianAndP99(std::vector<double> values);

}  // namespace tusk::cluster

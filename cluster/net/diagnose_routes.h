// Diagnoses which routes of the cluster's network are broken, and how, from the measurements of every machine.
//
// A machine here is a host as the cluster's addresses have it. What is refused has arrived: a route is broken only where nothing
// answers on any port.
// Thread: pure functions.
#pragma once

#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "cluster/net/daemon_facts.h"
#include "cluster/net/reach.h"

namespace tusk::cluster {

struct NetFacts {
  std::vector<DaemonFacts> daemons;                  // as seen from here
  std::map<std::string, std::vector<Route>> routes;  // by the host that measured; kHere: this machine
  std::map<std::string, std::string> unmeasured;     // hosts that measured nothing, and why
  // (a, b): a connection that b began stands half open at a: what b sends arrives, a's answers do not.
  std::set<std::pair<std::string, std::string>> half_open;
  bool local = false;  // `tusk cluster` runs it, on this machine
};
inline constexpr const char* kHere = "this machine";

// Pairs of hosts of which the second answers the first on no port; with `both`, neither the first the second.
struct BrokenRoute {
  std::string from, to;
  bool both = false;
};
std::vector<BrokenRoute> BrokenRoutes(const NetFacts& facts);

// Broken routes, closed ports, wrong names, slow links.
void DiagnoseRoutes(const NetFacts& facts, std::vector<Finding>* findings);

}  // namespace tusk::cluster

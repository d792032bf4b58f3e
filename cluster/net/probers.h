// One daemon of each machine that measures for a command: see pages.h for what they answer.
//
// Thread: any; blocks until all have answered.
#pragma once

#include <chrono>
#include <string>
#include <vector>

#include "cluster/net/ask.h"
#include "cluster/net/daemon_facts.h"

namespace tusk::cluster {

struct Prober {
  std::string host;  // as the cluster's addresses have it
  std::string node;
  net::Endpoint pages;
  std::string network;  // HostFacts::network: equal ones share sockets
};

// The first daemon of each host that answers and has these pages.
std::vector<Prober> ProbersOf(const std::vector<DaemonFacts>& daemons);
// One for each network.
std::vector<Prober> OfDifferentNetworks(const std::vector<Prober>& probers);

std::vector<Reply> AskProbers(const std::vector<Prober>& probers, const std::string& path, std::chrono::milliseconds timeout);

// "node3" for a host of the cluster, else the host itself. Several nodes on one host: the first.
std::string NodeOrHost(const std::vector<DaemonFacts>& daemons, const std::string& host);

}  // namespace tusk::cluster

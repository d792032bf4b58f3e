#include "cluster/net/probers.h"

#include <algorithm>
#include <set>

namespace tusk::cluster {

std::vector<Prober> ProbersOf(const std::vector<DaemonFacts>& daemons) {
  std::vector<Prober> probers;
  std::set<std::string> hosts;
  for (const DaemonFacts& daemon : daemons) {
    if (!daemon.host || !hosts.insert(daemon.member.host).second) continue;
    probers.push_back({daemon.member.host, daemon.member.node, daemon.member.PagesEndpoint(), daemon.host->network});
  }
  return probers;
}

std::vector<Prober> OfDifferentNetworks(const std::vector<Prober>& probers) {
  std::vector<Prober> different;
  std::set<std::string> networks;
  for (const Prober& prober : probers) {
    if (networks.insert(prober.network).second) different.push_back(prober);
  }
  return different;
}

std::vector<Reply> AskProbers(const std::vector<Prober>& probers, const std::string& path, std::chrono::milliseconds timeout) {
  std::vector<Question> questions;
  for (const Prober& prober : probers) questions.push_back({prober.pages, path});
  return AskAll(questions, timeout);
}

std::string NodeOrHost(const std::vector<DaemonFacts>& daemons, const std::string& host) {
  const auto found = std::ranges::find(daemons, host, [](const DaemonFacts& daemon) { return daemon.member.host; });
  return found == daemons.end() ? host : found->member.node;
}

}  // namespace tusk::cluster

#include <set>

#include "cluster/net/daemon_facts.h"
#include "cluster/net/diagnose_clocks.h"

namespace tusk::cluster {
namespace {

using Severity = Finding::Severity;

constexpr int64_t kFewFiles = 4096;  // a DataNode serves as many connections
constexpr int64_t kManyInTimeWait = 10'000;

void DiagnoseFileLimit(const std::string& whose, const HostFacts& host, const std::string& role, std::vector<Finding>* findings) {
  if (host.file_limit <= 0) return;
  const std::string remedy = role.empty()
                                 ? "ulimit -n " + std::to_string(host.hard_file_limit)
                                 : "systemctl edit tusk-" + role + "    (LimitNOFILE=65536, or ulimit -n before it starts)";
  const double share = static_cast<double>(host.open_files) / static_cast<double>(host.file_limit);
  const std::string used = std::to_string(host.open_files) + " of " + std::to_string(host.file_limit);
  if (share > 0.7) {
    findings->push_back({share > 0.9 ? Severity::kCritical : Severity::kWarning, "open-files", whose,
                         "has " + used + " files and connections open", "its limit is too low for its work", remedy});
  } else if (host.file_limit < kFewFiles && !role.empty()) {
    findings->push_back({Severity::kAdvice, "file-limit", whose,
                         "may open " + std::to_string(host.file_limit) + " files and connections only",
                         "the limit of its process", remedy});
  }
}

// Counters and sockets of one network, which several daemons may share.
void DiagnoseNetwork(const std::string& whose, const HostFacts& host, std::vector<Finding>* findings) {
  const auto overflows = host.counters.find("ListenOverflows");
  if (overflows != host.counters.end() && overflows->second > 0) {
    findings->push_back(
        {Severity::kAdvice, "listen-overflows", whose,
         "has dropped " + Count(static_cast<uint64_t>(overflows->second), "connection") +
             " since the machine started, because a listening queue was full",
         "a program took connections too slowly, or net.core.somaxconn (" + std::to_string(host.listen_backlog) + ") is low",
         "tusk net tune"});
  }
  DiagnoseTimeWait(whose, host, findings);
}

}  // namespace

void DiagnoseTimeWait(const std::string& whose, const HostFacts& host, std::vector<Finding>* findings) {
  const int64_t ports = host.port_last - host.port_first;
  if (host.time_wait > kManyInTimeWait || (ports > 0 && host.time_wait > ports * 7 / 10)) {
    findings->push_back({Severity::kWarning, "time-wait", whose,
                         "has " + Count(static_cast<uint64_t>(host.time_wait), "socket") + " in TIME_WAIT, of " +
                             std::to_string(ports) + " ports for outgoing connections",
                         "a program opens a connection for each request", "tusk net connections"});
  }
}

void DiagnoseMachines(const HostFacts& here, const std::vector<DaemonFacts>& daemons, std::vector<Finding>* findings) {
  std::set<std::string> networks{here.network};
  std::vector<ClockReading> clocks;
  DiagnoseNetwork("this machine", here, findings);
  for (const DaemonFacts& daemon : daemons) {
    if (!daemon.host) continue;
    clocks.push_back({daemon.member.host, daemon.clock_ahead_ms, daemon.clock_uncertainty_ms});
    DiagnoseFileLimit(daemon.member.name, *daemon.host, daemon.member.role, findings);
    if (networks.insert(daemon.host->network).second) DiagnoseNetwork(daemon.member.host, *daemon.host, findings);
  }
  DiagnoseFileLimit("this shell", here, "", findings);
  DiagnoseClocks(clocks, findings);
}

}  // namespace tusk::cluster

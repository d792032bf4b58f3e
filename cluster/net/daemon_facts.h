// What a daemon says of itself when it is asked from here: whether it answers, is ready, what its machine is like.
//
// Thread: AskDaemons any, and it blocks until all have answered or `timeout` is over; the rest are pure functions.
#pragma once

#include <chrono>
#include <optional>
#include <string>
#include <vector>

#include "cluster/net/finding.h"
#include "cluster/net/host_facts.h"
#include "cluster/net/members.h"
#include "common/base/status.h"

namespace tusk::cluster {

struct DaemonFacts {
  Member member;
  std::string silence = {};    // why there was no answer; empty: it answers
  std::string not_ready = {};  // what /readyz says; empty: ready
  std::string ended = {};      // how its process ended, where the supervisor of a local cluster knows
  std::optional<HostFacts> host = {};
  double clock_ahead_ms = 0, clock_uncertainty_ms = 0;  // as ClockReading has it
  Status host_failure = {};                             // why a daemon that answers has no `host`
  bool answers() const { return silence.empty(); }
  bool refuses_access() const { return host_failure.code() == Code::kPermissionDenied; }
};

// `local`: the folder of the local cluster that they belong to, whose supervisor knows how processes ended; empty: none.
std::vector<DaemonFacts> AskDaemons(const std::vector<Member>& members, const std::string& local,
                                    std::chrono::milliseconds timeout);

// The folder of the local cluster that TUSK_CONF belongs to; empty: `tusk cluster` does not run it.
std::string LocalCluster();
// The command that starts it again; empty: it runs, or is none.
std::string StartCommand();

// The command that starts this daemon again.
std::string RestartCommand(const Member& member, bool local);

// Adds one finding for all daemons that refuse this process's token or certificate.
void DiagnoseAccess(const std::vector<DaemonFacts>& daemons, std::vector<Finding>* findings);

// More than 10,000 sockets in TIME_WAIT, or most of the ports for outgoing connections.
void DiagnoseTimeWait(const std::string& whose, const HostFacts& host, std::vector<Finding>* findings);

// Clocks, limits of processes, queues and ports of machines. `here`: this machine, seen by this command.
void DiagnoseMachines(const HostFacts& here, const std::vector<DaemonFacts>& daemons, std::vector<Finding>* findings);

}  // namespace tusk::cluster

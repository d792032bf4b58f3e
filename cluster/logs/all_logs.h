// The logs of all daemons of a cluster: from the daemons, and from the files of those that are down where they are on this
// machine.
//
// Thread: any; blocks until all have answered.
#pragma once

#include <string>
#include <vector>

#include "cluster/logs/log_reader.h"
#include "cluster/net/members.h"

namespace tusk::cluster {

struct DaemonLog {
  std::string daemon;   // Member::name
  std::string failure;  // why there is nothing
  std::vector<LogLine> lines;
};

// `after`: for each daemon, in their order; empty: query.after_micros for all.
std::vector<DaemonLog> ReadLogs(const std::vector<Member>& members, const LogQuery& query,
                                const std::vector<int64_t>& after = {});

}  // namespace tusk::cluster

// Each service of a cluster, used once as a client uses it, with what that took and how full the service is.
//
// Errors: in the probe's status; what was found before them stays. A probe leaves nothing behind.
// Thread: any; a probe blocks, and gives up on a silent service after about `timeout`.
#pragma once

#include <chrono>
#include <cstdint>
#include <string>
#include <utility>
#include <variant>
#include <vector>

#include "cluster/net/members.h"
#include "common/base/status.h"

namespace tusk::cluster {

struct Probe {
  std::string service;  // "dfs", "jobs", "coordination", "sql", "ingest"
  Status status = {};
  using Value = std::variant<int64_t, double, std::string>;
  std::vector<std::pair<std::string, Value>> measurements = {};  // names end with their unit: "ping_ms"
};

// The service of this master.
Probe ProbeService(const Member& master, const config::Config& config, std::chrono::milliseconds timeout);

}  // namespace tusk::cluster

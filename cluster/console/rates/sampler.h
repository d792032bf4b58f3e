// Samples the rates and lag of the cluster at a fixed interval, and so also keeps the directory of daemons up to date.
//
// Thread: it has one of its own, from construction to destruction.
#pragma once

#include <memory>
#include <optional>
#include <thread>

#include "cluster/console/daemons/directory.h"
#include "cluster/console/rates/rate_history.h"
#include "common/config/config.h"
#include "sqlgateway/views/view_discovery.h"
#include "sqlgateway/views/view_leases.h"

namespace tusk::console {

class Sampler {
 public:
  Sampler(const config::Config& config, const ClusterProbes& probes, DaemonDirectory& directory, RateHistory& history);

 private:
  void Run(const std::stop_token& stop);
  void Sample();
  // Continuous views have no metrics. Their jobs write a status into the DFS.
  Status AddViewReadings(std::vector<Reading>* readings);

  const config::Config& config_;
  const ClusterProbes& probes_;
  DaemonDirectory& directory_;
  RateHistory& history_;
  std::shared_ptr<dfs::FileSystem> files_;
  std::optional<sql::views::ViewDiscovery> views_;
  std::optional<sql::views::ViewStatusReader> statuses_;
  std::jthread thread_;
};

}  // namespace tusk::console

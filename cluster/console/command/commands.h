// `tusk console`: the daemon with one address for all pages of a cluster.
//
// Thread: main.
#pragma once

#include "cluster/console/protocol/cluster_probes.h"
#include "common/config/config.h"

namespace tusk::console {

// Returns the exit code.
int RunConsole(const config::Config& config, const ClusterProbes& probes);

}  // namespace tusk::console

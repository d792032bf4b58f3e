// Asks all daemons of a cluster, and this machine, what diagnose.h wants to know.
//
// Thread: any; blocks until all have answered, in each round of requests for at most `timeout`.
#pragma once

#include <chrono>

#include "cluster/doctor/diagnose.h"
#include "common/config/config.h"

namespace tusk::cluster {

ClusterFacts Gather(const config::Config& config, std::chrono::milliseconds timeout);

}  // namespace tusk::cluster

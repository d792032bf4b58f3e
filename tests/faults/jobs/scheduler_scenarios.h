// The scheduler's simulation. Each function draws a cluster and its work, and returns the first invariant that was broken.
#pragma once

#include "common/base/random.h"
#include "common/base/status.h"

namespace tusk::mr::jobtracker {

// Users with random weights and task sizes fill the cluster for ten minutes, beside streams, lost nodes, drains and failovers.
// `worst` is raised to the largest relative difference between a user's part and the fair one.
Status SimulateBusyUsers(Random& random, double& worst);
// A small cluster has limits that change, long and large tasks, streams, and frequent faults.
Status SimulateContendedCluster(Random& random);
Status SimulateUrgentJob(Random& random);

}  // namespace tusk::mr::jobtracker

// Holds the disks of a cluster that has healed against the model, and the NameNode's report against the disks.
//
// The NameNode only says which blocks form a file or a stripe. Where they lie and what they contain is read from the disks.
//
// Thread: the auditor's.
#pragma once

#include "dfs/client/admin.h"
#include "tests/faults/simulation/stripes/owed_files.h"
#include "tests/faults/simulation/stripes/stripe_cluster.h"

namespace tusk::sim {

// OK if the NameNode sees exactly the DataNodes that are present, all in service, and has nothing left to do.
Status CheckReportIsCalm(const dfs::ClusterReport& report, const StripeCluster& cluster);

// An error says what is amiss, which may only be work that the cluster has yet to do.
Status AuditDisks(const StripePlan& plan, const StripeCluster& cluster, const OwedFiles& owed, const dfs::ErasureReport& report,
                  dfs::FileSystem& fs, dfs::Admin& admin);

}  // namespace tusk::sim

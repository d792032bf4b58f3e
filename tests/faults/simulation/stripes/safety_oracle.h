// What stripes really survive, found by trying every failure on the replicas that the disks hold. It shares no code with the NameNode.
//
// Thread: the auditor's.
#pragma once

#include <vector>

#include "dfs/client/admin.h"
#include "tests/faults/simulation/stripes/owed_files.h"
#include "tests/faults/simulation/stripes/stripe_cluster.h"

namespace tusk::sim {

// The nodes that hold each member of a stripe.
using MemberHolders = std::vector<std::vector<int>>;

bool SpanSeveralRacks(const std::vector<int>& nodes, const RunPlan& plan);
bool SurvivesAnyNodes(dfs::ErasureCode code, const MemberHolders& holders, int failures);
bool SurvivesAnyRack(dfs::ErasureCode code, const MemberHolders& holders, const RunPlan& plan);

// Holds what `tusk ec status` shows against the disks, while repairs may be under way. No fault may be hidden from the NameNode,
// except nodes that are away. Returns false if it has yet to notice those, or if its report has changed during the look.
// kInternal: the report promises more than the disks keep.
Result<bool> CheckReportedSafety(const StripePlan& plan, const StripeCluster& cluster, const OwedFiles& owed, dfs::FileSystem& fs,
                                 dfs::Admin& admin);

}  // namespace tusk::sim

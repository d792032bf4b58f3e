// Nightly backups of files that the cluster loses one by one, into a repository whose packs rot. Commands are killed halfway.
//
// A restored file must be exact or named as lost, only a damaged one may be lost, and no expiry may delete the last copy of a file.
// It runs after the other faults are healed, because a NameNode that restarts without some blocks stays in safe mode.
//
// Thread: the verifier's.
#pragma once

#include "common/base/random.h"
#include "dfs/client/file_system.h"
#include "tests/faults/simulation/run_plan.h"

namespace tusk::sim {

// Any error is a broken promise.
Status RunLossDrill(dfs::FileSystem& fs, const RunPlan& plan, Random& random);

}  // namespace tusk::sim

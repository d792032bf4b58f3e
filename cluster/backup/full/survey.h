// Lists a snapshot of the root, for the index of a backup. Snapshots have no quotas, so those are the current ones.
//
// Thread: any; the call blocks.
#pragma once

#include <string>

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

// The blocks have no extents yet.
Result<Index> SurveySnapshot(const Context& context, const std::string& snapshot);

}  // namespace tusk::cluster::backup

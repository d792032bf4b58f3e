// One consistent state of the DFS, the coordinators and the scheduler, while all of them run.
//
// The znodes and the flows are copied first, and the DFS's snapshot follows. Both services catch up with a newer DFS, as they do
// after a crash: tablets replay their logs, and steps find their commit markers. That fails only for a tablet that has got another
// log in between, or for a step that has begun in between, so the cut is then taken again.
//
// Thread: any; the call blocks.
#pragma once

#include <map>
#include <string>

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

struct CutOptions {
  // The name of the snapshot of the root, which must allow one. The caller deletes it, also after an error.
  std::string snapshot;
  bool has_coordinator = false, has_scheduler = false;
};

// Returns the objects with the znodes and the flows, by name.
Result<std::map<std::string, std::string>> TakeCut(const Context& context, const CutOptions& options);

}  // namespace tusk::cluster::backup

// Deletes what no tablet can need again: replaced table files, the logs of dead servers, ended snapshots, and deleted tables.
//
// A table file is deleted only if all of this is known, in this order:
//   1. It is in the table's directory.
//   2. No new checkpoint can introduce it: its writer is this server and has let go of it, or its writer is dead.
//   3. No checkpoint of the table names it, and no split has copied one while they were read.
//   4. No snapshot names it. A tablet that could still put it into one would have failed step 2 or 3. So only snapshots that have
//      begun by now count, and all of these are complete when they are read.
//   5. Every file that the checkpoints name exists. Otherwise the DFS is older than the catalog.
//   6. The catalog is not older than the DFS (catalog_revision.h), and no backup is being taken.
// Directories that the catalog does not know are never touched.
//
// Thread: one.
#pragma once

#include "tablets/server/server_context.h"
#include "tablets/server/snapshot_leases.h"

namespace tusk::tablets {

// Each server deletes its own files. The one with the lowest id also does the rest.
Status CollectGarbage(const ServerContext& context, SnapshotLeases& snapshots);

}  // namespace tusk::tablets

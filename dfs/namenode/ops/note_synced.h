// Prepares the namespace for a backup of its image.
//
// Thread: namespace loop.
#pragma once

#include "common/runtime/task.h"

namespace tusk::dfs::namenode {

class Core;

// Records the synced length of every open block whose DataNodes tell it. If such a block is deleted after the backup, a restored
// NameNode knows that it is lost. Otherwise it would take it for a block that was never written, and drop it.
Task<Status> NoteAllSyncedLengths(Core& core);

}  // namespace tusk::dfs::namenode

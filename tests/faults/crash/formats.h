// The on-disk formats whose crash states are explored. Thread: any.
#pragma once

#include <vector>

#include "tests/faults/crash/explorer.h"

namespace tusk::crash {

// Of NameNode and DataNodes:
Format LogFormat();          // docs/developing/formats: segments and meta slots of coordination/log
Format BlockFilesFormat();   // data and checksum files of replicas
Format SmallBlocksFormat();  // replicas small enough to be packed
Format StateFormat();        // LevelDB under the NameNode's applied state
Format NameNodeFormat();     // a whole NameNode folder: identity, log, state, images

inline std::vector<Format> DfsFormats() {
  return {LogFormat(), BlockFilesFormat(), SmallBlocksFormat(), StateFormat(), NameNodeFormat()};
}

// Of a coordinator's folder: identity, log, snapshots, what is damaged.
Format OwnSnapshotsFormat();
Format ReceivedSnapshotsFormat();
Format RepairFormat();
Format RestoreFormat();

inline std::vector<Format> CoordinatorFormats() {
  return {OwnSnapshotsFormat(), ReceivedSnapshotsFormat(), RepairFormat(), RestoreFormat()};
}

}  // namespace tusk::crash

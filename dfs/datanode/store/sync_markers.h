// Empty files beside a replica in rbw, which say that bytes of it were synced. A power cut can leave an unsynced replica without
// one of its files, and a folder has no journal until it needs one. Only a marker shows that their absence is a loss.
//
// Durability: a marker is made after what it says is on disk, and is synced before that is acknowledged.
//             One that outlives its replica's deletion makes a start find a damaged replica, which the NameNode deletes again.
// Thread:     any; calls block.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "common/storage/disk.h"
#include "dfs/datanode/store/layout.h"

namespace tusk::dfs::datanode {

enum class SyncMarker {
  kSynced,     // both files of the replica were on disk
  kJournaled,  // the journal has had a record of it since the last start
};

struct SyncMarkerName {
  BlockId id;
  Generation generation;
  SyncMarker kind;
};
std::optional<SyncMarkerName> ParseSyncMarkerName(std::string_view name);
std::string SyncMarkerPath(const Layout& layout, const SyncMarkerName& name);

Status MakeSyncMarker(storage::Disk& disk, const Layout& layout, const Block& block, SyncMarker kind);
// These two succeed if there are none.
Status RenameSyncMarkers(storage::Disk& disk, const Layout& layout, const Block& block, Generation new_generation);
Status RemoveSyncMarkers(storage::Disk& disk, const Layout& layout, const Block& block);

}  // namespace tusk::dfs::datanode

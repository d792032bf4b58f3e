#include "dfs/datanode/store/sync_markers.h"

#include "common/base/try.h"

namespace tusk::dfs::datanode {
namespace {

constexpr SyncMarker kSyncMarkers[] = {SyncMarker::kSynced, SyncMarker::kJournaled};

// It is added to the name of the checksum file.
std::string_view SuffixOfMarker(SyncMarker kind) { return kind == SyncMarker::kSynced ? ".synced" : ".journaled"; }

}  // namespace

std::optional<SyncMarkerName> ParseSyncMarkerName(std::string_view name) {
  for (const SyncMarker kind : kSyncMarkers) {
    if (!name.ends_with(SuffixOfMarker(kind))) continue;
    const auto meta = ParseReplicaFileName(name.substr(0, name.size() - SuffixOfMarker(kind).size()));
    if (meta && meta->generation) return SyncMarkerName{meta->id, *meta->generation, kind};
  }
  return std::nullopt;
}

std::string SyncMarkerPath(const Layout& layout, const SyncMarkerName& name) {
  return layout.RbwMeta(name.id, name.generation).append(SuffixOfMarker(name.kind));
}

Status MakeSyncMarker(storage::Disk& disk, const Layout& layout, const Block& block, SyncMarker kind) {
  return disk.Open(SyncMarkerPath(layout, {block.id, block.generation, kind}), storage::OpenMode::kTruncate).status();
}

Status RenameSyncMarkers(storage::Disk& disk, const Layout& layout, const Block& block, Generation new_generation) {
  for (const SyncMarker kind : kSyncMarkers) {
    const Status renamed = disk.Rename(SyncMarkerPath(layout, {block.id, block.generation, kind}),
                                       SyncMarkerPath(layout, {block.id, new_generation, kind}));
    if (renamed.code() != Code::kNotFound) TUSK_TRY(renamed);
  }
  return OkStatus();
}

Status RemoveSyncMarkers(storage::Disk& disk, const Layout& layout, const Block& block) {
  for (const SyncMarker kind : kSyncMarkers)
    TUSK_TRY(storage::RemoveIfThere(disk, SyncMarkerPath(layout, {block.id, block.generation, kind})));
  return OkStatus();
}

}  // namespace tusk::dfs::datanode

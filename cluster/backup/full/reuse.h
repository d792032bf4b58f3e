// Finds what a new backup need not copy: the extents of its cluster's newest backup, and of the unfinished ones after that.
//
// Thread: any; calls block.
#pragma once

#include <functional>
#include <span>
#include <string>
#include <vector>

#include "cluster/backup/full/repository.h"
#include "cluster/backup/full/stored_extents.h"

namespace tusk::cluster::backup {

// The object with kContentsSuffix, by which a later run finds the extents in a pack of an unfinished backup.
std::string EncodePackContents(const Key& key, PackId pack, const std::vector<StoredExtent>& extents);

struct ReuseOptions {
  uint64_t cluster_id = 0;
  // A full backup only goes on with unfinished ones, whose packs no finished backup shares.
  bool is_full = false;
  // Is told of damage, which only makes the new backup copy more.
  std::function<void(const Status&)> warn{};
};

// Returns the backups from which it has taken extents. Packs that the newest backup hardly needs are left out, so that they can
// expire.
Result<std::vector<BackupId>> FindStoredExtents(Repository& repository, std::span<const Backup> backups,
                                                const ReuseOptions& options, StoredExtents* stored);

}  // namespace tusk::cluster::backup

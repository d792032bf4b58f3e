// The backups of a repository, as `tusk backups list` and the console show them.
//
// Errors: kNotFound if it has none. Thread: any; calls block.
#pragma once

#include <string>
#include <vector>

#include "cluster/backup/full/repository.h"

namespace tusk::cluster::backup {

struct ListedBackup {
  BackupId id = 0;
  // "complete", "partial", "unfinished" or "damaged".
  std::string state{};
  std::string summary{};
  // A restored cluster has the line of the one that it replaces.
  uint64_t cluster_id = 0, line = 0;
  bool is_verified = false, is_encrypted = false;
};

// The oldest comes first. `name` is the repository as the user has written it.
Result<std::vector<ListedBackup>> ListRepository(Repository& repository, const std::string& name);

}  // namespace tusk::cluster::backup

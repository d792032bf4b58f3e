// Restores files of a backup in a private directory (staged_tree.h), and then gives them their names in one step.
//
// Recovery: the same command goes on after an interruption.
// Thread:   main.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "cluster/backup/full/context.h"
#include "cluster/backup/full/root_marks.h"

namespace tusk::cluster::backup {

struct RestoredFiles {
  // The paths in the backup of the files whose bytes it lacks.
  std::vector<std::string> lost{};
  // The directory in the backup that kept out users whom the new place admits. Only the owner may then use the restored tree.
  std::string closed_for{};
};

struct WholeRestore {
  // It becomes dfs::kTrialRestoreFile.
  std::optional<PausedWork> trial{};
  // Is called once the cluster is known to be empty, before a file appears.
  std::function<Status()> prepare{};
};
// Restores all files with their inode numbers. The file system must have none.
Result<RestoredFiles> RestoreAllFiles(const Context& context, BackupId id, const Index& index, const WholeRestore& how = {});

// Returns the entries of the directories above the path, from the root on, and last that of the path. Errors: kNotFound.
Result<std::vector<Entry>> FindWithParents(Repository& repository, BackupId id, const Index& index, const std::string& path);
// Restores a file or a tree as `to`, which must not exist. `parents` is the result of FindWithParents.
Result<RestoredFiles> RestorePath(const Context& context, BackupId id, const Index& index, const std::vector<Entry>& parents,
                                  const std::string& to);

}  // namespace tusk::cluster::backup

// `tusk backups create`: takes a cut, copies what the repository lacks, and commits.
//
// Recovery: a killed run leaves an unfinished backup, whose packs the next one uses, and a snapshot, which the next finished
//           backup deletes.
// Thread:   main.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

struct FinishedBackup {
  BackupId id = 0;
  std::string summary{};
  bool is_partial = false;
};

struct CreateOptions {
  // These two go into the index.
  std::vector<std::string> revoked{};
  std::vector<RunningStream> streams{};
  // For dfs::BackupRecord.
  int64_t max_age_ms = 0;
  // Is told of each file that cannot be read.
  std::function<void(const std::string& path)> lost{};
  // Is called once the backup is durable. After that, only its record and the deletion of its snapshot can fail.
  std::function<void(const FinishedBackup&)> finished{};
};

Status CreateBackup(const Context& context, const CreateOptions& options);

}  // namespace tusk::cluster::backup

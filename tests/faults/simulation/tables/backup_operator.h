// Runs the code of `tusk backups --local` for the part `files`: it takes backups, expires them, and restores them. The repository
// is in the simulated DFS, so it suffers the same faults.
//
// Errors: a step may fail for any reason that the faults give it. Thread: one of the client's.
#pragma once

#include <functional>
#include <memory>

#include "cluster/backup/full/context.h"
#include "tests/faults/simulation/tables/stored_tables.h"

namespace tusk::sim {

dfs::ClientOptions ClientOptionsLike(const dfs::FileSystem& fs);
std::unique_ptr<cluster::backup::Objects> ObjectsAt(const cluster::backup::Place& place, std::shared_ptr<dfs::FileSystem> fs);

class BackupOperator {
 public:
  using BackupId = cluster::backup::BackupId;
  BackupOperator(std::shared_ptr<dfs::FileSystem> fs, StoredTables& tables);
  Status Step(const std::function<void()>& promised);

  // Returns the complete backups that no expiry has chosen. A promise is broken if they lack an acknowledged one.
  Result<std::vector<BackupId>> ListKept();
  // Restores the warehouse under another name, and checks its rows.
  Status CheckByPath(BackupId id);

  // These three check the restore of a whole cluster, in this order. Each may be repeated after a failure.
  Status MoveRepositoryToDisk();
  Status DeleteAllFiles();
  Status CheckAsWholeCluster(BackupId id);

 private:
  cluster::backup::Context ContextOf(cluster::backup::Repository& repository);
  Status Create(const std::function<void()>& promised);
  Status Expire();
  Status CheckAnyByPath();
  Status CheckRows(BackupId id, const std::string& warehouse);

  const std::shared_ptr<dfs::FileSystem> fs_;
  StoredTables& tables_;
  TableRun& run_;
  const config::Config config_;
  cluster::backup::BackupsFlags flags_;
  dfs::BackupCalls calls_;
  cluster::backup::Place place_;
  std::unique_ptr<cluster::backup::Objects> objects_;
};

}  // namespace tusk::sim

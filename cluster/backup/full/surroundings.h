// What `tusk backups` reads and tells besides the DFS and the repository: local files with keys, the list of revoked tokens, and
// the JobTracker.
//
// Thread: main; calls block.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "cluster/backup/full/context.h"

namespace tusk::cluster::backup {

Result<Key> LoadKey(const BackupsFlags& flags, const config::Config& config);
Result<mr::distcp::WebHdfsLogin> LoadWebHdfsLogin(const BackupsFlags& flags, const Place& place);

// A cluster that is not secured has none.
Result<std::vector<std::string>> FetchRevoked(const config::Config& config);
// Returns false if the cluster is not secured.
Result<bool> RevokeAgain(const config::Config& config, const std::vector<std::string>& revoked);

Result<std::vector<RunningStream>> FetchRunningStreams(const config::Config& config,
                                                       const std::shared_ptr<dfs::FileSystem>& files);

// Changes the state in the cluster's dfs::BackupRecord, if that is of this backup. A check needs no cluster, so it gives up soon.
void TellClusterOfCheck(const config::Config& config, BackupId id, const std::string& state);

}  // namespace tusk::cluster::backup

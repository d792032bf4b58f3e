#include "dfs/command/backup.h"

#include "common/base/try.h"
#include "dfs/client/file_system.h"
#include "dfs/namenode/backup_service.h"
#include "dfs/namenode/image/restore.h"
#include "dfs/namenode/storage_folder.h"

namespace tusk::dfs {

Result<metadata::SmallFiles> BackUpNameNode(const config::Config& config, const std::string& image) {
  TUSK_ASSIGN(const ClientOptions client, ClientOptions::FromConfig(config));
  TUSK_ASSIGN(metadata::Downloaded downloaded,
              metadata::Download(client.NameNodes(), namenode::kBackUpNamespace, client.user, storage::Disk::Posix(), image));
  metadata::SmallFiles known;
  for (const char* name : namenode::kBackedUpFiles) known.insert(downloaded.small_files.extract(name));
  return known;
}

Result<std::string> DescribeNameNodeBackup(const std::string& image) {
  TUSK_ASSIGN(const namenode::ImageSummary summary, namenode::SummarizeImage(storage::Disk::Posix(), image));
  return "files: " + std::to_string(summary.meta.files) + ", directories: " + std::to_string(summary.meta.directories) +
         ", blocks: " + std::to_string(summary.meta.blocks) + ", cluster: " + std::to_string(summary.cluster_id);
}

Status RestoreNameNode(const std::string& image, const metadata::SmallFiles& small_files, const std::string& directory,
                       int64_t now_ms) {
  return namenode::RestoreFromImage(storage::Disk::Posix(), image, small_files, directory, now_ms);
}

}  // namespace tusk::dfs

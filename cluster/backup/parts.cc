#include "cluster/backup/parts.h"

#include <algorithm>

#include "common/base/try.h"
#include "coordination/command/backup.h"
#include "coordination/protocol/settings.h"
#include "dfs/command/backup.h"
#include "dfs/protocol/settings.h"
#include "mapreduce/command/backup.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::cluster::backup {
namespace {

Status BackUpImageAndSmallFiles(const config::Config& config, const std::string& path) {
  TUSK_ASSIGN(const metadata::SmallFiles files, dfs::BackUpNameNode(config, path));
  const std::string prefix = storage::JoinPath(storage::ParentPath(path), metadata::kNameNodeRole.name) + ".";
  for (const auto& [name, text] : files) TUSK_TRY(storage::WriteFileAtomically(storage::Disk::Posix(), prefix + name, text));
  return OkStatus();
}

template <Status (*restore)(const std::string&, const std::string&, int64_t)>
Status RestoreFromOneFile(const std::string& path, const metadata::SmallFiles&, const std::string& directory, int64_t now_ms) {
  return restore(path, directory, now_ms);
}

template <const auto& setting>
std::string PartSetting(const config::Config& config) {
  return config.Get(setting);
}

std::string CoordinatorAddresses(const config::Config& config) {
  return config.Get(coordination::kMemberAddress) + "," + config.Get(coordination::kMembers);
}

// The parts are in the order in which they are backed up. The NameNode comes last, so that its image has the output of every job
// that the JobTracker's part reports as succeeded.
constexpr Part kBackupParts[] = {
    {metadata::kCoordinatorRole, "coordinator.snapshot", coordination::BackUpCoordinators,
     coordination::DescribeCoordinatorBackup, RestoreFromOneFile<coordination::RestoreCoordinator>,
     PartSetting<coordination::kCoordinatorDir>, CoordinatorAddresses},
    {metadata::kJobTrackerRole, "jobtracker.journal", mr::BackUpJobTracker, mr::DescribeJobTrackerBackup,
     RestoreFromOneFile<mr::RestoreJobTracker>, PartSetting<mr::kJobTrackerDir>, PartSetting<mr::kJobTrackerAddress>},
    {metadata::kNameNodeRole, "namenode.fsimage", BackUpImageAndSmallFiles, dfs::DescribeNameNodeBackup, dfs::RestoreNameNode,
     PartSetting<dfs::kNameNodeDir>, PartSetting<dfs::kNameNodeAddress>},
};

}  // namespace

Result<std::vector<const Part*>> SelectParts(const std::vector<std::string>& names) {
  for (const std::string& name : names) {
    if (std::ranges::none_of(kBackupParts, [&](const Part& part) { return part.role.name == name; })) {
      return InvalidArgument("there is no part \"" + name + "\"; the parts are namenode, jobtracker and coordinator");
    }
  }
  std::vector<const Part*> parts;
  for (const Part& part : kBackupParts) {
    if (names.empty() || std::find(names.begin(), names.end(), part.role.name) != names.end()) parts.push_back(&part);
  }
  return parts;
}

}  // namespace tusk::cluster::backup

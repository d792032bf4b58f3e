#include "coordination/command/backup_command.h"

#include <sys/stat.h>

#include <cstdio>
#include <memory>
#include <sstream>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/rpc/leader_client.h"
#include "common/storage/private_files.h"
#include "coordination/command/backup.h"
#include "coordination/command/member_command.h"
#include "coordination/protocol/settings.h"
#include "coordination/server/backup.h"
#include "coordination/server/snapshot_file.h"

namespace tusk::coordination {
namespace {

Result<LogIndex> FetchFromAny(const std::vector<net::Endpoint>& coordinators, const std::string& secret,
                              const std::string& file) {
  LoopThread loop("backup");
  rpc::Client calls(loop, {});
  Status last = Unavailable("the group names no coordinator");
  for (const net::Endpoint& peer : coordinators) {
    const auto index = FetchBackup(calls, peer, secret, storage::Disk::Posix(), file);
    if (index.status().code() != Code::kUnavailable) return index;
    last = index.status();
  }
  return last;
}

Result<LogIndex> FetchFromAnyCoordinator(Client& client, const std::string& secret, const std::string& file) {
  TUSK_ASSIGN(const auto coordinators, FindCoordinators(client));
  return FetchFromAny(coordinators, secret, file);
}

Result<int> Backup(Client& client, const std::string& secret, const std::string& file) {
  TUSK_ASSIGN(const LogIndex index, FetchFromAnyCoordinator(client, secret, file));
  std::printf("%s holds the state as of zxid 0x%llx\n", file.c_str(), static_cast<unsigned long long>(index));
  return 0;
}

Result<int> BackUpStopped(const std::string& directory, const std::string& file) {
  TUSK_ASSIGN(const LogIndex index, BackUpFolder(storage::Disk::Posix(), directory, file));
  std::printf(
      "%s holds the state as of zxid 0x%llx, the last that %s has; later changes that only other coordinators had are lost\n",
      file.c_str(), static_cast<unsigned long long>(index), directory.c_str());
  return 0;
}

Result<int> Restore(const std::string& file, const std::string& directory) {
  TUSK_ASSIGN(const LogIndex index, RestoreFolder(storage::Disk::Posix(), file, directory, Clock::System().WallMillis()));
  std::printf(
      "%s is the first member of a new group, with the state as of zxid 0x%llx; start it with: tusk coordinator --set "
      "coordination.dir=%s\n",
      directory.c_str(), static_cast<unsigned long long>(index), directory.c_str());
  return 0;
}

}  // namespace

Status BackUpCoordinators(const config::Config& config, const std::string& file) {
  TUSK_ASSIGN(const auto client, Client::Connect({.servers = config.Get(kClientAddress), .user_and_password = {}}));
  return FetchFromAnyCoordinator(*client, config.Get(kGroupSecret), file).status();
}

Status BackUpService(const config::Config& config, const std::string& file) {
  TUSK_ASSIGN(const auto coordinators, rpc::ParseAddressList(config.Get(kCoordinationService)));
  return FetchFromAny(coordinators, config.Get(kGroupSecret), file).status();
}

Result<std::string> DescribeCoordinatorBackup(const std::string& file) {
  TUSK_ASSIGN(const Snapshot snapshot,
              ReadSnapshotFile(storage::Disk::Posix(), file, [](std::string_view) { return OkStatus(); }));
  std::ostringstream text;
  text << "zxid: 0x" << std::hex << snapshot.index;
  return text.str();
}

Status RestoreCoordinator(const std::string& file, const std::string& directory, int64_t now_ms) {
  return RestoreFolder(storage::Disk::Posix(), file, directory, now_ms).status();
}

void AddBackupCommands(CLI::App& app, const std::string& secret, const std::function<void(CoordAction)>& choose,
                       const std::function<void(std::function<Result<int>()>)>& choose_alone) {
  const auto file = std::make_shared<std::string>(), directory = std::make_shared<std::string>();
  CLI::App* const backup = app.add_subcommand("backup", "Writes the whole state of the running group into a file");
  backup->add_option("FILE", *file, "A new one")->required();
  backup->add_option("--from", *directory,
                     "The folder of a coordinator that is stopped, instead of the running group: when the majority is lost");
  backup->callback([choose, choose_alone, secret, file, directory] {
    storage::NarrowUmask();  // The file has every znode, whatever its ACL says.
    if (directory->empty()) return choose([secret, file](Client& client) { return Backup(client, secret, *file); });
    choose_alone([file, directory] { return BackUpStopped(*directory, *file); });
  });
  CLI::App* const restore = app.add_subcommand("restore", "Makes the folder of a new group from such a file; asks no server");
  restore->add_option("FILE", *file)->required();
  restore->add_option("--dir", *directory, "The new group's coordination.dir")->required();
  restore->callback([choose_alone, file, directory] { choose_alone([file, directory] { return Restore(*file, *directory); }); });
}

}  // namespace tusk::coordination

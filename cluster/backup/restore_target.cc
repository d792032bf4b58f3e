#include "cluster/backup/restore_target.h"

#include <cstdlib>
#include <filesystem>
#include <sstream>

#include "common/base/try.h"
#include "common/net/socket.h"

namespace tusk::cluster::backup {
namespace {

constexpr std::chrono::milliseconds kRunningProbeTimeout{1000};
constexpr uint16_t kUsualNameNodePort = 8020;  // the only address that may be given without a port

// With several masters, the first one is restored. It has a number unless the cluster began with one master.
std::string DirectoryInLocalCluster(const std::filesystem::path& data, const std::string& role) {
  const auto has_run = [&](const std::string& name) {
    std::error_code error;
    return std::filesystem::exists(data / name, error) || std::filesystem::exists(data / ("." + name + ".marker"), error);
  };
  return data / (has_run(role + "1") ? role + "1" : role);
}

// A local cluster passes the directories to its daemons as flags, so they are not in its configuration file.
Result<std::string> FindRestoreDirectory(const metadata::Role& role, const std::string& directory) {
  if (!directory.empty()) return directory;
  if (const char* const file = std::getenv("TUSK_CONF")) {
    const std::filesystem::path cluster = std::filesystem::path(file).parent_path();
    std::error_code error;
    if (std::filesystem::exists(cluster / "supervisor.lock", error))
      return DirectoryInLocalCluster(cluster / "data", std::string(role.name));
  }
  const std::string setting(role.setting);
  return InvalidArgument("cannot restore the " + std::string(role.title) + ": " + setting + " is not set; add `--set " + setting +
                         "=DIR` after `tusk`, or name only the other parts");
}

}  // namespace

Result<std::optional<net::Endpoint>> FindListener(const std::string& addresses) {
  std::istringstream list(addresses);
  net::SocketOptions without_tls;
  without_tls.foreign = true;
  for (std::string address; std::getline(list, address, ',');) {
    std::erase(address, ' ');
    if (address.empty()) continue;
    TUSK_ASSIGN(const net::Endpoint endpoint, net::ParseEndpoint(address, kUsualNameNodePort));
    if (net::Socket::Connect(endpoint, kRunningProbeTimeout, without_tls).ok()) return std::optional(endpoint);
  }
  return std::optional<net::Endpoint>();
}

Status CheckNotRunning(std::string_view title, const std::string& addresses) {
  TUSK_ASSIGN(const std::optional<net::Endpoint> running, FindListener(addresses));
  if (!running) return OkStatus();
  return FailedPrecondition("a " + std::string(title) + " is running at " + running->ToString() +
                            "; stop it before restoring it, or name only the other parts");
}

Result<std::string> FindRestoreTarget(const metadata::Role& role, const std::string& configured, const std::string& addresses) {
  TUSK_ASSIGN(std::string directory, FindRestoreDirectory(role, configured));
  TUSK_TRY(CheckNotRunning(role.title, addresses));
  TUSK_TRY(metadata::CheckEmptyForRestore(storage::Disk::Posix(), directory));
  return directory;
}

}  // namespace tusk::cluster::backup

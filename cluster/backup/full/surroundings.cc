#include "cluster/backup/full/surroundings.h"

#include <sys/stat.h>

#include <cerrno>
#include <utility>

#include "cluster/backup/full/root_marks.h"
#include "cluster/backup/restore_target.h"
#include "cluster/backup/settings.h"
#include "common/base/try.h"
#include "common/net/wire_security.h"
#include "common/security/token_follower.h"
#include "common/storage/disk.h"
#include "mapreduce/client/job_client.h"
#include "mapreduce/protocol/settings.h"

namespace tusk::cluster::backup {
namespace {

constexpr uint64_t kMaxKeyFileBytes = 1 << 20;
constexpr std::chrono::seconds kPatienceForCluster{3};
constexpr std::string_view kStreamJobPrefix = "stream ";

Result<std::string> ReadKeyFile(const std::string& path) {
  return storage::ReadFile(storage::Disk::Posix(), path, kMaxKeyFileBytes);
}

}  // namespace

Result<Key> LoadKey(const BackupsFlags& flags, const config::Config& config) {
  const std::string path = flags.key_file.empty() ? config.Get(kBackupKeyFile) : flags.key_file;
  if (path.empty()) return Key();
  struct stat facts {};
  if (::stat(path.c_str(), &facts) != 0) return FromErrno(errno, "cannot read the key file " + path);
  if ((facts.st_mode & (S_IRWXG | S_IRWXO)) != 0)
    return InvalidArgument("other users can open the key file " + path + "; run `chmod 600 " + path + "`");
  TUSK_ASSIGN(const std::string text, ReadKeyFile(path));
  Result<Key> key = ParseKey(text);
  TUSK_TRY(key.status().WithContext("cannot use " + path));
  return key;
}

Result<mr::distcp::WebHdfsLogin> LoadWebHdfsLogin(const BackupsFlags& flags, const Place& place) {
  mr::distcp::WebHdfsLogin login;
  if (!flags.ca_file.empty()) {
    if (!place.server.starts_with("swebhdfs://")) return InvalidArgument("--ca-file is for swebhdfs://");
    TUSK_ASSIGN(login.authorities, ReadKeyFile(flags.ca_file));
  }
  if (flags.token_file.empty()) return login;
  if (!mr::distcp::IsWebHdfs(place.server)) return InvalidArgument("--token-file is for swebhdfs:// and webhdfs://");
  TUSK_ASSIGN(const std::string file, ReadKeyFile(flags.token_file));
  const Result<std::string> token = mr::distcp::DelegationParameterOf(file);
  TUSK_TRY(token.status().WithContext("cannot use " + flags.token_file));
  login.token = *token;
  return login;
}

Result<std::vector<std::string>> FetchRevoked(const config::Config& config) {
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  if (net::WireSecurity::InUse() == nullptr) return std::vector<std::string>();
  const Result<net::TokenState> state = security::FetchTokenState(options.NameNodes());
  TUSK_TRY(state.status().WithContext("cannot read the revoked tokens"));
  return std::vector<std::string>(state->revoked.begin(), state->revoked.end());
}

Result<bool> RevokeAgain(const config::Config& config, const std::vector<std::string>& revoked) {
  TUSK_ASSIGN(const auto options, dfs::ClientOptions::FromConfig(config));
  if (net::WireSecurity::InUse() == nullptr) return false;
  for (const std::string& id : revoked) {
    TUSK_ASSIGN(const net::Identity token, net::ParseIdentity(id));
    TUSK_TRY(security::RevokeToken(options.NameNodes(), token).WithContext("cannot revoke " + id));
  }
  return true;
}

Result<std::vector<RunningStream>> FetchRunningStreams(const config::Config& config,
                                                       const std::shared_ptr<dfs::FileSystem>& files) {
  const std::string addresses = config.Get(mr::kJobTrackerAddress);
  TUSK_ASSIGN(const auto listener, FindListener(addresses));
  if (!listener) return Unavailable("no JobTracker listens at " + addresses);
  TUSK_ASSIGN(const auto client, mr::JobClient::Connect(config, files));
  TUSK_ASSIGN(const std::vector<mr::JobStatus> jobs, client->List(false));
  std::vector<RunningStream> streams;
  for (const mr::JobStatus& job : jobs) {
    if (!job.finished() && job.name.starts_with(kStreamJobPrefix))
      streams.push_back({job.name.substr(kStreamJobPrefix.size()), job.user});
  }
  return streams;
}

void TellClusterOfCheck(const config::Config& config, BackupId id, const std::string& state) {
  const auto tell = [&]() -> Status {
    TUSK_ASSIGN(dfs::ClientOptions options, dfs::ClientOptions::FromConfig(config));
    options.timeout = options.first_contact = kPatienceForCluster;
    TUSK_ASSIGN(const auto files, dfs::FileSystem::Connect(std::move(options)));
    TUSK_ASSIGN(RootMarks marks, ReadRootMarks(*files));
    if (!marks.backup || marks.backup->id != IdText(id)) return OkStatus();
    marks.backup->state = state;
    return files->SetXattr("/", marks.backup->ToXattr(), dfs::XattrWrite::kAny);
  };
  static_cast<void>(tell());
}

}  // namespace tusk::cluster::backup

#include "dfs/namenode/storage_folder.h"

#include <fcntl.h>
#include <sys/file.h>
#include <unistd.h>

#include <cerrno>
#include <charconv>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/metadata/directory.h"
#include "coordination/log/log_identity.h"

namespace tusk::dfs::namenode {
namespace {

constexpr std::string_view kMagic = "tusk-namenode 1\ncluster ";
constexpr std::string_view kMagicWithStripes = "tusk-namenode 2\ncluster ";

constexpr const char* kNameNodeLogGroup = "namenode";

Result<uint64_t> ParseNameNodeIdentity(std::string_view bytes, const std::string& path) {
  if (bytes.starts_with(kMagic) || bytes.starts_with(kMagicWithStripes)) {
    uint64_t cluster_id = 0;
    const char* end = bytes.data() + bytes.size();
    const auto parsed = std::from_chars(bytes.data() + kMagic.size(), end, cluster_id);
    if (parsed.ec == std::errc() && parsed.ptr + 1 == end && *parsed.ptr == '\n' && cluster_id != 0) return cluster_id;
  }
  return FailedPrecondition(path + " is not the identity of a NameNode's folder; correct dfs.namenode_dir, or, if the file is " +
                            "damaged, remove it, and it is rebuilt from the log");
}

// Without a log, a folder is new only if it has nothing else that a NameNode writes.
Status RefuseRemainsWithoutLog(storage::Disk& disk, const std::string& directory) {
  for (const std::string name : {"image", "state", "state.ok", "identity", "live.toml", "audit.log"}) {
    TUSK_ASSIGN(const bool present, metadata::Contains(disk, directory, name));
    if (!present) continue;
    return FailedPrecondition(directory + " has " + name + " but no log (log/meta is missing), so it is not a new directory; " +
                              "put log/ back, or move the directory aside and run `tusk restore BACKUP namenode`" +
                              (name == "image" ? ", where BACKUP may also be the newest file in image/" : ""));
  }
  return OkStatus();
}

}  // namespace

Result<std::optional<uint64_t>> StorageFolder::Inspect(storage::Disk& disk, const std::string& directory) {
  if (directory.empty()) {
    return InvalidArgument(
        "no folder for the NameNode: set dfs.namenode_dir, for example with --set dfs.namenode_dir=/data/tusk-nn");
  }
  TUSK_TRY(metadata::CheckDirectory(disk, metadata::kNameNodeRole, directory));
  const std::string path = storage::JoinPath(directory, "identity");
  const Result<std::string> text = storage::ReadFile(disk, path, 4096);
  std::optional<uint64_t> cluster_id;
  if (text.status().code() != Code::kNotFound) {
    TUSK_TRY(text.status());
    TUSK_ASSIGN(cluster_id, ParseNameNodeIdentity(*text, path));
  }
  TUSK_ASSIGN(const bool has_log, metadata::Contains(disk, directory, "log/meta"));
  if (!has_log) TUSK_TRY(RefuseRemainsWithoutLog(disk, directory));
  if (!has_log || cluster_id) return cluster_id;
  TUSK_ASSIGN(const coordination::LogIdentity log, coordination::ReadLogIdentity(disk, storage::JoinPath(directory, "log")));
  if (log.group == kNameNodeLogGroup && log.cluster_id != 0) return std::optional(log.cluster_id);
  return FailedPrecondition(directory + " has the log of " + ToString(log) + ", not a NameNode's; correct dfs.namenode_dir");
}

Result<std::unique_ptr<StorageFolder>> StorageFolder::Open(storage::Disk& disk, const std::string& directory) {
  // The first look keeps a lock file out of a folder that is refused. Only the second, under the lock, is final.
  TUSK_TRY(Inspect(disk, directory).status());
  TUSK_TRY(disk.CreateDirectories(directory));
  std::unique_ptr<StorageFolder> folder(new StorageFolder(disk, directory));
  TUSK_TRY(folder->Lock());
  TUSK_ASSIGN(const std::optional<uint64_t> found, Inspect(disk, directory));
  folder->cluster_id_ = found.value_or(0);
  while (folder->cluster_id_ == 0) folder->cluster_id_ = SecureRandom64();
  return folder;
}

Result<std::unique_ptr<StorageFolder>> StorageFolder::OpenForRestore(storage::Disk& disk, const std::string& directory,
                                                                     uint64_t cluster_id) {
  std::unique_ptr<StorageFolder> folder(new StorageFolder(disk, directory));
  TUSK_TRY(folder->Lock());
  folder->cluster_id_ = cluster_id;
  return folder;
}

StorageFolder::~StorageFolder() {
  if (lock_ >= 0) ::close(lock_);
}

Status StorageFolder::Lock() {
  const std::string path = storage::JoinPath(directory_, "lock");
  lock_ = ::open(path.c_str(), O_CREAT | O_RDWR | O_CLOEXEC, 0644);
  if (lock_ < 0) return FromErrno(errno, "cannot open " + path);
  if (::flock(lock_, LOCK_EX | LOCK_NB) == 0) return OkStatus();
  if (errno == EWOULDBLOCK) {
    return AlreadyExists(directory_ + " is in use by another NameNode; stop that one, or set dfs.namenode_dir to another folder");
  }
  return FromErrno(errno, "cannot lock " + path);
}

coordination::Log::Options StorageFolder::log_options() const {
  coordination::Log::Options options;
  options.directory = storage::JoinPath(directory_, "log");
  options.cluster_id = cluster_id_;
  options.group = kNameNodeLogGroup;
  return options;
}

Status StorageFolder::SaveIdentity(uint64_t cluster_id) {
  cluster_id_ = cluster_id;
  TUSK_ASSIGN(const bool present, metadata::Contains(disk_, directory_, "identity"));
  if (present) return OkStatus();
  return storage::WriteFileAtomically(disk_, storage::JoinPath(directory_, "identity"),
                                      std::string(kMagic) + std::to_string(cluster_id_) + "\n");
}

Status StorageFolder::MarkStripes() {
  const std::string path = storage::JoinPath(directory_, "identity");
  const std::string text = std::string(kMagicWithStripes) + std::to_string(cluster_id_) + "\n";
  const Result<std::string> stored = storage::ReadFile(disk_, path, 4096);
  if (stored.ok() && *stored == text) return OkStatus();
  return storage::WriteFileAtomically(disk_, path, text);
}

std::string StorageFolder::trust_text() const { return "tusk-state 1\ncluster " + std::to_string(cluster_id_) + "\n"; }

bool StorageFolder::StateIsTrusted() const {
  const Result<std::string> stored = storage::ReadFile(disk_, trust_path(), 4096);
  return stored.ok() && *stored == trust_text();
}

Status StorageFolder::TrustState() { return storage::WriteFileAtomically(disk_, trust_path(), trust_text()); }

Status StorageFolder::DistrustState() {
  const Status removed = disk_.Remove(trust_path());
  if (!removed.ok() && removed.code() != Code::kNotFound) return removed;
  return disk_.SyncDirectory(directory_);
}

}  // namespace tusk::dfs::namenode

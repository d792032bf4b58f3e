#include "common/storage/temporary_files.h"

#include <fcntl.h>
#include <glog/logging.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdlib>
#include <filesystem>
#include <utility>

#include "common/base/local_failure.h"

namespace tusk::storage {
namespace {

constexpr int kTemporaryDirectoryAttempts = 10;
constexpr char kTemporaryAdvice[] = "; set TMPDIR to a directory that can be written";

// Returns the descriptor that holds the lock, or -1 and sets errno: EWOULDBLOCK if the directory is in use, ENOENT if it is gone.
int LockOwnDirectory(const std::string& path) {
  const int directory = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (directory < 0) return -1;
  struct stat status {};
  const bool is_locked = ::flock(directory, LOCK_EX | LOCK_NB) == 0 && ::lstat(path.c_str(), &status) == 0;
  if (is_locked && status.st_uid == ::geteuid()) return directory;
  const int error = is_locked ? EPERM : errno;
  ::close(directory);
  errno = error;
  return -1;
}

int OpenUnnamedFileIn(const std::string& parent) {
  std::string path = parent + "/tusk-XXXXXX";
  const int file = ::mkostemp(path.data(), O_CLOEXEC);
  if (file >= 0) ::unlink(path.c_str());
  return file;
}

Status CannotMakeTemporary(int error, const char* what, const std::string& parent) {
  const Status failure = AsLocalFailure(FromErrno(error, std::string("cannot make a temporary ") + what + " in " + parent));
  return parent == TemporaryParent() ? failure.WithMessage(failure.message() + kTemporaryAdvice) : failure;
}

}  // namespace

std::string TemporaryParent() {
  for (const char* variable : {"TMPDIR", "TMP", "TEMP", "TEMPDIR"}) {
    const char* const directory = std::getenv(variable);
    if (directory == nullptr || *directory == '\0') continue;
    std::error_code error;
    const std::filesystem::path absolute = std::filesystem::absolute(directory, error);
    return error ? directory : absolute.string();
  }
  return "/tmp";
}

Result<int> OpenUnnamedFile() {
  const std::string parent = TemporaryParent();
  const int file = OpenUnnamedFileIn(parent);
  if (file < 0) return CannotMakeTemporary(errno, "file", parent);
  return file;
}

std::FILE* OpenUnnamedStream() {
  const int file = OpenUnnamedFileIn(TemporaryParent());
  if (file < 0) return nullptr;
  std::FILE* const stream = ::fdopen(file, "w+");
  if (stream == nullptr) ::close(file);
  return stream;
}

Result<TemporaryDirectory> TemporaryDirectory::Make(std::string_view prefix, const std::string& parent) {
  for (int attempt = 0; attempt < kTemporaryDirectoryAttempts; ++attempt) {
    std::string path = (std::filesystem::path(parent) / prefix).string() + "XXXXXX";
    if (::mkdtemp(path.data()) == nullptr) return CannotMakeTemporary(errno, "directory", parent);
    const int lock = LockOwnDirectory(path);
    // Another process may remove the new directory before it is locked. Where no directory can be locked, as on NFS, none does.
    if (lock >= 0 || (errno != EWOULDBLOCK && errno != ENOENT)) return TemporaryDirectory(std::move(path), lock);
  }
  return Aborted("other processes keep removing the new temporary directory in " + parent + "; try again");
}

void TemporaryDirectory::RemoveAbandoned(std::string_view prefix, const std::string& parent) {
  std::error_code error;
  for (std::filesystem::directory_iterator entry(parent, error), end; !error && entry != end; entry.increment(error)) {
    if (!entry->path().filename().string().starts_with(prefix)) continue;
    const int lock = LockOwnDirectory(entry->path());
    if (lock < 0) continue;
    const TemporaryDirectory removed(entry->path(), lock);
  }
}

TemporaryDirectory::TemporaryDirectory(std::string path, int lock) : path_(std::move(path)), lock_(lock) {}

TemporaryDirectory::TemporaryDirectory(TemporaryDirectory&& other) noexcept
    : path_(std::exchange(other.path_, {})), lock_(std::exchange(other.lock_, -1)) {}

TemporaryDirectory& TemporaryDirectory::operator=(TemporaryDirectory&& other) noexcept {
  std::swap(path_, other.path_);
  std::swap(lock_, other.lock_);
  return *this;
}

TemporaryDirectory::~TemporaryDirectory() {
  std::error_code error;
  if (!path_.empty()) std::filesystem::remove_all(path_, error);
  LOG_IF(WARNING, error) << "cannot remove the temporary directory " << path_ << ": " << error.message();
  if (lock_ >= 0) ::close(lock_);
}

}  // namespace tusk::storage

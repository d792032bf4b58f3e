#include "sqlgateway/execution/warehouse/spill_folder.h"

#include <fcntl.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cstdlib>
#include <filesystem>

namespace tusk::sql::warehouse {
namespace {

constexpr char kSpillPrefix[] = "tusk-sql-spill.";
constexpr int kSpillFolderAttempts = 10;

// Returns the descriptor that holds the lock, or -1 if the directory is in use, gone or another user's.
int LockSpillFolder(const std::string& path) {
  const int folder = ::open(path.c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC);
  if (folder < 0) return -1;
  struct stat status {};
  if (::flock(folder, LOCK_EX | LOCK_NB) == 0 && ::lstat(path.c_str(), &status) == 0 && status.st_uid == ::geteuid())
    return folder;
  ::close(folder);
  return -1;
}

void RemoveIfLocked(const std::string& path, int lock) {
  if (lock < 0) return;
  std::error_code ignored;
  std::filesystem::remove_all(path, ignored);
  ::close(lock);
}

}  // namespace

SpillFolder::SpillFolder(const std::string& parent) {
  std::error_code ignored;
  for (const auto& entry : std::filesystem::directory_iterator(parent, ignored)) {
    if (entry.path().filename().string().starts_with(kSpillPrefix)) RemoveIfLocked(entry.path(), LockSpillFolder(entry.path()));
  }
  // Another process may remove the new directory before it is locked.
  for (int attempt = 0; attempt < kSpillFolderAttempts && lock_ < 0; ++attempt) {
    std::string path = parent + "/" + kSpillPrefix + "XXXXXX";
    if (::mkdtemp(path.data()) == nullptr) return;
    lock_ = LockSpillFolder(path);
    if (lock_ >= 0) path_ = path;
  }
}

SpillFolder::~SpillFolder() { RemoveIfLocked(path_, lock_); }

}  // namespace tusk::sql::warehouse

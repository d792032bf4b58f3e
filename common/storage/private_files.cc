#include "common/storage/private_files.h"

#include <fcntl.h>
#include <fnmatch.h>
#include <pwd.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <cerrno>
#include <cstdlib>
#include <filesystem>

#include "common/base/try.h"
#include "common/storage/disk.h"

namespace tusk::storage {
namespace {

constexpr mode_t kModeBits = 07777, kParentMode = 0711;

// Holds a file by its identity, so that nobody can exchange it between a check and a change.
class PinnedFile {
 public:
  PinnedFile(const std::string& path, int flags) : fd_(::open(path.c_str(), O_PATH | O_CLOEXEC | flags)) {
    if (fd_ < 0 || ::fstat(fd_, &facts_) != 0) error_ = errno;
  }
  PinnedFile(const PinnedFile&) = delete;
  ~PinnedFile() {
    if (fd_ >= 0) ::close(fd_);
  }

  int error() const { return error_; }
  const struct stat& facts() const { return facts_; }
  bool is_mine() const { return facts_.st_uid == ::geteuid(); }
  std::string path() const { return "/proc/self/fd/" + std::to_string(fd_); }

  // `name` is for the message.
  Status ChangeMode(mode_t removed, mode_t added, const std::string& name) const {
    const mode_t old = facts_.st_mode & kModeBits, mode = (old & ~removed) | added;
    if (mode == old || ::chmod(path().c_str(), mode) == 0) return OkStatus();
    return FromErrno(errno, "cannot keep " + name + " from other accounts");
  }

  Status Close(const std::string& name) const {
    const bool is_data = S_ISREG(facts_.st_mode) || S_ISDIR(facts_.st_mode);
    return is_data && is_mine() ? ChangeMode(kGroupAndOthers, 0, name) : OkStatus();
  }

 private:
  const int fd_;
  int error_ = 0;
  struct stat facts_ {};
};

bool IsMineOrRoots(const struct stat& facts) { return facts.st_uid == ::geteuid() || facts.st_uid == 0; }

bool MatchesEntryName(const std::vector<std::string>& patterns, const std::string& name) {
  return std::ranges::any_of(patterns, [&](const std::string& pattern) {
    return ::fnmatch(pattern.c_str(), name.c_str(), 0) == 0 || ::fnmatch((pattern + ".tmp").c_str(), name.c_str(), 0) == 0;
  });
}

bool IsHomeDirectory(const struct stat& directory) {
  std::array<char, 4096> memory{};
  passwd entry{};
  passwd* found = nullptr;
  ::getpwuid_r(::geteuid(), &entry, memory.data(), memory.size(), &found);
  const std::array<const char*, 2> homes{std::getenv("HOME"), found == nullptr ? nullptr : found->pw_dir};
  return std::ranges::any_of(homes, [&](const char* home) {
    struct stat facts {};
    return home != nullptr && ::stat(home, &facts) == 0 && facts.st_dev == directory.st_dev && facts.st_ino == directory.st_ino;
  });
}

// Others may pass the parents, because the directories and sockets of other daemons may come to lie in them.
Status CreateWithMode(const std::string& path, mode_t mode) {
  std::vector<std::string> missing;
  for (std::string level = path; ::access(level.c_str(), F_OK) != 0 && errno == ENOENT; level = ParentPath(level)) {
    if (!missing.empty() && level == missing.back()) break;
    missing.push_back(level);
  }
  TUSK_TRY(Disk::Posix().CreateDirectories(path));
  for (const std::string& level : missing) {
    const PinnedFile made(level, O_NOFOLLOW | O_DIRECTORY);
    if (made.error() != 0) return FromErrno(made.error(), "cannot open the new directory " + level);
    if (made.is_mine()) TUSK_TRY(made.ChangeMode(0777, level == path ? mode : kParentMode, level));
  }
  return OkStatus();
}

Result<std::vector<std::string>> EntryNames(const PinnedFile& directory, const std::string& path) {
  std::vector<std::string> names;
  std::error_code error;
  for (std::filesystem::directory_iterator entry(directory.path(), error), end; !error && entry != end; entry.increment(error)) {
    names.push_back(entry->path().filename());
  }
  if (error) return FromErrno(error.value(), "cannot list " + path);
  return names;
}

Status CloseEntry(const PinnedFile& directory, const std::string& name, const std::string& path) {
  const PinnedFile entry(directory.path() + "/" + name, O_NOFOLLOW);
  if (entry.error() == ENOENT) return OkStatus();
  if (entry.error() != 0) return FromErrno(entry.error(), "cannot open " + path);
  const bool others_may_plant = (directory.facts().st_mode & (S_IWGRP | S_IWOTH)) != 0;
  if (others_may_plant && !IsMineOrRoots(entry.facts()) && entry.facts().st_uid != directory.facts().st_uid) {
    return Status(Code::kPermissionDenied, "cannot keep data in " + path + ", which belongs to another account (uid " +
                                               std::to_string(entry.facts().st_uid) +
                                               "); change its owner, or choose a directory that others cannot write");
  }
  return entry.Close(path);
}

}  // namespace

Status MakePrivateDirectory(const std::string& given, const OwnEntries& entries) {
  std::string path = given;
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  if (struct stat link{}; ::lstat(path.c_str(), &link) == 0 && S_ISLNK(link.st_mode) && !IsMineOrRoots(link)) {
    return Status(Code::kPermissionDenied, "cannot keep data in " + path + ", which is a link of another account (uid " +
                                               std::to_string(link.st_uid) + "); name the directory itself");
  }
  const mode_t for_group = entries.for_group.empty() ? 0 : S_IXGRP;
  TUSK_TRY(CreateWithMode(path, S_IRWXU | for_group));
  const PinnedFile directory(path, O_DIRECTORY);
  if (directory.error() != 0) return FromErrno(directory.error(), "cannot open " + path);
  bool is_own = directory.is_mine() && (directory.facts().st_mode & S_ISVTX) == 0 && !IsHomeDirectory(directory.facts());
  TUSK_ASSIGN(const std::vector<std::string> names, EntryNames(directory, path));
  for (const std::string& name : names) {
    if (MatchesEntryName(entries.closed, name)) {
      TUSK_TRY(CloseEntry(directory, name, JoinPath(path, name)));
    } else if (name != "lost+found" && !MatchesEntryName(entries.for_group, name)) {
      is_own = false;
    }
  }
  return is_own ? directory.ChangeMode(kGroupAndOthers & ~for_group, 0, path) : OkStatus();
}

Status CloseToOthers(const std::string& path) {
  const PinnedFile file(path, O_NOFOLLOW);
  return file.error() == 0 ? file.Close(path) : FromErrno(file.error(), "cannot open " + path);
}

void NarrowUmask(mode_t bits) { ::umask(::umask(kGroupAndOthers) | bits); }

}  // namespace tusk::storage

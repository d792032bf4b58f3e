#include "common/observe/log_file.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <cerrno>
#include <cstdio>

#include "common/storage/private_files.h"

namespace tusk::observe {

bool WriteFully(int fd, std::string_view bytes) {
  while (!bytes.empty()) {
    const ssize_t put = write(fd, bytes.data(), bytes.size());
    if (put < 0 && errno == EINTR) continue;
    if (put <= 0) return false;
    bytes.remove_prefix(static_cast<size_t>(put));
  }
  return true;
}

LogFile::~LogFile() {
  if (fd_ >= 0) close(fd_);
}

bool LogFile::Open(const std::string& path, uint64_t limit_bytes, uint32_t older_files) {
  std::lock_guard lock(mutex_);
  path_ = path;
  limit_bytes_ = limit_bytes;
  older_files_ = older_files;
  // Files that exist may be open to other accounts. The first older file that is missing ends the search.
  static_cast<void>(storage::CloseToOthers(path));
  for (uint32_t age = 1; storage::CloseToOthers(path + "." + std::to_string(age)).ok(); ++age) {
  }
  return Reopen();
}

bool LogFile::Reopen() {
  const int fd = open(path_.c_str(), O_WRONLY | O_APPEND | O_CREAT | O_CLOEXEC, 0600);
  if (fd < 0) return false;
  if (fd_ >= 0) close(fd_);
  fd_ = fd;
  struct stat status {};
  size_ = fstat(fd_, &status) == 0 ? static_cast<uint64_t>(status.st_size) : 0;
  return true;
}

void LogFile::RotateIfFull() {
  if (size_ < limit_bytes_) return;
  // Another process that shares the file may have renamed it already: then only a new descriptor is needed.
  struct stat ours {};
  struct stat named {};
  const bool same = fstat(fd_, &ours) == 0 && stat(path_.c_str(), &named) == 0 && ours.st_ino == named.st_ino;
  if (same) {
    for (uint32_t age = older_files_; age > 0; --age) {
      const std::string younger = age == 1 ? path_ : path_ + "." + std::to_string(age - 1);
      std::rename(younger.c_str(), (path_ + "." + std::to_string(age)).c_str());  // or there is none yet
    }
  }
  if (!Reopen()) size_ = 0;  // keep writing to the old file, and try again a file's length later
}

bool LogFile::Write(std::string_view record) {
  std::lock_guard lock(mutex_);
  if (fd_ < 0) return false;
  RotateIfFull();
  const bool written = WriteFully(fd_, record);
  size_ += record.size();
  return written;
}

}  // namespace tusk::observe

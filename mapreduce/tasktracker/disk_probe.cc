#include "mapreduce/tasktracker/disk_probe.h"

#include <fcntl.h>
#include <sys/stat.h>
#include <sys/statvfs.h>
#include <unistd.h>

#include <cerrno>

#include "common/net/local_socket.h"
#include "common/storage/disk.h"
#include "mapreduce/tasktracker/resource_policy.h"

namespace tusk::mr::tasktracker {
namespace {

// Returns an errno, or 0.
int WriteProbeFile(const std::string& path) {
  const net::Descriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_TRUNC | O_NOFOLLOW | O_CLOEXEC, 0600));
  const int error = file.valid() && ::write(file.fd(), "", 1) == 1 ? 0 : errno;
  ::unlink(path.c_str());
  return error;
}

}  // namespace

DiskProbe ProbeDisk(const std::string& directory, bool with_write) {
  const std::string jobs = directory + "/jobs";
  struct statvfs space {};
  int error = ::statvfs(jobs.c_str(), &space) == 0 ? 0 : errno;
  if (error == 0 && with_write) error = WriteProbeFile(jobs + "/.probe");
  if (IsDiskFailure(error)) return {FromErrno(error, "cannot write to it").message()};
  // A file system without a fixed number of inodes reports none.
  const bool is_full = error == ENOSPC || error == EDQUOT || (space.f_files > 0 && space.f_favail == 0);
  if (error != 0 && !is_full) return {};
  // A tmpfs without a limit reports no size either.
  if (space.f_blocks == 0 && !is_full) return {"", INT64_MAX, INT64_MAX};
  return {"", is_full ? 0 : space.f_bavail * space.f_frsize, space.f_blocks * space.f_frsize};
}

std::optional<dev_t> DeviceAbove(const std::string& directory) {
  struct stat info {};
  return ::stat(storage::ParentPath(directory).c_str(), &info) == 0 ? std::optional(info.st_dev) : std::nullopt;
}

}  // namespace tusk::mr::tasktracker

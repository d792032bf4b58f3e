#include "common/storage/check_close.h"

#include <fcntl.h>
#include <unistd.h>

#include <cerrno>

namespace tusk::storage {

Status CheckClose(int fd, const std::string& path) {
  const int copy = ::fcntl(fd, F_DUPFD_CLOEXEC, 0);
  if (copy >= 0 && ::close(copy) == 0) return OkStatus();
  const int error = errno;
  return FromErrno(error, "cannot close " + path);
}

Status CheckClose(const File& file) { return file.fd() < 0 ? OkStatus() : CheckClose(file.fd(), file.path()); }

}  // namespace tusk::storage

#include "common/observe/proc_file.h"

#include <fcntl.h>
#include <unistd.h>

namespace tusk::observe {

std::string ReadProcFile(const char* path) {
  constexpr size_t kMaxBytes = 64 << 10, kStep = 4096;
  std::string text;
  const int fd = ::open(path, O_RDONLY | O_CLOEXEC);
  if (fd < 0) return text;
  for (ssize_t got = 1; got > 0 && text.size() < kMaxBytes;) {
    const size_t had = text.size();
    text.resize(had + kStep);
    got = ::read(fd, text.data() + had, kStep);
    text.resize(had + static_cast<size_t>(got > 0 ? got : 0));
  }
  ::close(fd);
  return text;
}

}  // namespace tusk::observe

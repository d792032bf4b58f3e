#include "mapreduce/shuffle/task_file.h"

#include <fcntl.h>
#include <linux/openat2.h>
#include <sys/stat.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <utility>

#include "common/base/try.h"
#include "common/storage/descriptor_file.h"

namespace tusk::mr {
namespace {

constexpr int kTaskFileFlags = O_RDONLY | O_NONBLOCK | O_NOFOLLOW | O_CLOEXEC;

net::Descriptor OpenNameByName(int directory, const std::string& relative) {
  net::Descriptor at;
  for (size_t begin = 0;;) {
    const size_t slash = relative.find('/', begin);
    const int flags = slash == std::string::npos ? kTaskFileFlags : O_PATH | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC;
    at = net::Descriptor(::openat(begin == 0 ? directory : at.fd(), relative.substr(begin, slash - begin).c_str(), flags));
    if (!at.valid() || slash == std::string::npos) return at;
    begin = slash + 1;
  }
}

net::Descriptor OpenWithoutLinks(int directory, const std::string& relative) {
  const open_how how{.flags = kTaskFileFlags, .mode = 0, .resolve = RESOLVE_NO_SYMLINKS};
  net::Descriptor file(static_cast<int>(::syscall(SYS_openat2, directory, relative.c_str(), &how, sizeof how)));
  // Kernels before 5.6 lack this call, and some containers forbid it.
  if (!file.valid() && (errno == ENOSYS || errno == EPERM)) return OpenNameByName(directory, relative);
  return file;
}

}  // namespace

Result<TaskFileOpener::Opened> TaskFileOpener::Open(const std::string& path) {
  const auto trusted = std::ranges::find_if(trusted_, [&path](const std::string& one) {
    return path.starts_with(one) && path.size() > one.size() && path[one.size()] == '/';
  });
  const size_t begin = trusted == trusted_.end() ? std::string::npos : path.find_first_not_of('/', trusted->size());
  if (begin == std::string::npos) return InvalidArgument(path + " is not in a directory of this TaskTracker");
  const bool is_same = std::exchange(opened_, &*trusted) == &*trusted;
  if (!is_same || !directory_.valid()) directory_ = net::Descriptor(::open(trusted->c_str(), O_PATH | O_DIRECTORY | O_CLOEXEC));
  if (!directory_.valid()) return FromErrno(errno, "cannot open " + path);
  net::Descriptor descriptor = OpenWithoutLinks(directory_.fd(), path.substr(begin));
  struct stat facts {};
  if (!descriptor.valid() || ::fstat(descriptor.fd(), &facts) != 0) return FromErrno(errno, "cannot open " + path);
  if (!S_ISREG(facts.st_mode)) return InvalidArgument("cannot open " + path + ": it is not a regular file");
  Result<std::unique_ptr<storage::File>> file = storage::OpenDescriptor(std::move(descriptor).Release(), path);
  TUSK_TRY(file.status());
  return Opened{std::move(*file), static_cast<uint64_t>(facts.st_size)};
}

}  // namespace tusk::mr

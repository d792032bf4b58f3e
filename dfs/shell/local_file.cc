#include "dfs/shell/local_file.h"

#include <fcntl.h>
#include <poll.h>
#include <unistd.h>

#include <filesystem>

#include "common/base/random.h"
#include "common/base/try.h"
#include "common/cli/interrupt.h"
#include "common/http/url.h"
#include "common/storage/check_close.h"
#include "dfs/protocol/user_path.h"

namespace tusk::dfs::shell {
namespace {

namespace stdfs = std::filesystem;

constexpr size_t kLocalReadBytes = 1 << 20;
constexpr int kLookMs = 200, kMaxLinks = 40;

// Closes what it has opened.
class Descriptor {
 public:
  Descriptor(const std::string& path, int flags) : fd_(::open(path.c_str(), flags | O_CLOEXEC)) {}
  ~Descriptor() {
    if (fd_ >= 0) ::close(fd_);
  }
  Descriptor(const Descriptor&) = delete;
  Descriptor& operator=(const Descriptor&) = delete;
  int fd() const { return fd_; }

 private:
  const int fd_;
};

// In order, for a pipe knows no other. Somebody may type: an interrupt is noticed while nothing comes.
Status ReadInOrder(int fd, const std::string& path, const Sink& sink) {
  const std::unique_ptr<std::byte[]> memory(new std::byte[kLocalReadBytes]);
  while (true) {
    TUSK_TRY(cli::CheckInterrupt());
    pollfd input{.fd = fd, .events = POLLIN, .revents = 0};
    if (::poll(&input, 1, kLookMs) <= 0) continue;  // also when a signal came: read would wait for more
    const ssize_t count = ::read(fd, memory.get(), kLocalReadBytes);
    if (count == 0) return OkStatus();
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return LocalReadError(FromErrno(errno, "read"), path);
    TUSK_TRY(sink({memory.get(), static_cast<size_t>(count)}));
  }
}

// Into a device or a pipe, which is no file that another could take the place of.
Status WriteInOrder(const std::string& path, const std::function<Status(const Sink&)>& source) {
  const Descriptor device(path, O_WRONLY);
  if (device.fd() < 0) return LocalWriteError(FromErrno(errno, "open"), path);
  const Status written = source([&](std::span<const std::byte> bytes) -> Status {
    while (!bytes.empty()) {
      const ssize_t count = ::write(device.fd(), bytes.data(), bytes.size());
      if (count < 0 && errno != EINTR) return LocalWriteError(FromErrno(errno, "write"), path);
      bytes = bytes.subspan(static_cast<size_t>(std::max<ssize_t>(count, 0)));
    }
    return OkStatus();
  });
  return written.ok() ? LocalWriteError(storage::CheckClose(device.fd(), path), path) : written;
}

// Where symlinks lead, also to what is still to be made.
Result<std::string> BehindLinks(stdfs::path path) {
  for (int i = 0; i < kMaxLinks; ++i) {
    TUSK_ASSIGN(const stdfs::file_status existing, LocalTargetStatus(path.string(), /*follow=*/false));
    if (!stdfs::is_symlink(existing)) break;
    std::error_code error;
    const stdfs::path target = stdfs::read_symlink(path, error);
    if (error) return LocalWriteError(FromErrno(error.value(), "readlink"), path.string());
    path = path.parent_path() / target;
  }
  return path.string();
}

}  // namespace

Status LocalReadError(const Status& status, const std::string& path) {
  switch (status.code()) {
    case Code::kOk: return status;
    case Code::kNotFound: return FailedPrecondition("`" + path + "': No such file or directory; check the local path");
    case Code::kPermissionDenied:
      return FailedPrecondition("`" + path + "': Permission denied; check who may read the local file");
    default: return IoError("cannot read the local file " + path + ": " + status.message() + "; check the path and the disk");
  }
}

Status LocalWriteError(const Status& status, const std::string& path) {
  switch (status.code()) {
    case Code::kOk: return status;
    case Code::kNoSpace: return Status(Code::kNoSpace, path + ": the local disk is full; free some space");
    case Code::kNotFound: return FailedPrecondition("`" + path + "': No such file or directory; make its local folder first");
    case Code::kPermissionDenied:
      return FailedPrecondition("`" + path + "': Permission denied; check who may write the local file");
    default: return IoError("cannot write the local file " + path + ": " + status.message() + "; check the path and the disk");
  }
}

Result<std::string> DecodedLocalPath(const std::string& word) {
  if (SchemeOf(word).empty()) return word;
  TUSK_ASSIGN(const std::string path, LocalPath(word));
  if (const auto decoded = http::PercentDecode(path, false)) return *decoded;
  return InvalidArgument("`" + word + "' has an invalid escape; write a percent sign as %25");
}

Status ReadLocalFile(const std::string& path, const Sink& sink) {
  if (path == kStandardStream) return ReadInOrder(STDIN_FILENO, path, sink);
  const Descriptor file(path, O_RDONLY);
  return file.fd() < 0 ? LocalReadError(FromErrno(errno, "open"), path) : ReadInOrder(file.fd(), path, sink);
}

Result<stdfs::file_status> LocalTargetStatus(const std::string& path, bool follow) {
  std::error_code error;
  const stdfs::file_status status = follow ? stdfs::status(path, error) : stdfs::symlink_status(path, error);
  if (!stdfs::status_known(status)) return LocalWriteError(FromErrno(error.value(), "stat"), path);
  return status;
}

Status WriteLocalFile(const std::string& given, const std::function<Status(const Sink&)>& source, const LocalWrite& how) {
  TUSK_ASSIGN(const stdfs::file_status existing, LocalTargetStatus(given, how.follow));
  if (stdfs::is_other(existing)) return WriteInOrder(given, source);
  TUSK_ASSIGN(const std::string path, how.follow ? BehindLinks(given) : Result<std::string>(given));
  const std::string copying = CopyingName(path, SecureRandom64());
  auto file = how.disk.Open(copying, storage::OpenMode::kTruncate);
  if (!file.ok()) return LocalWriteError(file.status(), path);
  uint64_t offset = 0;
  Status status = source([&](std::span<const std::byte> bytes) -> Status {
    TUSK_TRY(LocalWriteError((*file)->WriteAt(offset, bytes), path));
    offset += bytes.size();
    return OkStatus();
  });
  if (status.ok()) status = LocalWriteError(how.durable ? (*file)->Sync() : storage::CheckClose(**file), path);
  if (status.ok()) status = LocalWriteError(how.disk.Rename(copying, path), path);
  if (status.ok()) return how.durable ? LocalWriteError(how.disk.SyncDirectory(storage::ParentPath(path)), path) : status;
  const Status removed = how.disk.Remove(copying);
  if (removed.ok() || removed.code() == Code::kNotFound) return status;
  return Status(status.code(), status.message() + "; the partial file " + copying + " could not be removed either");
}

}  // namespace tusk::dfs::shell

#include "mapreduce/datastream/distributed/background_snapshot.h"

#include <fcntl.h>
#include <signal.h>
#include <sys/prctl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <cerrno>
#include <vector>

#include "common/base/errno_code.h"
#include "common/base/try.h"

namespace tusk::stream {
namespace {

constexpr size_t kPieceBytes = 1 << 20;
constexpr int kPipe = 3;

// In the child. It must not keep the connections of its parent open, nor outlive it.
[[noreturn]] void WriteChild(Task* task, int to) {
  ::prctl(PR_SET_PDEATHSIG, SIGKILL);
  if (to != kPipe) ::dup2(to, kPipe);
  ::close_range(kPipe + 1, ~0U, 0);
  const Status written = task->WriteState([](std::string_view bytes) {
    while (!bytes.empty()) {
      const ssize_t count = ::write(kPipe, bytes.data(), bytes.size());
      if (count < 0 && errno == EINTR) continue;
      if (count < 0) return FromErrno(errno, "cannot pass a snapshot on");
      bytes.remove_prefix(static_cast<size_t>(count));
    }
    return OkStatus();
  });
  ::_exit(written.ok() ? 0 : 1);
}

}  // namespace

BackgroundSnapshot::~BackgroundSnapshot() { End(); }

void BackgroundSnapshot::Abandon() {
  ending_ = true;
  if (child_ > 0 && !done_) ::kill(child_, SIGKILL);
  path_.clear();
}

void BackgroundSnapshot::End() {
  Abandon();
  if (writer_.joinable()) writer_.join();
  ending_ = false;
  child_ = -1;
}

Status BackgroundSnapshot::Begin(Task* task, const std::string& path) {
  End();
  const auto copy_cold = task->CopyColdState();
  int ends[2];
  if (::pipe2(ends, O_CLOEXEC) != 0) return FromErrno(errno, "cannot make a pipe for a snapshot");
  child_ = ::fork();
  if (child_ == 0) WriteChild(task, ends[1]);
  ::close(ends[1]);
  if (child_ < 0) {
    const int error = errno;
    ::close(ends[0]);
    return FromErrno(error, "cannot start a process for a snapshot");
  }
  done_ = false;
  path_ = path;
  writer_ = std::thread([this, from = ends[0], path, copy_cold] {
    status_ = Write(from, path, copy_cold);
    ::close(from);
    int end = 0;
    ::waitpid(child_, &end, 0);
    if (status_.ok() && end != 0) status_ = Aborted("the process that wrote the snapshot " + path + " ended early");
    done_ = true;
  });
  return OkStatus();
}

Status BackgroundSnapshot::Write(int from, const std::string& path, const std::function<Status(const WriteBytes&)>& copy_cold) {
  TUSK_ASSIGN(const auto file, files_.Create(path));
  // The syncs of the stream's batches wait behind all that the disks have queued, so a snapshot queues only one piece.
  size_t unsynced_bytes = 0;
  const auto append = [&](std::string_view bytes) -> Status {
    TUSK_TRY(file->Append(bytes));
    unsynced_bytes += bytes.size();
    if (unsynced_bytes < kPieceBytes) return OkStatus();
    unsynced_bytes = 0;
    return file->Sync();
  };
  std::vector<char> piece(kPieceBytes);
  while (true) {
    const ssize_t count = ::read(from, piece.data(), piece.size());
    if (count < 0 && errno == EINTR) continue;
    if (count < 0) return FromErrno(errno, "cannot read a snapshot");
    if (count == 0) break;
    TUSK_TRY(append({piece.data(), static_cast<size_t>(count)}));
  }
  TUSK_TRY(copy_cold([&](std::string_view bytes) { return ending_ ? Cancelled("the task ends") : append(bytes); }));
  return file->Close();
}

Result<std::string> BackgroundSnapshot::Take() {
  if (path_.empty() || !done_) return std::string();
  writer_.join();
  std::string path = std::exchange(path_, {});
  TUSK_TRY(status_);
  return path;
}

}  // namespace tusk::stream

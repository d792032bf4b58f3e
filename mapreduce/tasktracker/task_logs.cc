#include "mapreduce/tasktracker/task_logs.h"

#include <fcntl.h>
#include <glog/logging.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>
#include <filesystem>
#include <vector>

#include "common/net/local_socket.h"
#include "common/storage/check_close.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::tasktracker {
namespace {

// Blocks are freed in multiples of this, which every file system's block size divides.
constexpr uint64_t kTrimUnit = 64 << 10;
constexpr size_t kMaxOwnerBytes = 1024;

// Where the logs of one attempt or job are while the job runs, relative to the TaskTracker's folder.
struct LogPlace {
  std::string job{}, directory{};
  // The name of each log in requests and among kept logs, and the name of its file in `directory`.
  std::vector<std::pair<std::string, std::string>> logs{};
};

// An invalid id has no logs.
LogPlace PlaceOfLogs(std::string_view id) {
  if (IsJobId(id)) return {std::string(id), "jobs/" + std::string(id), {{"host", "host.log"}}};
  const auto attempt = ParseAttemptId(id);
  if (!attempt.ok()) return {};
  const std::string& job = attempt->task.job;
  return {job, "jobs/" + job + "/attempts/" + attempt->ToString(), {{"stdout", "stdout"}, {"stderr", "stderr"}}};
}

// Opens `path` below `root` without following a link. The result is not valid unless it is a directory or a regular file.
net::Descriptor OpenWithoutLinks(const std::string& root, const std::string& path, int flags) {
  net::Descriptor at(::open(root.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC));
  for (size_t begin = 0; at.valid() && begin < path.size();) {
    const size_t end = std::min(path.find('/', begin), path.size());
    const int how = end == path.size() ? flags : O_RDONLY | O_DIRECTORY;
    at = net::Descriptor(::openat(at.fd(), path.substr(begin, end - begin).c_str(), how | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC));
    begin = end + 1;
  }
  struct stat info {};
  const bool is_plain =
      at.valid() && ::fstat(at.fd(), &info) == 0 && ((flags & O_DIRECTORY) != 0 ? S_ISDIR(info.st_mode) : S_ISREG(info.st_mode));
  return is_plain ? std::move(at) : net::Descriptor(-1);
}

uint64_t LogSize(const net::Descriptor& file) {
  return static_cast<uint64_t>(std::max<off_t>(0, ::lseek(file.fd(), 0, SEEK_END)));
}

uint64_t DroppedLogBytes(const net::Descriptor& file) {
  return static_cast<uint64_t>(std::max<off_t>(0, ::lseek(file.fd(), 0, SEEK_DATA)));
}

std::string ReadLogBytes(const net::Descriptor& file, uint64_t offset, size_t count) {
  std::string text(count, '\0');
  text.resize(static_cast<size_t>(std::max<ssize_t>(0, ::pread(file.fd(), text.data(), count, static_cast<off_t>(offset)))));
  return text;
}

void TrimLog(const net::Descriptor& file, uint64_t limit) {
  const uint64_t size = LogSize(file);
  if (size <= limit) return;
  const uint64_t drop = (size - limit) / kTrimUnit * kTrimUnit;
  if (drop <= DroppedLogBytes(file)) return;
  if (::fallocate(file.fd(), FALLOC_FL_PUNCH_HOLE | FALLOC_FL_KEEP_SIZE, 0, static_cast<off_t>(drop)) == 0) return;
  // On a file system without holes, the log starts again.
  if (::ftruncate(file.fd(), 0) != 0) LOG(WARNING) << "cannot limit the size of a task's log: " << std::strerror(errno);
}

Status WriteOwnerFile(const std::string& path, const std::string& user) {
  ::unlink(path.c_str());
  const net::Descriptor file(::open(path.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_CLOEXEC, 0600));
  const bool written = file.valid() && ::write(file.fd(), user.data(), user.size()) == static_cast<ssize_t>(user.size());
  return written ? storage::CheckClose(file.fd(), path) : FromErrno(errno, "cannot write " + path);
}

}  // namespace

std::optional<LogPiece> TaskLogs::Read(std::string_view id, std::string_view stream, size_t limit,
                                       std::optional<uint64_t> from) const {
  const LogPlace place = PlaceOfLogs(id);
  const auto log = std::ranges::find_if(place.logs, [stream](const auto& one) { return one.first == stream; });
  if (log == place.logs.end()) return std::nullopt;
  // The log moves from the first path to the second when its job is forgotten.
  for (const std::string& path : {place.directory + "/" + log->second, "logs/" + std::string(id) + "/" + log->first}) {
    const net::Descriptor file = OpenWithoutLinks(root_, path, O_RDONLY);
    if (!file.valid()) continue;
    for (;;) {
      const uint64_t dropped = DroppedLogBytes(file), size = std::max(dropped, LogSize(file));
      if (from && *from < dropped) return LogPiece{"", dropped};
      const uint64_t begin = from ? std::min(*from, size) : std::max(dropped, size - std::min<uint64_t>(size, limit));
      std::string text = ReadLogBytes(file, begin, static_cast<size_t>(std::min<uint64_t>(size - begin, limit)));
      // Bytes that were dropped meanwhile have been read as zeros.
      if (DroppedLogBytes(file) <= begin) return LogPiece{std::move(text), dropped};
    }
  }
  return std::nullopt;
}

Status TaskLogs::RecordOwner(const std::string& job, const std::string& user) const {
  return WriteOwnerFile(root_ + "/jobs/" + job + "/owner", user);
}

std::string TaskLogs::OwnerOf(std::string_view id) const {
  const LogPlace place = PlaceOfLogs(id);
  if (place.logs.empty()) return {};
  for (const std::string& path : {"jobs/" + place.job + "/owner", "logs/" + std::string(id) + "/owner"}) {
    const net::Descriptor file = OpenWithoutLinks(root_, path, O_RDONLY);
    if (file.valid()) return ReadLogBytes(file, 0, kMaxOwnerBytes);
  }
  return {};
}

void TaskLogs::Trim(std::string_view id, uint64_t limit) const {
  const LogPlace place = PlaceOfLogs(id);
  for (const auto& [name, file_name] : place.logs) {
    const net::Descriptor file = OpenWithoutLinks(root_, place.directory + "/" + file_name, O_RDWR);
    if (file.valid()) TrimLog(file, limit);
  }
}

void TaskLogs::Keep(const std::string& job, uint64_t limit) const {
  std::vector<std::string> ids{job};
  std::error_code error;
  for (std::filesystem::directory_iterator entry(root_ + "/jobs/" + job + "/attempts", error), end; !error && entry != end;
       entry.increment(error)) {
    std::string id = entry->path().filename().string();
    // A task could name a folder after an attempt of another job.
    if (id != job && PlaceOfLogs(id).job == job) ids.push_back(std::move(id));
  }
  for (const std::string& id : ids) {
    const LogPlace place = PlaceOfLogs(id);
    const net::Descriptor directory = OpenWithoutLinks(root_, place.directory, O_RDONLY | O_DIRECTORY);
    for (const auto& [name, file_name] : place.logs) {
      struct stat info {};
      if (::fstatat(directory.fd(), file_name.c_str(), &info, AT_SYMLINK_NOFOLLOW) != 0) continue;
      if (!S_ISREG(info.st_mode) || info.st_size == 0) continue;
      Trim(id, limit);
      const std::string kept = root_ + "/logs/" + id;
      std::filesystem::create_directories(kept, error);
      Status status = WriteOwnerFile(kept + "/owner", OwnerOf(id));
      if (status.ok() && ::renameat(directory.fd(), file_name.c_str(), AT_FDCWD, (kept + "/" + name).c_str()) != 0) {
        status = FromErrno(errno, "cannot move it to " + kept);
      }
      LOG_IF(WARNING, !status.ok()) << "cannot keep the log " << name << " of " << id << ": " << status;
    }
  }
}

void TaskLogs::Prune(std::chrono::milliseconds age) const {
  std::error_code error;
  const auto oldest = std::filesystem::file_time_type::clock::now() - age;
  for (std::filesystem::directory_iterator entry(root_ + "/logs", error), end; !error && entry != end; entry.increment(error)) {
    std::error_code skipped;
    const auto written = entry->last_write_time(skipped);
    if (!skipped && written < oldest) std::filesystem::remove_all(entry->path(), skipped);
  }
}

}  // namespace tusk::mr::tasktracker

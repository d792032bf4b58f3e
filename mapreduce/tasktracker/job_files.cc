#include "mapreduce/tasktracker/job_files.h"

#include <fcntl.h>
#include <glog/logging.h>
#include <sys/file.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <filesystem>
#include <fstream>
#include <vector>

#include "common/base/try.h"
#include "common/storage/private_files.h"
#include "mapreduce/tasktracker/host_mark.h"

namespace tusk::mr::tasktracker {
namespace {

namespace fs = std::filesystem;

Status FromError(const std::error_code& error, const std::string& what) {
  return error ? FromErrno(error.value(), what) : OkStatus();
}

Status MakeFolder(const std::string& path) {
  std::error_code error;
  fs::create_directories(path, error);
  return FromError(error, "cannot make the folder " + path);
}

// A task may have taken the permissions off its directories, and only root can delete those as they are.
void MakeTreeDeletable(const std::string& path) {
  std::error_code error, ignored;
  for (fs::recursive_directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error)) {
    if (fs::is_directory(entry->symlink_status(ignored))) fs::permissions(entry->path(), fs::perms::owner_all, ignored);
  }
}

Status RemoveTree(const std::string& path) {
  std::error_code error;
  fs::remove_all(path, error);
  if (error) {
    MakeTreeDeletable(path);
    fs::remove_all(path, error);
  }
  return FromError(error, "cannot delete " + path);
}

// A failing disk may end the list early. What is left out is deleted with its parent.
std::vector<std::string> NamesIn(const std::string& path) {
  std::vector<std::string> names;
  std::error_code error;
  for (fs::directory_iterator entry(path, error), end; !error && entry != end; entry.increment(error)) {
    names.push_back(entry->path().filename());
  }
  return names;
}

uint64_t DiskBytesOfTree(const std::string& path) {
  constexpr uint64_t kStatBlockBytes = 512;
  uint64_t bytes = 0;
  for (std::vector<std::string> left{path}; !left.empty();) {
    const std::string next = std::move(left.back());
    left.pop_back();
    struct stat info {};
    if (::lstat(next.c_str(), &info) != 0) continue;
    bytes += static_cast<uint64_t>(info.st_blocks) * kStatBlockBytes;
    if (!S_ISDIR(info.st_mode)) continue;
    for (const std::string& name : NamesIn(next)) left.push_back(storage::JoinPath(next, name));
  }
  return bytes;
}

Status ReplaceWithLink(const std::string& target, const std::string& link) {
  std::error_code error;
  fs::remove(link, error);
  fs::create_hard_link(target, link, error);
  return FromError(error, "cannot link " + target + " to " + link);
}

Status Write(const std::string& path, std::string_view bytes) {
  std::ofstream out(path, std::ios::binary | std::ios::trunc);
  out.write(bytes.data(), static_cast<std::streamsize>(bytes.size()));
  out.close();
  return out ? OkStatus() : IoError("cannot write " + path + "; is the disk full?");
}

}  // namespace

Result<std::unique_ptr<JobFiles>> JobFiles::Open(const std::string& root, uint64_t recycled_bytes, uint64_t log_bytes) {
  auto files = std::make_unique<JobFiles>(root, recycled_bytes, log_bytes);
  TUSK_TRY(files->Reset());
  return files;
}

Status JobFiles::Reset() {
  const storage::OwnEntries entries{.closed = {"cache", "epoch", "jobs", "lock", "logs", "spare"}};
  TUSK_TRY(storage::MakePrivateDirectory(root_, entries));
  const std::string lock = root_ + "/lock";
  lock_ = net::Descriptor();
  lock_ = net::Descriptor(::open(lock.c_str(), O_RDWR | O_CREAT | O_CLOEXEC, 0600));
  if (!lock_.valid()) return FromErrno(errno, "cannot open " + lock);
  if (::flock(lock_.fd(), LOCK_EX | LOCK_NB) != 0) {
    return AlreadyExists("another TaskTracker uses the folder " + root_ + "; stop it or set mapreduce.tasktracker_dir");
  }
  TUSK_ASSIGN(mark_prefix_, MarkPrefixOfLock(lock_.fd()));
  const std::vector<std::string> jobs = NamesIn(root_ + "/jobs");
  if (!jobs.empty()) KillProcessesWithMarkPrefix(mark_prefix_);
  for (const std::string& job : jobs) {
    if (IsJobId(job)) TUSK_TRY(ForgetJob(job));
  }
  for (const char* folder : {"/jobs", "/cache", "/spare"}) TUSK_TRY(RemoveTree(root_ + folder));
  for (const char* folder : {"/jobs", "/cache/sent", "/logs", "/spare"}) TUSK_TRY(MakeFolder(root_ + folder));
  // These have followed the umask, which is left as it is for the tasks.
  return storage::MakePrivateDirectory(root_, entries);
}

uint64_t JobFiles::MeasureAttempt(const AttemptId& id) const {
  const std::string job = JobFolder(id.task.job);
  return DiskBytesOfTree(AttemptFolder(id)) + DiskBytesOfTree(job + "/attempts/tmp") + DiskBytesOfTree(job + "/tmp");
}

// Another task of the job could put a link in the directory's place at any moment, so it is opened only once.
void JobFiles::DiscardAttempt(const AttemptId& id) const {
  const net::Descriptor folder(::open(AttemptFolder(id).c_str(), O_RDONLY | O_DIRECTORY | O_NOFOLLOW | O_CLOEXEC));
  if (!folder.valid()) return;
  const std::string opened = "/proc/self/fd/" + std::to_string(folder.fd()) + "/";
  std::error_code deleted_with_job;
  for (const std::string& name : NamesIn(opened)) {
    if (name != "stdout" && name != "stderr") fs::remove_all(opened + name, deleted_with_job);
  }
}

void JobFiles::DropSpares() const {
  for (const std::string& name : NamesIn(root_ + "/spare")) ::unlink((root_ + "/spare/" + name).c_str());
}

Status JobFiles::PrepareJob(const std::string& job, const std::string& binary, std::string_view spec) const {
  const std::string folder = JobFolder(job);
  for (const char* inner : {"/attempts", "/packs"}) TUSK_TRY(MakeFolder(folder + inner));
  TUSK_TRY(ReplaceWithLink(binary, folder + "/job.bin"));
  TUSK_TRY(Write(folder + "/job.spec.tmp", spec));
  std::error_code error;
  fs::rename(folder + "/job.spec.tmp", folder + "/job.spec", error);
  return FromError(error, "cannot write " + folder + "/job.spec");
}

Status JobFiles::AddSentFile(const std::string& job, const SentJobFile& file, const std::string& cached) const {
  const std::string path = file.PathIn(JobFolder(job));
  TUSK_TRY(MakeFolder(fs::path(path).parent_path()));
  return ReplaceWithLink(cached, path);
}

void JobFiles::SetPacked(const AttemptId& id, uint32_t pack, uint64_t begin) {
  const std::lock_guard lock(mutex_);
  packed_[id] = {pack, begin};
}

OutputPlace JobFiles::PlaceOf(const AttemptId& id) const {
  const std::lock_guard lock(mutex_);
  const auto found = packed_.find(id);
  if (found == packed_.end()) return {AttemptFolder(id) + "/" + std::string(kSegmentFile), 0};
  const auto [pack, begin] = found->second;
  return {JobFolder(id.task.job) + "/packs/" + std::to_string(pack) + ".seg", begin};
}

Status JobFiles::ForgetJob(const std::string& job) {
  if (!IsJobId(job)) return InvalidArgument("\"" + job + "\" is not a job id");
  const std::string folder = JobFolder(job);
  std::error_code error;
  {
    const std::lock_guard lock(mutex_);
    std::erase_if(packed_, [&job](const auto& entry) { return entry.first.task.job == job; });
  }
  for (const std::string& pack : NamesIn(folder + "/packs")) (void)spares_.GiveBack(storage::JoinPath(folder + "/packs", pack));
  for (const std::string& name : NamesIn(folder + "/attempts")) {
    const fs::path attempt = fs::path(folder) / "attempts" / name, output = attempt / kSegmentFile;
    // A task may have made a link to the directory of another job. What fails here is deleted below.
    if (!fs::is_symlink(attempt, error) && fs::exists(output, error)) (void)spares_.GiveBack(output);
  }
  logs_.Keep(job, log_bytes_);
  return RemoveTree(folder);
}

}  // namespace tusk::mr::tasktracker

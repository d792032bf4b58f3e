#include "mapreduce/jobtracker/staging.h"

#include <algorithm>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "mapreduce/client/staging_layout.h"
#include "mapreduce/protocol/ids.h"

namespace tusk::mr::jobtracker {
namespace {

constexpr uint16_t kListableByAll = 01777;

bool IsStagedName(std::string_view name) {
  return name == "bin" || name == "jobs" || name == "history" || name.starts_with("user-") || name.starts_with("between-") ||
         name.starts_with("replay-");
}

// Whether a directory of another user looks as clients leave it when they re-create it.
Result<bool> WasCreatedByClient(dfs::FileSystem& fs, const dfs::FileStatus& directory) {
  TUSK_ASSIGN(const auto entries, fs.List(directory.path));
  if (entries.empty()) return directory.mode == kDropBoxMode;
  return std::ranges::all_of(entries, [](const dfs::FileStatus& entry) { return IsStagedName(dfs::PathName(entry.path)); });
}

Status OpenSharedDirectory(dfs::FileSystem& fs, const std::string& path, uint16_t mode, bool is_top) {
  // It gets its mode with its name, so that it never refuses a client.
  if (is_top) TUSK_TRY(fs.Mkdirs(std::string(dfs::PathParent(path))));
  TUSK_TRY(fs.Mkdirs(path, true, dfs::NewMode{mode, mode}));
  TUSK_ASSIGN(const dfs::FileStatus status, fs.StatLink(path));
  const auto refusal = [&](const std::string& found) {
    return FailedPrecondition("cannot open " + path + " to all users: " + found + "; remove it, or choose another " +
                              "mapreduce.staging_dir");
  };
  if (!status.symlink.empty()) return refusal("it is a symbolic link to " + status.symlink);
  if (status.owner != UserOfFileSystem(fs)) {
    const Result<bool> is_ours = is_top ? WasCreatedByClient(fs, status) : Result<bool>(true);
    const Status taken = !is_ours.ok() ? is_ours.status()
                         : *is_ours    ? fs.SetOwner(path, UserOfFileSystem(fs), "")
                                       : Status(Code::kPermissionDenied, "it has other contents");
    if (taken.code() == Code::kPermissionDenied) {
      // The superuser creates the directory like this for a JobTracker that lacks the right.
      const bool is_open = status.mode == kListableByAll || status.mode == kDropBoxMode;
      return is_open ? OkStatus() : refusal("it belongs to " + status.owner);
    }
    TUSK_TRY(taken);
  }
  return status.mode == mode ? OkStatus() : fs.SetPermission(path, mode);
}

}  // namespace

Status OpenStagingToAll(dfs::FileSystem& fs, const std::string& staging) {
  // Programs of earlier releases store readable files under unguessable names in the first two, so these cannot be listed.
  TUSK_TRY(OpenSharedDirectory(fs, staging, kDropBoxMode, true));
  TUSK_TRY(OpenSharedDirectory(fs, staging + "/bin", kDropBoxMode, false));
  return OpenSharedDirectory(fs, staging + "/jobs", kListableByAll, false);
}

bool IsStagingIntact(dfs::FileSystem& fs, const std::string& staging) {
  const auto jobs = fs.StatLink(staging + "/jobs");
  return jobs.ok() && jobs->is_directory && jobs->mode == kListableByAll;
}

void DeleteAbandonedJobDirectories(dfs::FileSystem& fs, const std::string& staging,
                                   const std::function<bool(const std::string& job)>& is_abandoned) {
  const auto entries = fs.List(staging + "/jobs");
  if (!entries.ok()) return;
  for (const dfs::FileStatus& entry : *entries) {
    const std::string job(dfs::PathName(entry.path));
    if (!entry.is_directory || !IsJobId(job) || !is_abandoned(job) || entry.children != 0) continue;
    (void)fs.Delete(entry.path, false, dfs::Trash::kSkip);
  }
}

void DeleteLeftAttempts(dfs::FileSystem& fs, const std::string& staging, const std::string& job) {
  const std::string directory = staging + "/jobs/" + job;
  const auto entries = fs.List(directory);
  if (!entries.ok()) return;
  const std::string prefix = "attempt" + job.substr(job.find('_')) + "_";
  for (const dfs::FileStatus& entry : *entries) {
    if (dfs::PathName(entry.path).starts_with(prefix)) (void)fs.Delete(entry.path, true, dfs::Trash::kSkip);
  }
  (void)fs.Delete(directory, false, dfs::Trash::kSkip);
}

}  // namespace tusk::mr::jobtracker

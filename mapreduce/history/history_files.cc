#include "mapreduce/history/history_files.h"

#include <algorithm>
#include <tuple>

#include "common/base/random.h"
#include "common/base/try.h"
#include "dfs/client/atomic_file.h"
#include "dfs/client/expiry_time.h"
#include "dfs/protocol/path.h"
#include "mapreduce/history/record_json.h"

namespace tusk::mr::history {
namespace {

constexpr std::string_view kSuffix = ".jsonl";
constexpr std::string_view kPartial = "._COPYING_";
constexpr std::chrono::hours kPartialAge{1};  // longer than any write takes
constexpr uint64_t kMaxFileBytes = uint64_t{4} << 30;
constexpr size_t kMaxSummaryBytes = 4 << 20;
constexpr size_t kFirstRead = 16 << 10;  // holds most summaries
constexpr size_t kPieceBytes = 1 << 20;

// "job_12_0003" as two numbers of any length: longer is larger.
auto AgeKey(std::string_view job) {
  const size_t first = std::min(job.find('_') + 1, job.size());
  const size_t second = std::min(job.find('_', first), job.size());
  const std::string_view time = job.substr(first, second - first);
  const std::string_view number = job.substr(std::min(second + 1, job.size()));
  return std::tuple(time.size(), time, number.size(), number);
}

Status WithJob(const Status& status, const std::string& folder, const std::string& job) {
  if (status.code() != Code::kNotFound) return status.WithContext("the history of " + job);
  return NotFound("there is no history of " + job + " in " + folder + "; `tusk job list --all` shows the jobs that have one");
}

Result<std::vector<dfs::FileStatus>> FilesIn(dfs::FileSystem& fs, const std::string& folder) {
  auto files = fs.List(folder);
  if (files.status().code() == Code::kNotFound) return std::vector<dfs::FileStatus>();
  return files;
}

std::vector<KeptJob> RecordsAmong(const std::vector<dfs::FileStatus>& files) {
  std::vector<KeptJob> jobs;
  for (const dfs::FileStatus& file : files) {
    std::string_view name = dfs::PathName(file.path);
    if (file.is_directory || !name.ends_with(kSuffix)) continue;
    name.remove_suffix(kSuffix.size());
    if (IsJobId(name)) jobs.push_back({std::string(name), file.modified_ms});
  }
  std::sort(jobs.begin(), jobs.end(), [](const KeptJob& a, const KeptJob& b) { return IsOlder(a.id, b.id); });
  return jobs;
}

}  // namespace

bool IsOlder(std::string_view job, std::string_view other) { return AgeKey(job) < AgeKey(other); }

std::string FileOf(const std::string& folder, std::string_view job) {
  return folder + "/" + std::string(job) + std::string(kSuffix);
}

Status PrepareFolder(dfs::FileSystem& fs, const std::string& folder) {
  TUSK_TRY(fs.Mkdirs(folder, true, dfs::NewMode{0755, 0755}));
  TUSK_ASSIGN(const dfs::FileStatus status, fs.StatLink(folder));
  const auto refusal = [&](const std::string& found) {
    return FailedPrecondition("cannot keep the history of jobs in " + folder + ": " + found +
                              "; remove it, or choose another mapreduce.history_dir");
  };
  if (!status.symlink.empty()) return refusal("it is a symbolic link to " + status.symlink);
  if (status.owner != dfs::PathName(fs.HomeDirectory())) return refusal("it belongs to " + status.owner);
  return OkStatus();
}

Status WriteRecord(dfs::FileSystem& fs, const std::string& folder, const JobRecord& record) {
  return WriteRecord(fs, folder, record, [] { return std::vector<TaskRecord>(); });
}

Status WriteRecord(dfs::FileSystem& fs, const std::string& folder, const JobRecord& record, const TaskSource& more_tasks) {
  const std::string path = FileOf(folder, record.job.id), partial = dfs::CopyingName(path, SecureRandom64());
  const auto write = [&]() -> Status {
    // Parents that are created with the file would be as private as it is.
    const dfs::CreateOptions options{
        .overwrite = true, .create_parents = false, .bytes_follow = true, .mode = dfs::NewMode{0600, 0600}, .becomes = path};
    TUSK_ASSIGN(auto out, fs.Create(partial, options));
    // Only a superuser could give the file away, but its owner can add a reader. That happens before the file has its name.
    if (!record.job.user.empty() && record.job.user != out->file().owner) {
      TUSK_TRY(
          fs.ChangeAcl(partial, dfs::AclChange::kModify, {{dfs::AclScope::kAccess, dfs::AclType::kUser, record.job.user, 4}}));
    }
    std::string piece = JobLine(record.job);
    std::vector<TaskRecord> slice;
    for (const auto* tasks = &record.tasks; !tasks->empty(); tasks = &slice) {
      for (const TaskRecord& task : *tasks) {
        piece += TaskLine(task);
        if (piece.size() < kPieceBytes) continue;
        TUSK_TRY(out->Write(piece));
        piece.clear();
      }
      TUSK_ASSIGN(slice, more_tasks());
    }
    if (!piece.empty()) TUSK_TRY(out->Write(piece));
    return out->Close();
  };
  const Status written = write();
  if (!written.ok()) (void)fs.Delete(partial, false, dfs::Trash::kSkip);
  return written;
}

Result<JobRecord> ReadRecord(dfs::FileSystem& fs, const std::string& folder, const std::string& job) {
  if (!IsJobId(job)) return InvalidArgument("\"" + job.substr(0, 100) + "\" is not a job id; write it as job_1764000000_0001");
  const auto text = dfs::ReadWholeFile(fs, FileOf(folder, job), kMaxFileBytes);
  if (!text.ok()) return WithJob(text.status(), folder, job);
  auto record = ParseRecord(*text);
  if (!record.ok()) return record.status().WithContext(FileOf(folder, job));
  return record;
}

Result<JobSummary> ReadSummary(dfs::FileSystem& fs, const std::string& folder, const std::string& job) {
  if (!IsJobId(job)) return InvalidArgument("\"" + job.substr(0, 100) + "\" is not a job id; write it as job_1764000000_0001");
  auto file = fs.Open(FileOf(folder, job));
  if (!file.ok()) return WithJob(file.status(), folder, job);
  std::string text;
  for (size_t more = kFirstRead; text.size() < kMaxSummaryBytes; more = text.size()) {
    const size_t had = text.size();
    text.resize(had + more);
    TUSK_ASSIGN(const size_t got, (*file)->Read(std::as_writable_bytes(std::span(text).subspan(had))));
    text.resize(had + got);
    const size_t end = text.find('\n', had);
    if (end != std::string::npos) {
      auto summary = ParseJobLine(std::string_view(text).substr(0, end));
      if (!summary.ok()) return summary.status().WithContext(FileOf(folder, job));
      return summary;
    }
    if (got == 0) break;
  }
  return Corruption(FileOf(folder, job) + " has no whole first line");
}

Result<std::vector<KeptJob>> ListRecords(dfs::FileSystem& fs, const std::string& folder) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> files, FilesIn(fs, folder));
  return RecordsAmong(files);
}

Result<size_t> Prune(dfs::FileSystem& fs, const std::string& folder, const Limits& limits, int64_t local_ms) {
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> files, FilesIn(fs, folder));
  const std::vector<KeptJob> jobs = RecordsAmong(files);
  // Reading the NameNode's clock changes the namespace, so it is read only if this machine's clock finds something to delete.
  const bool has_old_files = std::ranges::any_of(files, [&](const dfs::FileStatus& file) {
    const std::chrono::milliseconds age(local_ms - file.modified_ms);
    return file.path.ends_with(kPartial) ? age > kPartialAge : age >= limits.age;
  });
  TUSK_ASSIGN(const int64_t now_ms, has_old_files ? dfs::ExpiryTime(fs, folder, local_ms) : Result<int64_t>(local_ms));
  const auto drop = [&fs](const std::string& path) {
    const Status deleted = try_internal::ToStatus(fs.Delete(path, false, dfs::Trash::kSkip));
    return deleted.code() == Code::kNotFound ? OkStatus() : deleted;
  };
  size_t dropped = 0;
  for (size_t i = 0; i < jobs.size(); ++i) {
    const bool too_many = jobs.size() - i > limits.jobs;
    if (!too_many && now_ms - jobs[i].written_ms < limits.age.count()) continue;
    TUSK_TRY(drop(FileOf(folder, jobs[i].id)));
    ++dropped;
  }
  for (const dfs::FileStatus& file : files) {
    const bool old = now_ms - file.modified_ms > std::chrono::milliseconds(kPartialAge).count();
    if (old && file.path.ends_with(kPartial)) TUSK_TRY(drop(file.path));
  }
  return dropped;
}

}  // namespace tusk::mr::history

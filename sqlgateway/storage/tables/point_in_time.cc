#include "sqlgateway/storage/tables/point_in_time.h"

#include <algorithm>
#include <chrono>
#include <thread>

#include "common/base/try.h"
#include "sqlgateway/storage/tables/log_reader.h"

namespace tusk::sql::tables {
namespace {

// An older unpublished entry is probably that of a process that was killed, and nobody waits for it.
constexpr int64_t kLongestCommitMillis = 5000;
constexpr std::chrono::milliseconds kPublishPause{5}, kClockTick{2};
constexpr int kMaxPublishPauses = 400;

// The names of unpublished entries sort before all versions.
Result<std::vector<LogFile>> ListUnpublished(dfs::FileSystem& fs, const std::string& folder) {
  constexpr uint32_t kPageEntries = 16;
  std::vector<LogFile> files;
  std::string after;
  for (bool more = true; more && after < "0";) {
    TUSK_ASSIGN(const dfs::ListPage page, fs.ListFrom(LogFolder(folder), after, kPageEntries));
    for (const dfs::FileStatus& status : page.entries) {
      after = status.path.substr(status.path.rfind('/') + 1);
      const LogName log = ParseLogName(after);
      if (log.kind == LogName::Kind::kUnfinished) files.push_back({log, after, status.modified_ms, status.inode});
    }
    more = page.more;
  }
  return files;
}

}  // namespace

VersionAtMoment FindVersionAt(const std::vector<LogFile>& files, int64_t moment_ms) {
  VersionAtMoment found;
  for (const LogFile& file : files) {
    const bool belongs = file.modified_ms <= moment_ms;
    if (file.log.kind == LogName::Kind::kUnfinished && belongs)
      found.unpublished_ms = std::max(found.unpublished_ms, file.modified_ms);
    if (file.log.kind != LogName::Kind::kCommit) continue;
    found.version = belongs ? file.log.version : file.log.version - 1;
    if (!belongs) break;
  }
  return found;
}

Result<int64_t> TakeMoment(dfs::FileSystem& fs, const std::string& scratch_path) {
  TUSK_TRY(fs.Mkdirs(scratch_path, false));
  const auto made = fs.Stat(scratch_path);
  // From here on, no entry gets the time of that directory any more.
  std::this_thread::sleep_for(kClockTick);
  TUSK_TRY(fs.Delete(scratch_path, false, dfs::Trash::kSkip).status());
  TUSK_TRY(made.status());
  return made->modified_ms;
}

Result<VersionAtMoment> ReadVersionAt(dfs::FileSystem& fs, const std::string& folder, int64_t newest, int64_t moment_ms) {
  int64_t unpublished_ms = 0;
  for (int pause = 0;; ++pause) {
    TUSK_ASSIGN(const std::vector<LogFile> unpublished, ListUnpublished(fs, folder));
    unpublished_ms = FindVersionAt(unpublished, moment_ms).unpublished_ms;
    if (unpublished_ms < moment_ms - kLongestCommitMillis || pause == kMaxPublishPauses) break;
    std::this_thread::sleep_for(kPublishPause);
  }
  // An entry can be older than the one before it, by the time that a commit takes. So the listing begins well before the moment.
  for (int64_t back = 16;; back *= 8) {
    const int64_t from = std::max<int64_t>(newest - back, 0);
    TUSK_ASSIGN(const std::vector<LogFile> files, ListLog(fs, folder, VersionPrefix(from)));
    const auto first = std::ranges::find(files, LogName::Kind::kCommit, [](const LogFile& file) { return file.log.kind; });
    if (first == files.end()) return VersionAtMoment{newest, unpublished_ms};
    const bool is_whole_log = from == 0 || first->log.version > from;
    if (is_whole_log || first->modified_ms < moment_ms - 12 * kLongestCommitMillis)
      return VersionAtMoment{FindVersionAt(files, moment_ms).version, unpublished_ms};
  }
}

}  // namespace tusk::sql::tables

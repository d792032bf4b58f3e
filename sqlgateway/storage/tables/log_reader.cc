#include "sqlgateway/storage/tables/log_reader.h"

#include <boost/json.hpp>

#include "common/base/try.h"
#include "sqlgateway/storage/tables/file_addresses.h"
#include "sqlgateway/storage/tables/path_text.h"

namespace tusk::sql::tables {

namespace {

constexpr uint64_t kMaxLogBytes = uint64_t{4} << 30;  // of one commit
constexpr uint64_t kMaxHintBytes = 1 << 20;           // it may hold a whole small checkpoint

// -1: there is none, or none that can be used.
int64_t CheckpointHint(dfs::FileSystem& fs, const std::string& folder) {
  const auto text = dfs::ReadWholeFile(fs, LogFolder(folder) + "/" + std::string(kLastCheckpoint), kMaxHintBytes);
  if (!text.ok()) return -1;
  boost::json::error_code error;
  const boost::json::value value = boost::json::parse(*text, error);
  const boost::json::value* version = error || !value.is_object() ? nullptr : value.get_object().if_contains("version");
  return version != nullptr && version->is_int64() && version->get_int64() >= 0 ? version->get_int64() : -1;
}

}  // namespace

Result<std::vector<LogFile>> ListLog(dfs::FileSystem& fs, const std::string& folder, const std::string& start_after) {
  std::vector<LogFile> files;
  std::string after = start_after;
  for (bool more = true; more;) {
    auto page = fs.ListFrom(LogFolder(folder), after, 0);
    if (!page.ok() && page.status().code() == Code::kNotFound)
      return NotFound(folder + " is no table: it has no folder _delta_log");
    if (!page.ok()) return page.status().WithContext("cannot list the log of " + folder);
    for (const dfs::FileStatus& status : page->entries) {
      after = status.path.substr(status.path.rfind('/') + 1);
      if (status.is_directory) continue;
      const LogName log = ParseLogName(after);
      if (log.kind != LogName::Kind::kOther) files.push_back({log, after, status.modified_ms, status.inode});
    }
    more = page->more;
  }
  return files;
}

Result<ListedPlan> PlanFromHint(dfs::FileSystem& fs, const std::string& folder, int64_t wanted) {
  const int64_t hint = CheckpointHint(fs, folder);
  if (hint >= 0 && hint <= wanted) {
    TUSK_ASSIGN(std::vector<LogFile> files, ListLog(fs, folder, VersionPrefix(hint)));
    auto plan = PlanRead(folder, files, -1, wanted);
    if (plan.ok()) return ListedPlan{std::move(files), std::move(plan).value()};
  }
  TUSK_ASSIGN(std::vector<LogFile> files, ListLog(fs, folder, ""));
  TUSK_ASSIGN(ReadPlan plan, PlanRead(folder, files, -1, wanted));
  return ListedPlan{std::move(files), std::move(plan)};
}

Result<std::string> ReadLogFile(dfs::FileSystem& fs, const std::string& folder, const std::string& name) {
  return dfs::ReadWholeFile(fs, LogFolder(folder) + "/" + name, kMaxLogBytes);
}

Result<CommitEntry> ReadCommitFile(dfs::FileSystem& fs, const std::string& folder, const std::string& name) {
  TUSK_ASSIGN(const std::string lines, ReadLogFile(fs, folder, name));
  return ReadCommit(lines, LogFolder(folder) + "/" + name);
}

Status ReadCheckpoint(dfs::FileSystem& fs, const std::string& folder, const CheckpointFormat& format,
                      const std::vector<std::string>& files, const TakeLines& take) {
  const auto read_parquet = [&](const std::vector<std::string>& paths) -> Result<std::string> {
    if (!format.read) return FailedPrecondition("nothing here can read the checkpoint " + paths.front());
    auto lines = format.read(paths);
    return lines.ok() ? std::move(lines) : lines.status().WithContext("cannot read the checkpoint " + paths.front());
  };
  std::vector<std::string> paths;
  for (const std::string& file : files) paths.push_back(LogFolder(folder) + "/" + file);
  const bool is_json = files.front().ends_with(".json");
  std::vector<Sidecar> sidecars;
  {
    TUSK_ASSIGN(std::string lines, is_json ? ReadLogFile(fs, folder, files.front()) : read_parquet(paths));
    TUSK_ASSIGN(sidecars, take(std::move(lines), paths.front()));
  }
  if (sidecars.empty()) return OkStatus();
  paths.clear();
  for (const Sidecar& sidecar : sidecars) {
    TUSK_TRY(CheckAddress(fs, sidecar.path));
    paths.push_back(AbsolutePath(LogFolder(folder) + "/" + std::string(kSidecars), sidecar.path));
  }
  TUSK_ASSIGN(std::string lines, read_parquet(paths));
  return take(std::move(lines), paths.front()).status();
}

}  // namespace tusk::sql::tables

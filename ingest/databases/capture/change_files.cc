#include "ingest/databases/capture/change_files.h"

#include <algorithm>
#include <vector>

#include "common/base/try.h"
#include "sqlgateway/storage/tables/checkpoint.h"
#include "sqlgateway/storage/tables/log_reader.h"

namespace tusk::databases::capture {

Status DeleteExpiredChangeFiles(dfs::FileSystem& files, const std::string& folder, const sql::tables::Metadata& metadata,
                                int64_t now_ms) {
  namespace tables = sql::tables;
  const std::string directory = folder + "/" + std::string(tables::kChangeDataDirectory);
  TUSK_ASSIGN(const bool has_feed, files.Exists(directory));
  if (!has_feed) return OkStatus();
  const int64_t kept_since_ms =
      now_ms - tables::IntervalSetting(metadata, "delta.deletedFileRetentionDuration", tables::kForeverMillis);
  TUSK_ASSIGN(const std::vector<tables::LogFile> log, tables::ListLog(files, folder, ""));
  int64_t expired_commit_ms = 0;
  for (const tables::LogFile& file : log) {
    if (file.log.kind == tables::LogName::Kind::kCommit && file.modified_ms < kept_since_ms)
      expired_commit_ms = std::max(expired_commit_ms, file.modified_ms);
  }
  TUSK_ASSIGN(const std::vector<dfs::FileStatus> feed, files.List(directory));
  for (const dfs::FileStatus& file : feed) {
    if (!file.is_directory && file.modified_ms < expired_commit_ms)
      TUSK_TRY(files.Delete(file.path, false, dfs::Trash::kSkip).status());
  }
  return OkStatus();
}

}  // namespace tusk::databases::capture

// The DFS as files of DuckDB, "dfs:///a/b".
//
// A file that is written appears when it is closed whole. Thread: any; UseFiles between statements.
#pragma once

#include <map>
#include <memory>
#include <mutex>
#include <string>
#include <string_view>

#include <duckdb/common/file_system.hpp>
#include "dfs/client/file_system.h"
#include "sqlgateway/execution/engine/scans/scan_notices.h"

namespace tusk::sql::engine {

// Whose files those of the statement at hand are; shared with DuckDB's file system.
struct FileSource {
  std::shared_ptr<dfs::FileSystem> files;
  mutable ScanNotices notices;

  // "dfs://NAME/..." is read with the rights of another user, by whom a query was lent it. Nobody can guess the name, and it means nothing after the query.
  struct DelegatedAccess {
    std::shared_ptr<dfs::FileSystem> files;
    std::string folder;
  };
  mutable std::mutex mutex;
  std::map<std::string, DelegatedAccess, std::less<>> loans;  // by name
  std::shared_ptr<dfs::FileSystem> FilesFor(std::string_view url) const;
  // Of a file that was lent: no symlink leads out of the folder. kPermissionDenied.
  Status CheckSymlinks(const std::string& url) const;
};

inline constexpr std::string_view kDfsScheme = "dfs://";

// A statement that closes all other doors.
std::string AllowDfsOnly();

duckdb::unique_ptr<duckdb::FileSystem> MakeDfsFiles(std::shared_ptr<const FileSource> source);

}  // namespace tusk::sql::engine

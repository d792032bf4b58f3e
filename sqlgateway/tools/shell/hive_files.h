// The local files of LOAD DATA LOCAL and INSERT OVERWRITE LOCAL DIRECTORY.
//
// Thread: main.
#pragma once

#include <libpq-fe.h>

#include <filesystem>
#include <string>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::shell {

// The path is a file, a directory or a pattern. Names that begin with a period or an underscore are no data.
Result<std::vector<std::filesystem::path>> FindFilesToLoad(const std::string& path);
// Sends the files as the data of COPY FROM STDIN (hive/upload.h), without ending it.
Status SendFilesToLoad(PGconn* connection, const std::vector<std::filesystem::path>& files);

// A local directory that gets the result of a query. It keeps its earlier result until Publish.
class LocalResult {
 public:
  LocalResult() = default;
  LocalResult(const LocalResult&) = delete;
  ~LocalResult();

  // Hive would delete whatever the directory has. This refuses a directory with anything but an earlier result.
  Status Open(const std::string& path);
  bool is_open() const { return file_ != nullptr; }
  Status Write(std::string_view bytes);
  Status Publish();

 private:
  std::filesystem::path directory_, temporary_;
  std::vector<std::filesystem::path> earlier_;
  FILE* file_ = nullptr;
};

}  // namespace tusk::sql::shell

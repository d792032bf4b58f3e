// Lists the files below a directory of the DFS, or below whatever matches a pattern, several times a second. While the
// NameNode reports no change, that takes no request.
//
// Names that begin with `_` or `.` and unfinished copies are left out, as for jobs. In a large tree, a directory without
// subdirectories or open files is listed again only when its modification time changes, or every few seconds.
//
// Errors: kNotFound: nothing has that name or matches the pattern.
// Thread: one.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "dfs/client/change_watch.h"
#include "dfs/client/file_system.h"

namespace tusk::stream {

class FileTree {
 public:
  FileTree(dfs::FileSystem* files, std::string path_or_pattern) : files_(*files), location_(std::move(path_or_pattern)) {}

  Result<std::vector<dfs::FileStatus>> List();
  // Makes the next List ask for every directory.
  void ForgetDirectories() {
    leaves_.clear();
    listing_.Invalidate();
  }

 private:
  struct Leaf {
    int64_t modified_ms = 0;
    uint32_t children = 0;
    // A change in the same millisecond as the last one would go unnoticed, so the directory must have been listed twice.
    bool is_settled = false;
    std::vector<dfs::FileStatus> files{};
  };
  struct Walk {
    std::vector<dfs::FileStatus> files{};
    std::set<uint64_t> visited{};
    std::map<uint64_t, Leaf> leaves{};
  };
  Result<std::vector<dfs::FileStatus>> ListAgain();
  Result<std::vector<dfs::FileStatus>> Match(const std::string& pattern);
  Status Add(const dfs::FileStatus& entry, Walk* walk);
  Status AddDirectory(const dfs::FileStatus& directory, Walk* walk);

  dfs::FileSystem& files_;
  const std::string location_;
  std::map<uint64_t, Leaf> leaves_;
  uint64_t listings_ = 0;
  dfs::Watched<std::vector<dfs::FileStatus>> listing_;
};

}  // namespace tusk::stream

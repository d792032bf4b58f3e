// Files that programs beside the tasks need (operators/program_node.h): sent to the cluster with the stream, or linked for a run in this process.
//
// Errors: kNotFound: there is no such local file.
// Thread: main.
#pragma once

#include <string>
#include <utility>
#include <vector>

#include "common/storage/temporary_files.h"
#include "dfs/client/file_system.h"

namespace tusk::stream {

// Arguments of the job, by which its tasks find them (mapreduce/hadoop_streaming/task_setup.h).
using SentFiles = std::vector<std::pair<std::string, std::string>>;
// Puts them into the DFS below `staging`, once per content.
Result<SentFiles> SendProgramFiles(dfs::FileSystem& fs, const std::string& staging, const std::vector<std::string>& files);

// A local folder with links to them, for as long as it lives.
class LinkedFiles {
 public:
  static Result<LinkedFiles> Make(const std::vector<std::string>& files);
  static Result<LinkedFiles> Bring(dfs::FileSystem& fs, const SentFiles& sent);
  const std::string& folder() const { return folder_; }  // empty: there are no files

 private:
  LinkedFiles() = default;
  Status MakeFolder();
  storage::TemporaryDirectory parent_;
  std::string folder_;
};

}  // namespace tusk::stream

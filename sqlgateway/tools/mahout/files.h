// The inputs and outputs of a job, in the DFS or on this machine.
//
// A path is local if it begins with file:, or if it has no scheme and `local_by_default` is set.
// Durability: an output directory is on disk and complete when it appears under its name.
// Thread: one.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "dfs/client/atomic_file.h"
#include "dfs/client/file_system.h"
#include "sqlgateway/tools/mahout/preference_text.h"

namespace tusk::sql::mahout {

class JobFiles {
 public:
  using Source = std::function<Status(const dfs::Sink&)>;

  JobFiles(const config::Config& config, bool local_by_default) : config_(config), local_by_default_(local_by_default) {}

  // `words` are files, directories or patterns, separated by commas. Compressed files are decompressed.
  Result<std::vector<Preference>> Read(const std::string& words, LineFormat format);
  Status CheckAbsent(const std::string& word);
  // Creates the directory with the files part-r-00000 and _SUCCESS.
  Status WriteOutput(const std::string& word, const Source& source);

 private:
  struct Place {
    bool local = false;
    std::string path;
  };

  Result<Place> Locate(const std::string& word);
  Result<std::vector<std::string>> ListFiles(const Place& place);

  const config::Config& config_;
  const bool local_by_default_;
  std::shared_ptr<dfs::FileSystem> dfs_;
};

}  // namespace tusk::sql::mahout

// Finds the erasure coding policies of many files with few requests: a file has that of its directory.
//
// Thread: one.
#pragma once

#include <string>

#include "dfs/client/file_system.h"

namespace tusk::dfs::shell {

class PolicyLookup {
 public:
  explicit PolicyLookup(FileSystem& fs) : fs_(fs) {}

  // With a NameNode of an earlier release, nothing has a policy.
  Result<ErasurePolicy> Of(const FileStatus& file);

 private:
  FileSystem& fs_;
  std::string directory_;
  ErasurePolicy policy_;
};

}  // namespace tusk::dfs::shell

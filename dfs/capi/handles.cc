#include "dfs/capi/handles.h"

#include "dfs/client/uri.h"
#include "dfs/protocol/user_path.h"

tusk::Result<std::string> hdfs_internal::Path(const char* word) {
  if (word == nullptr) return tusk::InvalidArgument("the path is NULL; name a file or directory");
  std::string directory;
  {
    std::lock_guard lock(mutex);
    directory = working_directory;
  }
  auto path = tusk::dfs::AbsolutePath(tusk::dfs::ClusterNamesOf(*fs), directory, word);
  if (path.ok() && path->size() > 1 && path->ends_with('/')) path->pop_back();
  return path;
}

namespace tusk::dfs::capi {

HandleTable<hdfs_internal>& Connections() {
  static auto* const table = new HandleTable<hdfs_internal>();
  return *table;
}

HandleTable<hdfsFile_internal>& OpenFiles() {
  static auto* const table = new HandleTable<hdfsFile_internal>();
  return *table;
}

}  // namespace tusk::dfs::capi

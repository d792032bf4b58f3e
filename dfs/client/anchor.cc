#include "dfs/client/anchor.h"

#include <utility>

#include "dfs/client/remote_file_system.h"

namespace tusk::dfs {

std::shared_ptr<FileSystem> Anchored(std::shared_ptr<FileSystem> files, Anchor anchor) {
  const auto* const remote = dynamic_cast<const RemoteFileSystem*>(files.get());
  if (remote == nullptr) return files;
  return std::make_shared<RemoteFileSystem>(*remote, std::move(anchor));
}

}  // namespace tusk::dfs

#include "dfs/client/conditional_delete.h"

#include "common/base/try.h"
#include "dfs/client/remote_file_system.h"
#include "dfs/protocol/atomic_change_wire.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs {

Status RemoteFileSystem::SendDelete(const std::string& path, const std::vector<PathCondition>& conditions) {
  TUSK_ASSIGN(const std::string normal, NormalizePath(path));
  return namenode().Change(kConditionalDelete, [&](auto request) {
    request.setPath(normal);
    auto sent = request.initConditions(static_cast<unsigned>(conditions.size()));
    for (unsigned i = 0; i < sent.size(); ++i) ToWire(conditions[i], sent[i]);
  });
}

Status DeleteIf(FileSystem& files, const std::string& path, const std::vector<PathCondition>& conditions) {
  auto* const remote = dynamic_cast<RemoteFileSystem*>(&files);
  if (remote == nullptr) return {Code::kUnimplemented, "cannot delete " + path + " with conditions: it is no file of a NameNode"};
  return remote->SendDelete(path, conditions);
}

}  // namespace tusk::dfs

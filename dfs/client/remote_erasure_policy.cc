#include "common/base/try.h"
#include "dfs/client/remote_file_system.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs {

Status RemoteFileSystem::SetErasurePolicy(const std::string& path, std::optional<ErasureCode> code) {
  TUSK_ASSIGN(const std::string normal, NormalizePath(path));
  return namenode().Change(kSetErasurePolicy, [&](auto request) {
    request.setPath(normal);
    if (code) request.setPolicy(Name(*code));
  });
}

Result<ErasurePolicy> RemoteFileSystem::GetErasurePolicy(const std::string& path) {
  TUSK_ASSIGN(const std::string normal, NormalizePath(path));
  return namenode().Ask(
      kGetErasurePolicy, [&](auto request) { request.setPath(normal); },
      [](auto reply) {
        return ErasurePolicy{FromWire(reply.getCode()), reply.getDirectory().cStr()};
      });
}

}  // namespace tusk::dfs

#include "dfs/shell/erasure/policy_lookup.h"

#include <utility>

#include "common/base/try.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::shell {

Result<ErasurePolicy> PolicyLookup::Of(const FileStatus& file) {
  std::string directory = file.is_directory ? file.path : std::string(PathParent(file.path));
  if (directory == directory_) return policy_;
  const Result<ErasurePolicy> found = fs_.GetErasurePolicy(directory);
  if (found.status().code() != Code::kUnimplemented) TUSK_TRY(found.status());
  policy_ = found.ok() ? *found : ErasurePolicy();
  directory_ = std::move(directory);
  return policy_;
}

}  // namespace tusk::dfs::shell

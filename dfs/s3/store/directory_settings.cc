#include "dfs/s3/store/directory_settings.h"

#include <algorithm>
#include <vector>

#include "common/base/try.h"
#include "dfs/protocol/atomic_change.h"
#include "dfs/s3/store/record.h"

namespace tusk::dfs::s3gateway {
namespace {

Result<bool> AskForSettings(FileSystem& files, FileSystem& own_files, const std::string& path) {
  // Only a superuser sees all attributes. A gateway that is none may not even be able to enter the bucket.
  Result<std::vector<std::string>> names = own_files.ListXattrs(path);
  if (names.status().code() == Code::kPermissionDenied) names = files.ListXattrs(path);
  TUSK_TRY(names.status());
  if (std::ranges::any_of(*names, [](const std::string& name) { return name != kRecordXattr; })) return true;
  TUSK_ASSIGN(const ErasurePolicy policy, files.GetErasurePolicy(path));
  if (policy.directory == path) return true;
  const Status allows_snapshots = files.Snapshots(path).status();
  if (allows_snapshots.code() == Code::kFailedPrecondition) return false;
  TUSK_TRY(allows_snapshots);
  return true;
}

}  // namespace

Result<bool> HasUnversionedSettings(FileSystem& files, FileSystem& own_files, const std::string& path) {
  Result<bool> has_settings = AskForSettings(files, own_files, path);
  if (has_settings.status().code() == Code::kNotFound) return FailedCondition(path);
  return has_settings;
}

}  // namespace tusk::dfs::s3gateway

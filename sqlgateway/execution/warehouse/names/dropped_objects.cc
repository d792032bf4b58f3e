#include "sqlgateway/execution/warehouse/names/dropped_objects.h"

#include <algorithm>
#include <cstdlib>
#include <iterator>

#include "common/base/try.h"
#include "dfs/protocol/path.h"
#include "sqlgateway/execution/warehouse/transactions/transaction.h"

namespace tusk::sql::warehouse {
namespace {

constexpr char kDroppedAttribute[] = "user.tusk.dropped";

Result<std::vector<dfs::FileStatus>> ListIfThere(dfs::FileSystem& files, const std::string& directory) {
  auto entries = files.List(directory);
  const bool is_absent = entries.status().code() == Code::kNotFound || entries.status().code() == Code::kNotADirectory;
  return is_absent ? std::vector<dfs::FileStatus>() : std::move(entries);
}

// The user also has the trash of each home directory that `tusk owned` has handed over.
Result<std::vector<dfs::FileStatus>> TrashCheckpoints(dfs::FileSystem& files) {
  const std::string own_home = files.HomeDirectory(), user(dfs::PathName(own_home));
  TUSK_ASSIGN(auto checkpoints, ListIfThere(files, dfs::JoinDfsPath(own_home, dfs::kTrashName)));
  const auto homes = ListIfThere(files, std::string(dfs::PathParent(own_home)));
  if (homes.status().code() == Code::kPermissionDenied) return checkpoints;
  TUSK_TRY(homes.status());
  for (const dfs::FileStatus& home : *homes) {
    if (home.owner != user || home.path == own_home || !home.is_directory) continue;
    const auto inherited = ListIfThere(files, dfs::JoinDfsPath(home.path, dfs::kTrashName));
    if (inherited.status().code() == Code::kPermissionDenied) continue;
    TUSK_TRY(inherited.status());
    std::ranges::copy_if(*inherited, std::back_inserter(checkpoints), [&user](const auto& one) { return one.owner == user; });
  }
  return checkpoints;
}

// A commit may have put a prefix before the name, and the trash the time after it.
bool MayHaveBeenNamed(const std::string& path, std::string_view name) {
  constexpr size_t kTimeDigits = 13;
  std::string_view now = dfs::PathName(path);
  if (IsHiddenPath(path)) now.remove_prefix(now.find('-', now.find('-') + 1) + 1);
  if (!now.starts_with(name)) return false;
  now.remove_prefix(name.size());
  return now.empty() || (now.size() >= kTimeDigits && now.find_first_not_of("-0123456789") == now.npos);
}

}  // namespace

Status MarkAsDropped(dfs::FileSystem& files, const std::string& path, const std::string& place, int64_t time_ms) {
  return files.SetXattr(path, {kDroppedAttribute, std::to_string(time_ms) + " " + place}, dfs::XattrWrite::kAny);
}

Result<std::vector<DroppedObject>> FindDropped(dfs::FileSystem& files, const std::string& place) {
  std::vector<DroppedObject> found;
  TUSK_ASSIGN(const auto checkpoints, TrashCheckpoints(files));
  for (const dfs::FileStatus& checkpoint : checkpoints) {
    TUSK_ASSIGN(const auto entries, ListIfThere(files, checkpoint.path + std::string(dfs::PathParent(place))));
    for (const dfs::FileStatus& entry : entries) {
      if (!entry.symlink.empty() || !MayHaveBeenNamed(entry.path, dfs::PathName(place))) continue;
      TUSK_ASSIGN(const std::vector<dfs::Xattr> attributes, files.GetXattrs(entry.path, {}));
      const auto mark = std::ranges::find(attributes, kDroppedAttribute, &dfs::Xattr::name);
      if (mark == attributes.end()) {
        found.push_back({entry});
      } else if (mark->value.ends_with(" " + place)) {
        found.push_back({entry, std::strtoll(mark->value.c_str(), nullptr, 10)});
      }
    }
  }
  std::ranges::sort(found, std::greater(), &DroppedObject::time_ms);
  return found;
}

Status PurgeDropped(dfs::FileSystem& files, const std::string& directory) {
  TUSK_ASSIGN(const auto checkpoints, TrashCheckpoints(files));
  for (const dfs::FileStatus& checkpoint : checkpoints)
    TUSK_TRY(files.Delete(checkpoint.path + directory, true, dfs::Trash::kSkip));
  return OkStatus();
}

}  // namespace tusk::sql::warehouse

#include "dfs/namenode/namespace/guards.h"

#include <algorithm>

#include "dfs/namenode/namespace/acl.h"
#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/protocol/directory_guard.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

std::optional<Inode> FindGuard(const View& view, const Inode& made) {
  const Inode parent = GetInode(view, made.parent);
  const Xattrs attributes = FindXattrs(view, made.parent, parent);
  const auto own = std::ranges::find(attributes, std::string(kGuardsAttribute) + "." + made.name, &Xattr::name);
  const auto shared = std::ranges::find(attributes, kGuardsAttribute, &Xattr::name);
  if (own == attributes.end() && shared == attributes.end()) return std::nullopt;
  const auto path = NormalizePath(own != attributes.end() ? own->value : shared->value + "/" + made.name);
  if (!path.ok()) return std::nullopt;
  Result<Found> guard = FindPath(view, *path, AtEnd::kLink);
  if (!guard.ok() || guard->inode.is_directory) return std::nullopt;
  const Xattrs marks = FindXattrs(view, guard->id, guard->inode);
  if (std::ranges::count(marks, kGuardAttribute, &Xattr::name) == 0) return std::nullopt;
  // A user must not be able to close the directories that others create in a place such as /tmp.
  if (guard->inode.owner != made.owner && GetInode(view, guard->inode.parent).owner != parent.owner) return std::nullopt;
  return std::move(guard->inode);
}

}  // namespace

void ApplyGuard(const View& view, Inode& made) {
  const std::optional<Inode> guard = FindGuard(view, made);
  if (!guard || (guard->mode & kRead) != 0) return;
  constexpr uint8_t kReadAndSearch = 5;
  // Without an inherited ACL, everybody would have had at least this.
  const auto common = static_cast<uint8_t>(made.acl.empty() ? made.mode & made.mode >> 3 & kReadAndSearch : 0);
  made.mode &= ~uint16_t{077};
  AclEntries readers;
  if (guard->owner != made.owner) readers.push_back({AclScope::kAccess, AclType::kUser, guard->owner, common});
  for (const AclEntry& entry : DecodeAcl(guard->acl)) {
    const bool reads = (entry.permission & guard->mode >> 3 & kRead) != 0;
    if (reads && !entry.name.empty() && entry.name != guard->owner)
      readers.push_back({AclScope::kAccess, entry.type, entry.name, common});
  }
  // If there are too many readers, the directory stays closed to them.
  if (common != 0 && !readers.empty()) (void)ChangeAcl(AclChange::kModify, readers, made.name, made).ok();
}

}  // namespace tusk::dfs::namenode

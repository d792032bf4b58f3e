// What delete does while there is a trash: the tree moves to the trash of who deletes it.
// The NameNode does it within the delete, and makes the user's home for it. So programs, WebHDFS and mounts have a trash too, and
// nothing is left half done.
#include <algorithm>

#include "dfs/namenode/ops/apply.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/trash.h"

namespace tusk::dfs::namenode {
namespace {

// The name with the number behind it, as HDFS tells names apart in the trash; a long name gives way to it.
std::string Numbered(std::string_view name, int64_t number) {
  const std::string suffix = std::to_string(number);
  size_t kept = std::min(name.size(), kMaxNameBytes - suffix.size());
  if (kept < name.size()) {
    while (kept > 0 && (static_cast<unsigned char>(name[kept]) & 0xC0) == 0x80) --kept;  // not within a character of UTF-8
  }
  return std::string(name.substr(0, kept)) + suffix;
}

}  // namespace

Status MoveToTrash(Transaction& tx, const EditContext& context, std::string_view path, InodeId doomed, std::string_view trash) {
  const auto refusal = [&](const std::string& why) {
    return FailedPrecondition("cannot move " + std::string(path) + " to the trash: " + why + "; delete it for good (-skipTrash)");
  };
  const std::string current = JoinDfsPath(trash, kCurrentTrash);
  if (trash.starts_with(std::string(path) + "/")) return refusal("it contains the trash");
  if (current.size() + path.size() > kMaxPathBytes) return refusal("its path there would be longer than 8000 bytes");

  InodeId directory = kRootInode;
  const std::string root_owner = GetInode(tx, kRootInode).owner;
  const Attributes shared{root_owner, 0755, context.time_ms, 0755};  // of /user
  const Attributes own{context.who.user, 0700, context.time_ms, 0700};
  for (const std::string_view name : PathComponents(current)) {
    const auto dirent = FindDirent(tx, directory, name);
    if (dirent && !dirent->is_directory) return refusal(FullPath(tx, dirent->inode) + " is a file");
    directory = dirent ? dirent->inode : AddDirectory(tx, directory, name, directory == kRootInode ? shared : own);
  }
  // Its old path; where a file of an earlier deletion has the name of a directory, that gets another.
  int64_t number = context.time_ms;
  for (const std::string_view name : PathComponents(PathParent(path))) {
    std::string chosen(name);
    auto dirent = FindDirent(tx, directory, chosen);
    while (dirent && !dirent->is_directory) dirent = FindDirent(tx, directory, chosen = Numbered(name, number++));
    directory = dirent ? dirent->inode : AddDirectory(tx, directory, chosen, own);
  }
  // A path through a symlink says nothing of where its tree lies.
  if (IsBelow(tx, directory, doomed)) return refusal("it contains the trash");
  const size_t levels = PathComponents(current).size() + PathComponents(path).size() + GetInode(tx, doomed).levels;
  if (levels > kMaxLevels) return refusal("its tree would be " + std::to_string(levels) + " levels deep there");
  std::string name(PathName(path));
  while (FindDirent(tx, directory, name)) name = Numbered(PathName(path), number++);
  Move(tx, doomed, directory, name, context.time_ms);
  return OkStatus();
}

}  // namespace tusk::dfs::namenode

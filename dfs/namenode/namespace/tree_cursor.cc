#include "dfs/namenode/namespace/tree_cursor.h"

namespace tusk::dfs::namenode {

std::optional<Dirent> TreeCursor::Next(const View& view) {
  Directory& directory = open_.back();
  const std::string after = directory.after.empty() ? std::string() : DirentKey(directory.inode, directory.after);
  std::optional<Dirent> next;
  view.Scan(DirentPrefix(directory.inode), after, [&](std::string_view key, std::string_view value) {
    next = DecodeDirent(value);
    directory.after = DirentName(key);
    return false;
  });
  if (!next) open_.pop_back();
  return next;
}

}  // namespace tusk::dfs::namenode

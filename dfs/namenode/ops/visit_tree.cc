// The rights to a tree's inner directories are checked before the entry, 1,000 at a time, because one entry must not hold the
// loop.
#include "dfs/namenode/ops/visit_tree.h"

#include <boost/asio/post.hpp>
#include <map>
#include <utility>
#include <vector>

#include "common/base/try.h"
#include "dfs/namenode/namespace/quota.h"
#include "dfs/protocol/path.h"
#include "dfs/protocol/trash.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kVisitedAtOnce = 1000;  // some milliseconds of the loop
constexpr size_t kNamesOfAScan = 20;     // so many take as long as to begin a scan
constexpr size_t kMaxCountedAtOnce = 100'000;

struct VisitedLevel {
  InodeId directory;
  bool visited = false;
  std::string after{};  // the last key seen
};

}  // namespace

Task<Status> VisitTree(Core& core, const View& view, InodeId top, TreeVisitor visitor) {
  std::vector<VisitedLevel> left{{top}};
  for (size_t seen = 0; !left.empty();) {
    if (seen >= kVisitedAtOnce) {
      seen = 0;
      co_await asio::post(core.context, asio::use_awaitable);
    }
    VisitedLevel level = std::move(left.back());
    left.pop_back();
    if (!std::exchange(level.visited, true)) {
      ++seen;
      const auto inode = FindInode(view, level.directory);
      if (!inode) continue;
      TUSK_CO_TRY(visitor.directory(level.directory, *inode));
      if (inode->children == 0) continue;
    }
    seen += kNamesOfAScan;
    std::vector<VisitedLevel> below;
    bool whole = true;
    Status visited;
    view.Scan(DirentPrefix(level.directory), level.after, [&](std::string_view key, std::string_view value) {
      if (++seen > kVisitedAtOnce) return whole = false;
      level.after = key;
      const auto dirent = DecodeDirent(value);
      if (dirent && dirent->is_directory) {
        below.push_back({dirent->inode});
      } else if (dirent && visitor.file) {
        visited = visitor.file(*dirent);
      }
      return visited.ok();
    });
    TUSK_CO_TRY(std::move(visited));
    if (!whole) left.push_back(std::move(level));
    left.insert(left.end(), std::make_move_iterator(below.begin()), std::make_move_iterator(below.end()));
  }
  co_return OkStatus();
}

Task<Status> CheckMayDeleteTree(Core& core, const Identity& who, std::string path) {
  if (who.superuser) co_return OkStatus();
  const View& view = core.state->view();
  TUSK_CO_ASSIGN(const Walk walk, WalkPath(view, path, AtEnd::kLink));
  if (!walk.exists() || !walk.last_is_directory() || walk.is_root()) co_return OkStatus();
  std::map<InodeId, Inode> sticky;  // Other users' sticky directories, from which only the caller's own names may go.
  const auto check_owner = [&](InodeId id, const Inode& inode) {
    const auto directory = sticky.find(inode.parent);
    if (directory == sticky.end() || inode.owner == who.user) return OkStatus();
    return CheckSticky(who, FullPath(view, id), directory->second, inode);
  };
  const auto check_file = [&](const Dirent& file) {
    const auto inode = sticky.empty() ? std::nullopt : FindInode(view, file.inode);
    return inode ? check_owner(file.inode, *inode) : OkStatus();
  };
  const auto check = [&](InodeId id, const Inode& directory) -> Status {
    constexpr uint8_t kEvery = kRead | kWrite | kExecute;
    TUSK_TRY(check_owner(id, directory));
    if ((directory.mode & kSticky) != 0 && directory.owner != who.user) sticky.emplace(id, directory);
    if (directory.children == 0 || Allows(who, directory, kEvery)) return OkStatus();
    return CheckAllows(who, FullPath(view, id), directory, kEvery);
  };
  TreeVisitor visitor{check, check_file};
  co_return co_await VisitTree(core, view, walk.inode(), std::move(visitor));
}

bool MovesIntoTrash(const View& view, std::string_view from, std::string_view to, bool exact) {
  const auto source = WalkPath(view, from, AtEnd::kLink);
  if (source.ok() && source->exists() && !source->last_is_directory()) return false;
  const auto target = WalkPath(view, to, AtEnd::kLink);
  if (!target.ok()) return IsInTrash(to);
  std::string path(target->path());
  if (!exact && target->exists() && target->last_is_directory()) path.append("/").append(PathName(from));
  if (path.empty()) return false;
  if (IsInTrash(path) || path == kHomes) return true;
  // A directory that becomes a home may bring a trash with it.
  return PathParent(path) == kHomes && source.ok() && source->exists() && FindDirent(view, source->inode(), kTrashName);
}

Task<Status> CheckCountedSoon(Core& core, std::string from, std::string to, std::string instead) {
  if (core.state->meta().quotas == 0) co_return OkStatus();
  const View& view = core.state->view();
  const auto source = WalkPath(view, from, AtEnd::kLink), target = WalkPath(view, to, AtEnd::kLink);
  // The operation itself will say what is wrong with them.
  if (!source.ok() || !target.ok() || !source->exists() || !source->last_is_directory() || source->is_root())
    co_return OkStatus();
  if (QuotasOf(view, source->parent()) == QuotasOf(view, target->inode())) co_return OkStatus();
  size_t steps = 0;
  const auto count = [&](size_t more) {
    if ((steps += more) <= kMaxCountedAtOnce) return OkStatus();
    return FailedPrecondition(from + " is too large a tree to come from under one quota to another at once; " + instead);
  };
  TreeVisitor visitor{[&](InodeId, const Inode& directory) { return count(directory.children == 0 ? 1 : kNamesOfAScan); },
                      [&](const Dirent&) { return count(1); }};
  co_return co_await VisitTree(core, view, source->inode(), std::move(visitor));
}

}  // namespace tusk::dfs::namenode

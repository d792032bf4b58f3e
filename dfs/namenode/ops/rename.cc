// rename. Exact and with overwrite it is POSIX's; else what exists is not replaced, and a directory takes the source in, as for
// `mv`. A symlink at the end of either path is meant itself. One key of the state moves, whatever lies below.
#include <algorithm>

#include "dfs/namenode/ops/operation.h"
#include "dfs/namenode/ops/visit_tree.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

// Whether `target` gives way to `source`.
Status CheckReplaceable(const Transaction& tx, const EditContext& context, const Walk& source, const Walk& target,
                        const std::string& path, bool exact) {
  if (!source.last_is_directory() && !target.last_is_directory()) {
    const auto holder = FindLease(tx, target.inode());
    if (!holder || holder->holder == context.client) return OkStatus();
    return Status(Code::kLeaseConflict, "another client is writing " + path + "; wait until that has ended");
  }
  if (!exact) return AlreadyExists(path + " exists; delete it first");
  if (!target.last_is_directory()) return Status(Code::kNotADirectory, path + " is a file; delete it first");
  if (!source.last_is_directory()) return Status(Code::kIsADirectory, path + " is a directory; choose a path in it");
  if (GetInode(tx, target.inode()).children > 0) {
    return Status(Code::kNotEmpty, path + " is a directory that is not empty; choose another path");
  }
  return CheckHasNoSnapshots(tx, target.inode(), path);
}

size_t LevelOf(const Walk& walk) { return static_cast<size_t>(std::count(walk.path().begin(), walk.path().end(), '/')); }

}  // namespace

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::RENAME> entry, Answer&) {
  const auto edit = entry.getRename();
  return ApplyRename(tx, context,
                     {BytesOf(edit.getFrom()), BytesOf(edit.getTo()), edit.getOverwrite(), edit.getExact(), edit.getInode()});
}

Status ApplyRename(Transaction& tx, const EditContext& context, const Renaming& renaming) {
  const std::string_view from = renaming.from, wanted = renaming.to;
  std::string to(wanted);
  const auto what = [&] { return "cannot rename " + std::string(from) + " to " + std::string(wanted) + ": "; };
  TUSK_ASSIGN(const Walk& source, WalkPath(tx, from, AtEnd::kLink));
  TUSK_TRY(CheckAccess(tx, context.who, from, {.parent = kWrite, .removal = true}));
  if (source.is_root()) return InvalidArgument(what() + "the root directory cannot be renamed");
  if (!source.exists()) return NotFound(what() + std::string(from) + " does not exist");
  TUSK_TRY(CheckNamed(source, from, renaming.inode));
  if (from == to) return OkStatus();

  TUSK_ASSIGN(Walk target, WalkPath(tx, to, AtEnd::kLink));
  if (target.exists() && target.inode() == source.inode()) return OkStatus();  // by another way, through symlinks
  if (target.exists() && target.last_is_directory() && !renaming.exact) {
    if (IsBelow(tx, target.inode(), source.inode()))
      return InvalidArgument(what() + "the target lies below the source; choose another place");
    to = JoinDfsPath(to, source.name());
    TUSK_ASSIGN(target, WalkPath(tx, to, AtEnd::kLink));
    if (target.exists() && target.inode() == source.inode()) return OkStatus();  // it lies there already
  }
  TUSK_TRY(CheckAccess(tx, context.who, to, {.parent = kWrite, .removal = true}));
  if (!target.parent_exists()) {
    return NotFound(what() + std::string(PathParent(to)) + " does not exist; make the directory first");
  }
  if (IsBelow(tx, target.parent(), source.inode()))
    return InvalidArgument(what() + "the target lies below the source; choose another place");
  if (to.size() > kMaxPathBytes) return InvalidArgument(what() + "the new path would be longer than 8000 bytes");
  const size_t levels = LevelOf(target) + GetInode(tx, source.inode()).levels;
  if (levels > kMaxLevels && LevelOf(target) > LevelOf(source)) {
    return InvalidArgument(what() + "its tree would be " + std::to_string(levels) + " levels deep there, and " +
                           std::to_string(kMaxLevels) + " are allowed; choose a shorter path");
  }
  if (target.exists()) {
    if (!renaming.overwrite) return AlreadyExists(what() + to + " exists; delete it first, or overwrite it");
    if (Status gives_way = CheckReplaceable(tx, context, source, target, to, renaming.exact); !gives_way.ok()) {
      return gives_way.WithMessage(what() + gives_way.message());
    }
    RemoveTree(tx, target.inode(), context.time_ms);
  }
  Move(tx, source.inode(), target.parent(), target.name(), context.time_ms);
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kRename> request, Reply<kRename>) {
  TUSK_CO_ASSIGN(const std::string from, NormalizePath(ToView(request.getFrom())));
  TUSK_CO_ASSIGN(const std::string to, NormalizePath(ToView(request.getTo())));
  if (request.getToTrash() || MovesIntoTrash(core.state->view(), from, to, request.getExact())) {
    TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
    TUSK_CO_TRY(co_await CheckMayDeleteTree(core, who, from));
  }
  TUSK_CO_TRY(co_await CheckCountedSoon(core, from, to, "move it in parts"));
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) -> Status {
    if (Status allowed = CheckNewPath(core, to, PathName(from)); !allowed.ok()) return allowed;
    auto rename = edit.initRename();
    rename.setFrom(DataOf(from));
    rename.setTo(DataOf(to));
    rename.setOverwrite(request.getOverwrite());
    rename.setExact(request.getExact());
    return OkStatus();
  }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

// create_symlink: a name that leads to another path. What is there is looked at when somebody follows it.
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::CREATE_SYMLINK> entry, Answer&) {
  const auto edit = entry.getCreateSymlink();
  const std::string_view path = BytesOf(edit.getPath());
  const std::string what = "cannot make the symbolic link " + std::string(path) + ": ";
  TUSK_ASSIGN(Walk walk, WalkPath(tx, path, AtEnd::kLink));
  TUSK_TRY(CheckAccess(tx, context.who, path, {.parent = kWrite, .at_end = AtEnd::kLink}));
  if (walk.exists()) return AlreadyExists(what + "something of this name exists; choose another path");
  if (!walk.parent_exists() && !edit.getCreateParents()) {
    return NotFound(what + std::string(PathParent(path)) + " does not exist; make the directory first");
  }
  AddMissingParents(tx, walk, {context.who.user, 0755, context.time_ms, 0777});
  AddSymlink(tx, walk.inode(), walk.name(), {context.who.user, 0777, context.time_ms}, BytesOf(edit.getTarget()));
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kCreateSymlink> request, Reply<kCreateSymlink>) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  TUSK_CO_TRY(CheckLinkTarget(ToView(request.getTarget())));
  TUSK_CO_TRY(CheckNewPath(core, path));
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
    auto link = edit.initCreateSymlink();
    link.setPath(DataOf(path));
    link.setTarget(DataOf(ToView(request.getTarget())));
    link.setCreateParents(request.getCreateParents());
    return OkStatus();
  }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

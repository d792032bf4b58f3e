// set_permission: the permission bits of a file or directory. Its owner may, and the superuser.
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {

Status ApplyMode(Transaction& tx, const Identity& who, std::string_view path, uint16_t mode) {
  TUSK_ASSIGN(Found found, FindAllowed(tx, who, path, {}));
  TUSK_TRY(CheckOwner(who, path, found.inode));
  found.inode.mode = mode & 07777;
  PutInode(tx, found.id, found.inode);
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SET_PERMISSION> entry, Answer&) {
  const auto edit = entry.getSetPermission();
  return ApplyMode(tx, context.who, BytesOf(edit.getPath()), edit.getMode());
}

Task<Status> Serve(Core& core, const CallContext&, Request<kSetPermission> request, Reply<kSetPermission>) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  if (request.getMode() > 07777) {
    co_return InvalidArgument("cannot set the permission of " + path + ": " + std::to_string(request.getMode()) +
                              " has other bits than 07777");
  }
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
    auto set = edit.initSetPermission();
    set.setPath(DataOf(path));
    set.setMode(request.getMode());
    return OkStatus();
  }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

// set_owner: the owner, for the superuser only, and the group, for the owner to one of their own.
#include "dfs/namenode/namespace/user_quota.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {

Status CheckOwnerName(std::string_view what, std::string_view name) {
  constexpr size_t kMaxOwnerNameBytes = 255;
  if (name.size() <= kMaxOwnerNameBytes && name.find_first_of(":/\n\0", 0, 4) == std::string_view::npos) return OkStatus();
  return InvalidArgument("\"" + std::string(name.substr(0, 80)) + "\" cannot be " + std::string(what) + ": at most " +
                         std::to_string(kMaxOwnerNameBytes) + " bytes, without : / and line ends");
}

Status ApplyOwner(Transaction& tx, const Identity& who, std::string_view path, std::string_view owner, std::string_view group) {
  TUSK_ASSIGN(Found found, FindAllowed(tx, who, path, {}));
  TUSK_TRY(CheckOwner(who, path, found.inode));
  if (!owner.empty() && owner != found.inode.owner) {
    TUSK_TRY(CheckSuperuser(who, "change the owner of " + std::string(path)));
  }
  if (!group.empty() && !who.superuser && !who.IsIn(group)) {
    return Status(Code::kPermissionDenied, "User " + std::string(who.user) + " does not belong to " + std::string(group));
  }
  if (!owner.empty() && owner != found.inode.owner) ChangeOwner(tx, found.id, found.inode, owner);
  if (!group.empty()) found.inode.group = group;
  PutInode(tx, found.id, found.inode);
  return OkStatus();
}

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SET_OWNER> entry, Answer&) {
  const auto edit = entry.getSetOwner();
  return ApplyOwner(tx, context.who, BytesOf(edit.getPath()), BytesOf(edit.getOwner()), BytesOf(edit.getGroup()));
}

Task<Status> Serve(Core& core, const CallContext&, Request<kSetOwner> request, Reply<kSetOwner>) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  const std::string_view owner = ToView(request.getOwner()), group = ToView(request.getGroup());
  TUSK_CO_TRY(CheckOwnerName("an owner", owner));
  TUSK_CO_TRY(CheckOwnerName("a group", group));
  if (owner.empty() && group.empty())
    co_return InvalidArgument("cannot change the owner of " + path + ": name an owner or a group");
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
    auto set = edit.initSetOwner();
    set.setPath(DataOf(path));
    set.setOwner(DataOf(owner));
    set.setGroup(DataOf(group));
    return OkStatus();
  }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

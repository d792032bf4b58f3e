// set_erasure_policy, get_erasure_policy. A policy is an extended attribute, so snapshots and backups have it too.
#include "dfs/namenode/namespace/stripes.h"
#include "dfs/namenode/namespace/xattrs.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {

Status CheckErasurePolicy(std::string_view path, const Inode& inode, std::string_view name) {
  if (inode.is_directory) return ParseErasurePolicy(name).status();
  return Status(Code::kNotADirectory,
                "cannot set the erasure coding policy of " + std::string(path) + ": it is a file; set it for a directory");
}

Status CheckPeersKnowErasureCoding(const Core& core) {
  TUSK_ASSIGN(const uint16_t level, core.peer_levels.CommonLevel(core.replication.addresses(), core.replication.own_address()));
  if (level >= kErasureCodingLevel) return OkStatus();
  return FailedPrecondition("a NameNode of the group runs a release without erasure coding; upgrade it first");
}

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SET_ERASURE_POLICY> entry, Answer&) {
  const auto edit = entry.getSetErasurePolicy();
  const std::string_view path = BytesOf(edit.getPath());
  const std::string_view name = BytesOf(edit.getPolicy());
  TUSK_ASSIGN(Found found, FindAllowed(tx, context.who, path, {.target = kWrite}));
  if ((found.inode.mode & kSticky) != 0) TUSK_TRY(CheckOwner(context.who, path, found.inode));
  Xattrs xattrs = FindXattrs(tx, found.id, found.inode);
  if (!name.empty()) {
    TUSK_TRY(CheckErasurePolicy(path, found.inode, name));
    TUSK_TRY(SetXattr(xattrs, {std::string(kErasurePolicyAttribute), std::string(name)}, XattrWrite::kAny));
  } else if (!RemoveXattr(xattrs, kErasurePolicyAttribute).ok()) {
    const InheritedPolicy above = ErasurePolicyOf(tx, found.id);
    const std::string remedy = above.directory == InodeId()
                                   ? ""
                                   : "; it inherits " + Name(above.code) + " from " + FullPath(tx, above.directory) +
                                         ", so remove it there, or set REPLICATION for a directory below";
    return FailedPrecondition(std::string(path) + " has no erasure coding policy of its own to remove" + remedy);
  }
  PutXattrs(tx, found.id, found.inode, xattrs);
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kSetErasurePolicy> request, Reply<kSetErasurePolicy>) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  std::string name;
  if (request.getPolicy().size() > 0) {
    TUSK_CO_ASSIGN(const ErasureCode code, ParseErasurePolicy(ToView(request.getPolicy())));
    name = Name(code);
  }
  TUSK_CO_TRY(CheckPeersKnowErasureCoding(core));
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
    auto set = edit.initSetErasurePolicy();
    set.setPath(DataOf(path));
    set.setPolicy(DataOf(name));
    return OkStatus();
  }));
  co_return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kGetErasurePolicy> request, Reply<kGetErasurePolicy> reply) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  const View& view = core.state->visible();
  TUSK_CO_ASSIGN(const Found found, FindAllowed(view, who, path, {}));
  const InheritedPolicy policy = ErasurePolicyOf(view, found.id);
  ToWire(policy.code, reply.initCode());
  if (policy.directory != InodeId()) reply.setDirectory(FullPath(view, policy.directory));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

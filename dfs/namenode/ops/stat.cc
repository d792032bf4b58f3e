#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/inode_path.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

// The errors name only `path`, because the caller may have no right to know where the inode is.
Result<Found> FindByInode(Core& core, const Identity& who, InodeId inode, const std::string& path, AtEnd at_end) {
  // What a snapshot has stays as long as the snapshot.
  if (core.state->snapshots().SeenIn(inode) != 0)
    return Status(Code::kPermissionDenied, path + " is in a snapshot; use its name");
  const View& view = core.state->view();
  const std::string name = FindInode(view, inode) ? FullPath(view, inode) : "";
  // In a deleted tree, the way up does not reach the root.
  if (!name.starts_with('/')) return NotFound(path + " does not exist");
  Result<Found> found = FindAllowed(core.state->visible(), who, name, {.at_end = at_end});
  if (found.ok()) return found;
  return Status(found.status().code(), "cannot get the status of " + path + ": " + std::string(CodeName(found.status().code())));
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kStat> request, Reply<kStat> reply) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
  const AtEnd at_end = request.getLink() ? AtEnd::kLink : AtEnd::kFollow;
  Result<Found> found = FindAllowed(core.state->visible(), who, path, {.at_end = at_end});
  const auto inode = found.ok() ? std::nullopt : InodeOfPath(path);
  if (inode) found = FindByInode(core, who, *inode, path, at_end);
  TUSK_CO_TRY(found.status());
  if (inode) reply.setLocation(FullPath(core.state->view(), *inode));
  TellStatus(core, found->id, found->inode, path, reply.initStatus());
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

// set_times: the times that listings show; of a symlink its own.
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::SET_TIMES> entry, Answer&) {
  const auto edit = entry.getSetTimes();
  TUSK_ASSIGN(Found found, FindAllowed(tx, context.who, BytesOf(edit.getPath()), {.target = kWrite, .at_end = AtEnd::kLink}));
  if (edit.getModifiedMs() >= 0) found.inode.modified_ms = edit.getModifiedMs();
  if (edit.getAccessedMs() >= 0) found.inode.accessed_ms = edit.getAccessedMs();
  PutInode(tx, found.id, found.inode);
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kSetTimes> request, Reply<kSetTimes>) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  TUSK_CO_TRY(co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
    auto set = edit.initSetTimes();
    set.setPath(DataOf(path));
    set.setModifiedMs(request.getModifiedMs());
    set.setAccessedMs(request.getAccessedMs());
    return OkStatus();
  }));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

// recover_lease: takes a file from its writer, or back from a writer that gives it up. The NameNode has the lease until DataNodes
// have agreed on the last block.
#include "dfs/namenode/file_recovery.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::BEGIN_RECOVERY> entry, Answer& answer) {
  const auto edit = entry.getBeginRecovery();
  const InodeId id(edit.getInode());
  auto inode = FindInode(tx, id);
  if (!inode || inode->is_directory) return NotFound("file " + std::to_string(id.value()) + " does not exist any more");
  const auto lease = FindLease(tx, id);
  answer.inode = id;
  if (!lease) return OkStatus();  // closed meanwhile
  const ClientId from{edit.getHolderHigh(), edit.getHolderLow()};
  if (from != ClientId() && lease->holder != from) {
    return Aborted(FullPath(tx, id) + " is being written by " + HolderName(*lease) + " now");
  }
  if (edit.getDiscard() && !lease->becomes.empty() && inode->parent != InodeId()) {
    RemoveTree(tx, id, context.time_ms);
    return OkStatus();
  }
  OpenFile file{id, std::move(*inode), {}};
  if (file.inode.block_count > 0) file.last = FindBlock(tx, id, file.inode.block_count - 1);
  if (!file.last || !file.last->under_construction) {
    CloseFile(tx, context, file);
    return OkStatus();
  }
  file.last->next_generation = Generation(tx.meta.next_generation++);
  PutBlock(tx, id, file.inode.block_count - 1, *file.last);
  if (!IsRecovery(lease->holder)) {
    EndLease(tx, id);
    GrantLease(tx, id, {kRecoveryHolder, lease->user, lease->host});
  }
  answer.block = {file.last->id, file.last->next_generation, file.last->length};
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext&, Request<kRecoverLease> request, Reply<kRecoverLease> reply) {
  const InodeId given_up(request.getInode());
  std::string path = "/";
  if (given_up == InodeId()) {
    TUSK_CO_ASSIGN(path, NormalizePath(ToView(request.getPath())));
  }
  std::optional<Answer> kept;
  TUSK_CO_TRY(Admit(core, request.getCaller(), kept));
  if (!kept && given_up != InodeId()) {
    const auto lease = FindLease(core.state->view(), given_up);
    if (!lease || lease->holder != ClientOf(request.getCaller())) {
      reply.setClosed(true);
      co_return OkStatus();
    }
  } else if (!kept) {
    TUSK_CO_ASSIGN(const Identity who, Identify(core, request.getCaller()));
    TUSK_CO_ASSIGN(const Found found, FindAllowed(core.state->view(), who, path, {.target = kWrite}));
    if (found.inode.is_directory) {
      co_return Status(Code::kIsADirectory, "cannot recover the lease of " + path + ": it is a directory; name a file");
    }
    const auto lease = FindLease(core.state->view(), found.id);
    if (!lease || IsRecovery(lease->holder)) {
      if (lease && request.getForce()) core.recoveries.Force(found.id);
      reply.setClosed(!lease);
      co_return OkStatus();
    }
  }
  TUSK_CO_ASSIGN(const Answer& answer, co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) -> Status {
                   auto recovery = edit.initBeginRecovery();
                   recovery.setInode(given_up.value());
                   recovery.setDiscard(given_up != InodeId());  // who asks for a path wants to see what is there
                   if (given_up != InodeId()) return OkStatus();
                   TUSK_ASSIGN(const Found found, FindPath(core.state->view(), path));
                   recovery.setInode(found.id.value());
                   return OkStatus();
                 }));
  reply.setClosed(answer.block.id == BlockId());
  if (!kept && answer.block.id != BlockId()) core.recoveries.Begun(core, answer.inode, answer.block.generation);
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

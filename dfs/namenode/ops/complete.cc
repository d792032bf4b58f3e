// complete: closes a file once DataNodes have reported enough replicas of each of its blocks.
#include <algorithm>

#include "dfs/namenode/ops/atomic_change.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::namenode {
namespace {

Status CheckNoOpenBlock(const View& view, const OpenFile& file) {
  if (!file.last || !file.last->under_construction) return OkStatus();
  return FailedPrecondition("cannot close " + FullPath(view, file.id) + ": its last block is still being written");
}

// The file takes the path that it was made for.
Status TakePath(Transaction& tx, const EditContext& context, const OpenFile& file, const Lease& lease) {
  const std::string path = FullPath(tx, file.id);
  TUSK_ASSIGN(const Walk& target, WalkPath(tx, lease.becomes, AtEnd::kLink));
  if (!target.parent_exists() || target.parent() != file.inode.parent) {  // into a trash, for example
    return NotFound("cannot make " + lease.becomes + ": what was written of it was moved to " + path + " meanwhile");
  }
  return ApplyRename(tx, context, {.from = path, .to = lease.becomes, .overwrite = lease.replaces, .exact = true});
}

}  // namespace

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::COMPLETE> entry, Answer& answer) {
  const auto edit = entry.getComplete();
  TUSK_ASSIGN(OpenFile && file, FindOpenFile(tx, InodeId(edit.getInode()), context.client));
  TUSK_TRY(CheckConditions(tx, context.who, edit.getConditions()));
  const Block last = FromEdit(edit.getBlock());
  if (last.id != BlockId()) {
    TUSK_TRY(CheckLastBlock(tx, file, last));
    FinishLastBlock(tx, file, last);
  } else {
    TUSK_TRY(CheckNoOpenBlock(tx, file));
  }
  const auto lease = FindLease(tx, file.id);
  CloseFile(tx, context, file);
  TUSK_TRY(ChangeAttributes(tx, context, edit.getAttributes()));
  answer.inode = file.id;
  answer.record = file.inode;
  if (!lease->becomes.empty()) {
    TUSK_TRY(TakePath(tx, context, file, *lease));
    answer.record = GetInode(tx, file.id);
  }
  return OkStatus();
}

namespace {

// Leaves the caller time to hear that it must ask again.
TimePoint WaitUntil(const Clock& clock, const CallContext& call) {
  const TimePoint now = clock.Now();
  const Duration left = call.deadline > now ? call.deadline - now : Duration(0);
  return now + left - std::min<Duration>(left / 4, std::chrono::seconds(1));
}

std::vector<BlockId> LackingBlocks(Core& core, const OpenFile& file, const Block& last) {
  std::vector<BlockId> lacking;
  if (file.inode.block_count == 0) return lacking;
  for (const BlockRecord& block : FileBlocks(core.state->view(), file.id)) {
    if (!core.blocks.HasEnough(block.id, &last)) lacking.push_back(block.id);
  }
  return lacking;
}

// Whether anything has to be looked at before the entry is written: applying it tells all the rest.
bool HasBlocks(Core& core, wire::CompleteRequest::Reader request) {
  if (request.getLast().getId() != 0) return true;
  const auto file = core.state->view().Look(InodeKey(InodeId(request.getInode())));
  return !file || ReadCount(*file) != 0;
}

// The blocks that must be reported first.
Result<std::vector<BlockId>> CheckComplete(Core& core, wire::CompleteRequest::Reader request) {
  const View& view = core.state->view();
  const Block last = FromRequest(request.getLast());
  TUSK_ASSIGN(const OpenFile& file, FindOpenFile(view, InodeId(request.getInode()), ClientOf(request.getCaller())));
  if (last.id != BlockId()) TUSK_TRY(CheckLastBlock(view, file, last));
  if (last.id == BlockId()) TUSK_TRY(CheckNoOpenBlock(view, file));
  return LackingBlocks(core, file, last);
}

Task<Status> WaitForReplicas(Core& core, const CallContext& call, wire::CompleteRequest::Reader request,
                             std::vector<BlockId> lacking) {
  std::optional<Answer> kept;
  TUSK_CO_TRY(Admit(core, request.getCaller(), kept));
  if (kept) co_return OkStatus();
  const Block last = FromRequest(request.getLast());
  std::function<bool()> ready = [&core, &lacking, &last] {
    while (!lacking.empty() && core.blocks.HasEnough(lacking.back(), &last)) lacking.pop_back();
    return lacking.empty();
  };
  co_return co_await core.waiters.Wait(lacking, ready, WaitUntil(core.clock, call));
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext& call, Request<kComplete> request, Reply<kComplete> reply) {
  const auto caller = request.getCaller();
  if (HasBlocks(core, request) && !core.state->HasAnswered(ClientOf(caller), caller.getSequence())) {
    TUSK_CO_ASSIGN(std::vector<BlockId> lacking, CheckComplete(core, request));
    if (!lacking.empty()) {
      TUSK_CO_TRY(co_await WaitForReplicas(core, call, request, std::move(lacking)));
    }
  }
  TUSK_CO_ASSIGN(const Answer& answer, co_await Mutate(core, caller, [&](edit::Edit::Builder edit) {
                   auto complete = edit.initComplete();
                   complete.setInode(request.getInode());
                   SetEditBlock(FromRequest(request.getLast()), complete.initBlock());
                   const bool is_atomic = request.hasConditions() || request.hasAttributes();
                   return is_atomic ? FillAtomicChange(core, request, complete) : OkStatus();
                 }));
  if (!answer.record) co_return Internal("the kept answer is not that of a complete; the client used one sequence number twice");
  const std::string path = FullPath(core.state->view(), answer.inode);
  StatusToWire(answer.inode, *answer.record, path, reply.initStatus());
  co_return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext& call, Request<kAtomicComplete> request, Reply<kAtomicComplete> reply) {
  return Serve(core, call, Request<kComplete>(request), reply);
}

}  // namespace tusk::dfs::namenode

// append: a closed file is under construction again, with a lease; its last block, when it is not full, goes on under a new
// generation. Until the writer's updatePipeline the old generation stays the valid one, so that a writer that dies before loses
// nothing. A member of a stripe never changes, so the next block begins after it.
#include "dfs/namenode/file_recovery.h"
#include "dfs/namenode/namespace/history.h"
#include "dfs/namenode/namespace/stripes.h"
#include "dfs/namenode/ops/inherit.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {
namespace {

// Whether the last block goes on. What a snapshot has of it stays as it is: then the next one begins.
bool HasRoom(const History& history, const OpenFile& file, bool aligned_only) {
  if (aligned_only && file.last && (file.inode.length - file.last->length) % file.inode.block_size != 0) return false;
  return file.last && file.last->length < file.inode.block_size && file.last->excess == 0 &&
         !history.NeedsBlock(file.id, file.inode, *file.last);
}

}  // namespace

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::APPEND> entry, Answer& answer) {
  const auto edit = entry.getAppend();
  const std::string_view path = BytesOf(edit.getPath());
  TUSK_ASSIGN(OpenFile file, FindClosedFile(tx, context.who, path, {.target = kWrite}, "append to"));
  answer.offset = file.inode.length;
  if (HasRoom(History(tx), file, edit.getAlignedOnly()) && !StripeOf(tx, *file.last)) {
    const Block seen = FromEdit(edit.getLast());
    if (seen.id != file.last->id || seen.generation != file.last->generation) {
      return Aborted("cannot append to " + std::string(path) + ": it has changed meanwhile; try again");
    }
    ReopenLastBlock(tx, file, edit.getNodes());
    answer.block = {file.last->id, file.last->next_generation, file.last->length};
    answer.offset -= file.last->length;
  }
  file.inode.under_construction = true;
  PutInode(tx, file.id, file.inode);
  GrantLease(tx, file.id, {context.client, std::string(context.who.user), std::string(context.host)});
  answer.inode = file.id;
  answer.record = file.inode;
  return OkStatus();
}

namespace {

Status FillAppend(Core& core, const std::string& path, bool aligned_only, edit::Append::Builder edit) {
  TUSK_ASSIGN(const OpenFile file, FindClosedFile(core.state->view(), {}, path, {}, "append to"));
  edit.setPath(DataOf(path));
  if (!HasRoom(core.state->history(), file, false)) return OkStatus();
  if (!HasRoom(core.state->history(), file, aligned_only)) {
    // The field has come with the same release.
    TUSK_ASSIGN(const bool is_understood, MayLogInheritance(core));
    edit.setAlignedOnly(is_understood);
    if (is_understood) return OkStatus();
  }
  const LocatedBlock located = core.blocks.locator.LocateToReopen(*file.last);
  if (core.blocks.blocks().StaysEncoded(file.last->id)) return OkStatus();
  if (located.locations.empty() || located.corrupt) {
    return Unavailable("cannot append to " + path + ": no DataNode that holds its last block is alive; see `tusk fsck " + path +
                       " -files -blocks -locations`");
  }
  TUSK_TRY(core.CheckHoldersAreKnown(located).WithContext("cannot append to " + path));
  SetEditBlock(located.block, edit.initLast());
  auto nodes = edit.initNodes(static_cast<unsigned>(located.locations.size()));
  for (unsigned i = 0; i < nodes.size(); ++i) nodes.set(i, located.locations[i].id.value());
  return OkStatus();
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext& call, Request<kAppend> request, Reply<kAppend> reply) {
  TUSK_CO_ASSIGN(const std::string path, NormalizePath(ToView(request.getPath())));
  TUSK_CO_TRY(CheckWriter(request.getCaller()));
  std::optional<Answer> kept;
  TUSK_CO_TRY(Admit(core, request.getCaller(), kept));
  if (!kept) TUSK_CO_TRY(CheckMayWrite(core, request.getCaller(), path));  // who may not need not learn who is writing it
  if (!kept && MayPreempt(core, path, ClientOf(request.getCaller()))) {
    TUSK_CO_TRY(co_await PreemptSilentWriter(core, path, ClientOf(request.getCaller())));
  }
  TUSK_CO_ASSIGN(const Answer& answer, co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
                   return FillAppend(core, path, request.getAlignedOnly(), edit.initAppend());
                 }));
  if (!answer.record) co_return Internal("the kept answer is not that of an append; the client used one sequence number twice");
  StatusToWire(answer.inode, *answer.record, path, reply.initStatus());
  if (answer.block.id == BlockId()) co_return OkStatus();
  // The generation that was valid before is in the state until the writer's updatePipeline, thus while this answer matters.
  TUSK_CO_ASSIGN(const OpenFile file, FindOpenFile(core.state->view(), answer.inode, ClientOf(request.getCaller())));
  if (!file.last || file.last->id != answer.block.id) co_return Aborted("the file has been written on since this append began");
  LocatedBlock located = core.blocks.locator.LocateOpen(*file.last, answer.offset, HostOf(request.getCaller(), call));
  if (located.locations.empty()) {
    // A repeated request after a restart: the append stands, and the nodes will register again.
    co_return Unavailable("cannot append to " + path +
                          " yet: no DataNode that holds its last block has registered with the NameNode; try again");
  }
  located.token = WriteToken(core, request.getCaller(), answer.block.id);
  ToWire(located, reply.initLast());
  reply.setGeneration(answer.block.generation.value());
  reply.setToken(AsData(located.token));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

// add_block: finishes the previous block and gives the next one, with the DataNodes of its pipeline.
// The DataNodes are written into the entry, because placement is random and looks at live nodes. Id and generation are drawn from
// the state when it is applied.
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/placement_hints.h"

namespace tusk::dfs::namenode {

Status Apply(Transaction& tx, const EditContext& context, EditOf<EditKind::ADD_BLOCK> entry, Answer& answer) {
  const auto edit = entry.getAddBlock();
  TUSK_ASSIGN(OpenFile file, FindOpenFile(tx, InodeId(edit.getInode()), context.client));
  const Block previous = FromEdit(edit.getPrevious());
  if (previous.id != BlockId()) {
    TUSK_TRY(CheckLastBlock(tx, file, previous));
    FinishLastBlock(tx, file, previous);
  } else if (file.last && file.last->under_construction) {
    return FailedPrecondition("cannot add a block to " + FullPath(tx, file.id) + ": its last one is still being written");
  }
  if (file.inode.block_count >= kMaxBlocksPerFile) {
    return ResourceExhausted("cannot add a block to " + FullPath(tx, file.id) + ": it has " + std::to_string(kMaxBlocksPerFile) +
                             " blocks, the most a file can have; use a larger block size");
  }
  AllocateBlock(tx, file.id, file.inode, file.inode.block_count++, edit.getTargets(), answer);
  file.inode.modified_ms = context.time_ms;
  PutInode(tx, file.id, file.inode);
  return OkStatus();
}

namespace {

Result<std::vector<DataNodeId>> ChooseBlockTargets(Core& core, const CallContext& call, wire::AddBlockRequest::Reader request,
                                                   const OpenFile& file) {
  const std::string_view host = HostOf(request.getCaller(), call);
  const auto choose = [&](std::vector<DataNodeId> exclude) {
    for (const uint64_t node : request.getExclude()) exclude.emplace_back(node);
    return core.blocks.targets.Choose(host, file.inode.replication, file.inode.block_size, exclude, {}, PolicyOf(core, file.id));
  };
  if (host == kAvoidWritersHost) {
    std::vector<DataNodeId> local;
    for (const NodeIndex node : core.blocks.nodes().OnHost(call.peer_host)) local.push_back(core.blocks.nodes()[node].info.id);
    auto remote = choose(std::move(local));
    if (remote.ok() && remote->size() == file.inode.replication) return remote;
  }
  return choose({});
}

Status FillAddBlock(Core& core, const CallContext& call, wire::AddBlockRequest::Reader request, edit::AddBlock::Builder edit) {
  TUSK_ASSIGN(const OpenFile file, FindOpenFile(core.state->view(), InodeId(request.getInode()), ClientOf(request.getCaller())));
  if (file.inode.block_count >= core.options.max_blocks_per_file) {
    return ResourceExhausted("cannot add a block to " + FullPath(core.state->view(), file.id) + ": it has " +
                             std::to_string(file.inode.block_count) + " blocks; at most " +
                             std::to_string(core.options.max_blocks_per_file) +
                             " are allowed here (dfs.max_blocks_per_file); write it with a larger block size");
  }
  TUSK_ASSIGN(const std::vector<DataNodeId> targets, ChooseBlockTargets(core, call, request, file));
  edit.setInode(request.getInode());
  SetEditBlock(FromRequest(request.getPrevious()), edit.initPrevious());
  SetTargets(targets, edit.initTargets(static_cast<unsigned>(targets.size())));
  return OkStatus();
}

}  // namespace

void SetTargets(const std::vector<DataNodeId>& nodes, capnp::List<uint64_t>::Builder out) {
  for (unsigned i = 0; i < nodes.size(); ++i) out.set(i, nodes[i].value());
}

Status TellAllocated(Core& core, wire::CallerId::Reader caller, InodeId file, const Answer& answer,
                     wire::LocatedBlock::Builder out) {
  LocatedBlock located{answer.block, answer.offset, core.blocks.nodes().Infos(answer.nodes), false};
  if (core.blocks.nodes().typed()) {
    const auto inode = FindInode(core.state->view(), file);
    core.blocks.targets.AssignStorage(PolicyOf(core, file), inode ? inode->block_size : 0, located.locations);
  }
  if (located.locations.empty()) {
    return AskAgain("the DataNodes chosen for the block have not registered again yet; ask again");
  }
  located.token = WriteToken(core, caller, answer.block.id);
  ToWire(located, out);
  return OkStatus();
}

Task<Status> Serve(Core& core, const CallContext& call, Request<kAddBlock> request, Reply<kAddBlock> reply) {
  TUSK_CO_ASSIGN(const Answer& answer, co_await Mutate(core, request.getCaller(), [&](edit::Edit::Builder edit) {
                   return FillAddBlock(core, call, request, edit.initAddBlock());
                 }));
  co_return TellAllocated(core, request.getCaller(), InodeId(request.getInode()), answer, reply.initLocated());
}

}  // namespace tusk::dfs::namenode

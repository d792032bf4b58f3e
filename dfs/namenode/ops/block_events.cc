// block_events: what has changed on a DataNode since it last said.
#include <algorithm>

#include "dfs/namenode/ops/datanode_calls.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::namenode {
namespace {

BlockEventKind KindOf(wire::BlockEventsRequest::Event::Kind kind) {
  switch (kind) {
    case wire::BlockEventsRequest::Event::Kind::RECEIVED: return BlockEventKind::kReceived;
    case wire::BlockEventsRequest::Event::Kind::DELETED: return BlockEventKind::kDeleted;
    case wire::BlockEventsRequest::Event::Kind::CORRUPT: break;
  }
  return BlockEventKind::kCorrupt;
}

uint64_t NewestOfEvents(wire::BlockEventsRequest::Reader request) {
  uint64_t newest = 0;
  for (const auto event : request.getEvents()) newest = std::max(newest, event.getBlock().getGeneration());
  return newest;
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kBlockEvents> request, Reply<kBlockEvents> reply) {
  const DataNodeId node(request.getNode());
  if (IsAheadOfLog(core, NewestOfEvents(request))) {
    core.blocks.Contact(node, request.getInstance());  // The node is alive, however long this member lags.
    TUSK_CO_TRY(co_await core.replication.CatchUp());
  }
  reply.setEpoch(EpochOfReplies(core));
  if (!core.blocks.Contact(node, request.getInstance())) {
    FillCommands(core, {NodeCommand{}}, reply.initCommands(1));
    co_return OkStatus();
  }
  if (!core.blocks.Takes(node, request.getMessage())) co_return OkStatus();
  std::vector<BlockEvent> events;
  events.reserve(request.getEvents().size());
  for (const auto event : request.getEvents()) {
    events.push_back({KindOf(event.getKind()), FromWire(event.getBlock())});
    events.back().block.storage = StorageTypeOf(event.getStorage());
  }
  core.blocks.Events(node, events);
  for (const auto block : request.getFailedCopies()) {
    core.blocks.copies.Failed(node, FromWire(block));
    core.erasure.encoder.NoteFailure(BlockId(block.getId()), node);
  }
  core.UpdateSafeMode();
  const auto commands = core.blocks.TakeCommands(node, core.safe_mode.allows_deletion());
  FillCommands(core, commands, reply.initCommands(static_cast<unsigned>(commands.size())));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

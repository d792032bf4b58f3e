// renew_lease: a writer is alive. The reply says which of its pipelines need other nodes.
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::namenode {

Task<Status> Serve(Core& core, const CallContext&, Request<kRenewLease> request, Reply<kRenewLease> reply) {
  core.leases.Renew(ClientOf(request.getCaller()), core.clock.Now());
  std::vector<PipelineRepair> repairs;
  for (const uint64_t block : request.getOpenBlocks()) {
    core.blocks.open_blocks.NoteWriterPolls(BlockId(block));
    if (auto repair = core.blocks.open_blocks.RepairFor(BlockId(block))) repairs.push_back(std::move(*repair));
  }
  auto list = reply.initRepairs(static_cast<unsigned>(repairs.size()));
  for (unsigned i = 0; i < list.size(); ++i) {
    ToWire(repairs[i].block, list[i].initBlock());
    SetTargets(repairs[i].failed, list[i].initFailed(static_cast<unsigned>(repairs[i].failed.size())));
    SetTargets(repairs[i].leaving, list[i].initLeaving(static_cast<unsigned>(repairs[i].leaving.size())));
    list[i].setAdditions(repairs[i].additions);
  }
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

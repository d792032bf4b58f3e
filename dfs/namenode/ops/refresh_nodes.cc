// refresh_nodes: reads anew which DataNodes may join and which are to be emptied.
//
// The leader reads its own files, and the other members get the lists through the log. An order of an operator (node_admin) stands beside them.
#include "common/runtime/worker_pool.h"
#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {

Task<Status> Serve(Core& core, const CallContext&, Request<kRefreshNodes> request, Reply<kRefreshNodes> reply) {
  TUSK_CO_TRY(CheckAdmin(core, request.getCaller(), "read the lists of DataNodes anew"));
  HostLists lists;
  WorkerPool pool({.name = "nn-hosts", .threads = 1, .queue_limit = 1});  // a disk may take its time
  Status read = co_await pool.Run([&core, &lists]() -> Status {
    TUSK_ASSIGN(lists, ReadHostLists(core.options.hosts_file, core.options.hosts_exclude_file));
    return OkStatus();
  });
  TUSK_CO_TRY(std::move(read));
  if (!core.leads()) co_return core.replication.NotLeader();
  core.SetHostLists(std::move(lists));
  TUSK_CO_TRY(co_await core.operator_state.Publish(OperatorState::kHostsPart, core.options.epoch));
  const NodeTable& nodes = core.blocks.nodes();
  uint32_t refused = 0, excluded = 0;
  for (size_t i = 0; i < nodes.size(); ++i) {
    const DataNodeInfo node = nodes[static_cast<NodeIndex>(i)].info;
    excluded += core.hosts.Excludes(node) ? 1 : 0;
    refused += core.hosts.Admits(node) ? 0 : 1;  // told at its next heartbeat
  }
  reply.setRefused(refused);
  reply.setExcluded(excluded);
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

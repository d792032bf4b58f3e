// register: a DataNode joins, or comes back. With the digest of what it holds it is asked only for what is not known here.
#include <glog/logging.h>

#include <algorithm>

#include "dfs/namenode/ops/datanode_calls.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::namenode {
namespace {

// A NameNode that never had a DataNode or a block was probably created by mistake, on a disk that is not mounted.
void SuspectLostDirectory(Core& core, const DataNodeInfo& foreign) {
  if (core.blocks.nodes().size() > 0 || core.state->meta().blocks > 0) return;
  core.safe_mode.EnterOnce("this file system is new and empty, but DataNode " + foreign.name +
                           " belongs to an existing cluster, so dfs.namenode_dir may be lost or not mounted; stop the NameNode "
                           "and mount or restore its directory (`tusk restore`), or run `tusk dfsadmin -safemode leave` to keep "
                           "the empty file system");
}

Status CheckMayJoin(Core& core, const DataNodeInfo& node, wire::RegisterRequest::Reader request) {
  if (request.getClusterId() != 0 && request.getClusterId() != core.options.cluster_id) {
    SuspectLostDirectory(core, node);
    return FailedPrecondition("DataNode " + node.name + " cannot join: its folder belongs to cluster " +
                              std::to_string(request.getClusterId()) + ", this is cluster " +
                              std::to_string(core.options.cluster_id) +
                              "; correct the DataNode's dfs.datanode_dir or dfs.namenode_address, or the NameNode's "
                              "dfs.namenode_dir");
  }
  if (node.id == DataNodeId() || node.host.empty() || node.data_port == 0) {
    return InvalidArgument("a DataNode without id, host or data port cannot join");
  }
  if (!core.leads() && !request.getReportsToAll()) {
    return FailedPrecondition("DataNode " + node.name +
                              " cannot join: this NameNode is a standby, and the DataNode's program works "
                              "with a single NameNode only; upgrade the DataNode");
  }
  if (!core.hosts.Admits(node)) {
    return FailedPrecondition("DataNode " + node.name + " (" + node.host + ":" + std::to_string(node.data_port) +
                              ") may not join: the file of dfs.hosts does not name it; add it there, then run `tusk dfsadmin "
                              "-refreshNodes`");
  }
  const Applicant applicant{node, request.getInstance(), request.getDirectory(), request.getClusterId() != 0,
                            request.getDeclaredNew()};
  const auto silence = 3 * std::max<std::chrono::milliseconds>(core.options.heartbeat_interval, std::chrono::seconds(1));
  return CheckNodeIdentity(core.blocks.nodes(), applicant, core.clock.Now() - silence);
}

// The node has obeyed a later run of another copy of this directory, and would ignore this NameNode. Which copy is the current
// one is decided by generation stamps, not by who was restarted more often.
Task<Status> OvertakeEpoch(Core& core, std::string node, uint64_t obeyed) {
  // A leader that has just been replaced sees a higher epoch too, and must not disturb its successor.
  TUSK_CO_TRY(co_await core.replication.CatchUp());
  if (!core.leads() || obeyed <= core.options.epoch) co_return OkStatus();
  LOG(WARNING) << "DataNode " << node << " has obeyed epoch " << obeyed << ", and this NameNode has epoch " << core.options.epoch
               << ": another copy of its directory was in use; it continues with epoch " << obeyed + 1;
  co_return co_await core.replication.RaiseTerm(obeyed);
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kRegister> request, Reply<kRegister> reply) {
  const DataNodeInfo node = FromWire(request.getNode());
  if (request.getClusterId() == core.options.cluster_id && IsAheadOfLog(core, request.getHighest().getGeneration())) {
    TUSK_CO_TRY(co_await core.replication.CatchUp());
  }
  if (!core.leads() && request.getClusterId() == 0 && request.getReportsToAll()) {
    // Only the leader is sure to know a node whose disk is not mounted, so the node must get its cluster id there.
    co_return Status(Code::kNotLeader,
                     "it is a standby, and only the leader admits a DataNode with new directories; if this lasts, "
                     "list all NameNodes in the DataNode's dfs.namenode_address");
  }
  if (const Status allowed = CheckMayJoin(core, node, request); !allowed.ok()) {
    if (core.refused.Add(node, allowed.message(), core.clock.Now())) LOG(WARNING) << allowed.message();
    co_return allowed;
  }
  core.refused.Remove(node);
  if (request.getClusterId() != 0) {
    core.blocks.history.Observe(FromWire(request.getHighest()), node.name);
    core.UpdateSafeMode();
    if (core.leads() && request.getEpoch() > core.options.epoch && request.getEpoch() < kMaxStamp) {
      TUSK_CO_TRY(co_await OvertakeEpoch(core, node.name, request.getEpoch()));
    }
  }
  core.blocks.standing.SetExcluded(node.id, core.hosts.Excludes(node));
  std::vector<uint64_t> digest;
  for (const uint64_t bucket : request.getDigest()) digest.push_back(bucket);
  TUSK_CO_ASSIGN(const ReportRequest wanted, core.blocks.Register(node, request.getInstance(), digest, request.getMessage()));
  if (request.getReportsToAll()) core.blocks.AwaitSettling(node.id);
  core.blocks.DescribeProgram(node.id, request.getVersion(), request.getStartedMs(), request.getDirectory(),
                              request.getDecodes());
  core.UpdateSafeMode();
  reply.setReportAll(wanted.all);
  auto buckets = reply.initReportBuckets(static_cast<unsigned>(wanted.buckets.size()));
  for (unsigned i = 0; i < wanted.buckets.size(); ++i) buckets.set(i, wanted.buckets[i]);
  reply.setClusterId(core.options.cluster_id);
  reply.setEpoch(EpochOfReplies(core));
  reply.setAddress(core.replication.own_address());
  core.tokens.Fill(reply.initKeys(static_cast<unsigned>(core.tokens.valid().size())));
  reply.setHeartbeatMs(static_cast<uint32_t>(core.options.heartbeat_interval.count()));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

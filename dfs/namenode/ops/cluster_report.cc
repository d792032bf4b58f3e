#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::namenode {
namespace {

using WireNode = wire::ClusterReportReply::Node;

WireNode::Admin WireAdmin(AdminState state) {
  switch (state) {
    case AdminState::kInService: break;
    case AdminState::kDecommissioning: return WireNode::Admin::DECOMMISSIONING;
    case AdminState::kDecommissioned: return WireNode::Admin::DECOMMISSIONED;
    case AdminState::kEnteringMaintenance: return WireNode::Admin::ENTERING_MAINTENANCE;
    case AdminState::kInMaintenance: return WireNode::Admin::IN_MAINTENANCE;
  }
  return WireNode::Admin::IN_SERVICE;
}

void FillAdmin(const Core& core, const Node& node, WireNode::Builder out) {
  out.setAdmin(WireAdmin(StateOf(node.order, node.admin_complete)));
  if (node.order == NodeOrder::kInService) return;
  const auto& orders = core.blocks.standing.admin_orders();
  if (const auto order = orders.find(node.info.id); order != orders.end()) out.setAdminUntilMs(order->second.until_ms);
  const bool is_starved = node.blocking.starved_blocks + node.blocking.starved_members > 0;
  out.setEstimateMs(node.admin_complete ? 0 : is_starved ? -1 : node.estimate.LeftMs());
  if (node.admin_complete) return;
  out.setBlocking(node.blocking.blocks + node.blocking.open);
  out.setBlockingBytes(node.blocking.bytes);
  std::string path;
  if (node.blocking.starved_blocks > 0 && FindInode(core.state->view(), node.blocking.starved_file)) {
    path = FullPath(core.state->view(), node.blocking.starved_file);
  }
  out.setBlockedBy(core.safe_mode.on() ? "the NameNode is in safe mode and copies nothing"
                                       : BlockedBy(node.blocking, path, core.blocks.nodes().in_service()));
}

void FillNode(const Core& core, NodeIndex index, WireNode::Builder out) {
  const Node& node = core.blocks.nodes()[index];
  ToWire(node.info, out.initNode());
  out.setState(node.live ? WireNode::State::LIVE : WireNode::State::DEAD);
  out.setCapacity(node.figures.capacity);
  out.setUsed(node.figures.used);
  out.setRemaining(node.figures.remaining);
  out.setBlocks(node.replicas.size());
  out.setLastContactMs(
      static_cast<uint64_t>(std::chrono::duration_cast<std::chrono::milliseconds>(core.clock.Now() - node.last_contact).count()));
  out.setTransfers(node.figures.transfers);
  out.setSlow(node.slow);
  out.setVersion(node.version);
  out.setStartedMs(node.started_ms);
  FillAdmin(core, node, out);
  auto folders = out.initFolders(static_cast<unsigned>(node.figures.folders.size()));
  for (unsigned i = 0; i < folders.size(); ++i) {
    const FolderFigures& folder = node.figures.folders[i];
    folders[i].setPath(folder.path);
    folders[i].setCapacity(folder.capacity);
    folders[i].setUsed(folder.used);
    folders[i].setRemaining(folder.remaining);
    folders[i].setFailed(folder.failed);
    folders[i].setSlow(folder.slow);
    folders[i].setStorage(static_cast<uint8_t>(folder.storage));
  }
}

void FillErasure(const ErasureReport& report, wire::ClusterReportReply::Erasure::Builder out) {
  out.setPolicies(report.policies);
  out.setStripes(report.stripes);
  out.setDataBytes(report.data_bytes);
  out.setParityBytes(report.parity_bytes);
  out.setDeletedBytes(report.deleted_bytes);
  out.setReplicatedBytes(report.replicated_bytes);
  out.setEncoding(report.encoding);
  out.setDissolving(report.dissolving);
  out.setDegraded(report.degraded);
  out.setLost(report.lost);
  out.setMargin(report.margin);
  out.setWaitingBytes(report.waiting_bytes);
  out.setCounting(report.is_counting);
  out.setObstacle(report.obstacle);
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kClusterReport>, Reply<kClusterReport> reply) {
  const std::vector<NodeIndex> listed = core.blocks.nodes().Listed();
  auto nodes = reply.initNodes(static_cast<unsigned>(listed.size()));
  for (unsigned i = 0; i < nodes.size(); ++i) FillNode(core, listed[i], nodes[i]);
  const auto& counts = core.blocks.blocks().counts();
  reply.setBlocks(core.state->meta().blocks);
  reply.setUnderReplicated(core.blocks.under_replicated());
  reply.setOverReplicated(counts.over);
  reply.setMissing(core.blocks.missing());
  reply.setCorruptReplicas(core.blocks.blocks().CorruptReplicas());
  reply.setPendingReplication(core.blocks.copies.planned());
  reply.setPendingDeletion(core.blocks.orders.Deletions());
  reply.setMoving(core.blocks.balancer.moves.size());
  reply.setFiles(core.state->meta().files);
  reply.setDirectories(core.state->meta().directories);
  reply.setOpenFiles(core.leases.files());
  reply.setSafeMode(core.safe_mode.on());
  reply.setSafeModeReason(core.safe_mode.reason());
  reply.setEpoch(core.options.epoch);
  FillErasure(core.erasure.Report(core), reply.initErasure());
  reply.setRackDependentStripes(counts.rack_dependent_stripes);
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

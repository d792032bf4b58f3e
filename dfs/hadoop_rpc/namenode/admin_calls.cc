// The calls of dfsadmin and haadmin, and the questions about features that Tusk lacks, whose true answer is "none".
#include <algorithm>
#include <array>

#include "common/base/clock.h"
#include "dfs/hadoop_rpc/block_messages.h"
#include "dfs/hadoop_rpc/namenode/handlers.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::hadoop {
namespace {

using ReportedNode = wire::ClusterReportReply::Node;

Task<Status> RunClusterReport(Call& call) {
  call.Begin(kClusterReport);
  return call.Run();
}

Task<Status> GetFsStats(Call& call, const proto::Empty&, proto::GetFsStatsResponse& response) {
  TUSK_CO_TRY(co_await RunClusterReport(call));
  const auto report = call.Reply(kClusterReport);
  uint64_t capacity = 0, used = 0, remaining = 0;
  for (const auto node : report.getNodes()) {
    if (node.getState() != ReportedNode::State::LIVE) continue;
    capacity += node.getCapacity();
    used += node.getUsed();
    remaining += node.getRemaining();
  }
  response.set_capacity(capacity);
  response.set_used(used);
  response.set_remaining(remaining);
  response.set_under_replicated(report.getUnderReplicated());
  response.set_corrupt_blocks(report.getCorruptReplicas());
  response.set_missing_blocks(report.getMissing());
  response.set_pending_deletion_blocks(report.getPendingDeletion());
  co_return OkStatus();
}

Task<Status> GetFsReplicatedBlockStats(Call& call, const proto::Empty&, proto::GetFsReplicatedBlockStatsResponse& response) {
  TUSK_CO_TRY(co_await RunClusterReport(call));
  const auto report = call.Reply(kClusterReport);
  response.set_low_redundancy(report.getUnderReplicated());
  response.set_corrupt_blocks(report.getCorruptReplicas());
  response.set_missing_blocks(report.getMissing());
  response.set_pending_deletion_blocks(report.getPendingDeletion());
  // The protocol requires these two, which Tusk does not count.
  response.set_missing_repl_one_blocks(0);
  response.set_blocks_in_future(0);
  co_return OkStatus();
}

// `type` is HDFS's DatanodeReportType.
Result<std::vector<ReportedNode::Reader>> SelectNodes(wire::ClusterReportReply::Reader report, int64_t type) {
  if (type < 1 || type > 6) return InvalidArgument("the type " + std::to_string(type) + " of DataNode report is unknown");
  std::vector<ReportedNode::Reader> selected;
  for (const auto node : report.getNodes()) {
    const bool live = node.getState() == ReportedNode::State::LIVE;
    const std::array matches = {true,
                                live,
                                !live,
                                node.getAdmin() == ReportedNode::Admin::DECOMMISSIONING,
                                node.getAdmin() == ReportedNode::Admin::ENTERING_MAINTENANCE,
                                node.getAdmin() == ReportedNode::Admin::IN_MAINTENANCE};
    if (matches[static_cast<size_t>(type - 1)]) selected.push_back(node);
  }
  return selected;
}

void FillNode(ReportedNode::Reader node, proto::DatanodeInfo& out) {
  ToProto(FromWire(node.getNode()), out);
  out.set_capacity(node.getCapacity());
  out.set_dfs_used(node.getUsed());
  out.set_block_pool_used(node.getUsed());
  out.set_remaining(node.getRemaining());
  out.set_non_dfs_used(node.getCapacity() - std::min(node.getCapacity(), node.getUsed() + node.getRemaining()));
  out.set_last_update(static_cast<uint64_t>(Clock::System().WallMillis()) - node.getLastContactMs());
  out.set_xceiver_count(node.getTransfers());
  out.set_admin_state(static_cast<proto::DatanodeInfo::AdminState>(node.getAdmin()));  // The numbers are the same.
  out.set_num_blocks(static_cast<uint32_t>(std::min<uint64_t>(node.getBlocks(), INT32_MAX)));
}

Task<Status> GetDatanodeReport(Call& call, const proto::NumberMessage& request, proto::GetDatanodeReportResponse& response) {
  TUSK_CO_TRY(co_await RunClusterReport(call));
  TUSK_CO_ASSIGN(const auto nodes, SelectNodes(call.Reply(kClusterReport), request.number()));
  for (const auto node : nodes) FillNode(node, *response.add_di());
  co_return OkStatus();
}

Task<Status> GetSlowDatanodeReport(Call& call, const proto::Empty&, proto::GetDatanodeReportResponse& response) {
  TUSK_CO_TRY(co_await RunClusterReport(call));
  for (const auto node : call.Reply(kClusterReport).getNodes()) {
    if (node.getSlow()) FillNode(node, *response.add_di());
  }
  co_return OkStatus();
}

Task<Status> GetDatanodeStorageReport(Call& call, const proto::NumberMessage& request,
                                      proto::GetDatanodeStorageReportResponse& response) {
  TUSK_CO_TRY(co_await RunClusterReport(call));
  TUSK_CO_ASSIGN(const auto nodes, SelectNodes(call.Reply(kClusterReport), request.number()));
  for (const auto node : nodes) {
    proto::DatanodeStorageReport& report = *response.add_datanode_storage_reports();
    FillNode(node, *report.mutable_datanode_info());
    for (const auto folder : node.getFolders()) {
      const std::string id = "DS-" + std::to_string(node.getNode().getId()) + "-" + std::to_string(report.storage_reports_size());
      proto::StorageReport& out = *report.add_storage_reports();
      out.set_storage_uuid(id);
      out.set_failed(folder.getFailed().size() > 0);
      out.set_capacity(folder.getCapacity());
      out.set_dfs_used(folder.getUsed());
      out.set_block_pool_used(folder.getUsed());
      out.set_remaining(folder.getRemaining());
      out.set_mount(StringOf(folder.getPath()));
      out.mutable_storage()->set_storage_uuid(id);
      out.mutable_storage()->set_storage_type(ToProto(StorageTypeOf(folder.getStorage())));
    }
  }
  co_return OkStatus();
}

Task<Status> SetSafeMode(Call& call, const proto::NumberMessage& request, proto::BoolResponse& response) {
  using Action = wire::SafeModeRequest::Action;
  // HDFS numbers them from 1. The last one is forceExit.
  static constexpr std::array kActions = {Action::LEAVE, Action::ENTER, Action::GET, Action::LEAVE};
  const auto index = static_cast<uint64_t>(request.number()) - 1;
  if (index >= kActions.size())
    co_return InvalidArgument("the safe mode action " + std::to_string(request.number()) + " is unknown");
  auto change = call.Begin(kSafeMode);
  change.setAction(kActions[index]);
  change.setForce(index + 1 == kActions.size());
  TUSK_CO_TRY(co_await call.Run());
  response.set_result(call.Reply(kSafeMode).getOn());
  co_return OkStatus();
}

Task<Status> SaveNamespace(Call& call, const proto::SaveNamespaceRequest& request, proto::BoolResponse& response) {
  response.set_result(!call.backend.HasRecentImage(request.time_window(), request.tx_gap()));
  if (response.result()) {
    call.Begin(kSaveNamespace);
  } else {
    call.Begin(kSettings);  // This changes nothing, and needs a superuser too.
  }
  return call.Run();
}

Task<Status> RefreshNodes(Call& call, const proto::Empty&, proto::Empty&) {
  call.Begin(kRefreshNodes);
  return call.Run();
}

Task<Status> SetBalancerBandwidth(Call& call, const proto::NumberMessage& request, proto::Empty&) {
  if (request.number() <= 0)
    return Finished(InvalidArgument("the balancer's bandwidth must be a positive number of bytes per second"));
  call.Begin(kBalancer).setBandwidth(static_cast<uint64_t>(request.number()));
  return call.Run();
}

// The client continues after the inode of the last entry, so a page is empty only at the end.
Task<Status> ListOpenFiles(Call& call, const proto::ListOpenFilesRequest& request, proto::ListOpenFilesResponse& response) {
  constexpr int32_t kAllOpenFiles = 1;
  if (request.types_size() > 0 && std::ranges::count(request.types(), kAllOpenFiles) == 0) {
    co_return Status(Code::kUnimplemented, "Tusk does not list open files by -blockingDecommission; see `tusk dfsadmin -report`");
  }
  response.set_has_more(true);
  for (uint64_t after = request.id(); response.has_more() && response.entries_size() == 0;) {
    auto list = call.Begin(kOpenFiles);
    list.setPath(call.Path(request.path()));
    list.setAfter(after);
    TUSK_CO_TRY(co_await call.Run());
    after = call.Reply(kOpenFiles).getLast();
    response.set_has_more(call.Reply(kOpenFiles).getMore());
    for (const auto file : call.Reply(kOpenFiles).getFiles()) {
      // A file that was deleted, and is only left in a snapshot, has no inode under its path.
      const InodeId inode = call.backend.InodeAt(StringOf(file.getPath()));
      if (inode == InodeId()) continue;
      proto::OpenFilesBatchResponse& out = *response.add_entries();
      out.set_id(inode.value());
      out.set_path(StringOf(file.getPath()));
      out.set_client_name(StringOf(file.getClient()));
      out.set_client_machine(StringOf(file.getHost()));
    }
  }
  co_return OkStatus();
}

Task<Status> GetServiceState(Call& call, const proto::Empty&, proto::GetServiceStatusResponse& response) {
  using Response = proto::GetServiceStatusResponse;
  switch (call.backend.role()) {
    case Backend::Role::kActive: response.set_state(Response::ACTIVE); break;
    case Backend::Role::kStandby: response.set_state(Response::STANDBY); break;
    case Backend::Role::kStarting: response.set_state(Response::INITIALIZING); break;
  }
  return Finished(OkStatus());
}

Task<Status> AnswerNone(Call&, const proto::Empty&, proto::Empty&) { return Finished(OkStatus()); }

Task<Status> AnswerEmptyPage(Call&, const proto::Empty&, proto::EmptyPage& response) {
  response.set_has_more(false);
  return Finished(OkStatus());
}

Task<Status> AnswerNoBlockGroups(Call&, const proto::Empty&, proto::GetFsECBlockGroupStatsResponse& response) {
  response.set_low_redundancy(0);
  response.set_corrupt_blocks(0);
  response.set_missing_blocks(0);
  response.set_blocks_in_future(0);
  response.set_pending_deletion_blocks(0);
  return Finished(OkStatus());
}

Handler OnAnyMember(Handler handler) {
  handler.needs_active = false;
  return handler;
}

}  // namespace

Handlers AdminHandlers() {
  return {{"getFsStats", Handle<GetFsStats>()},
          {"getFsReplicatedBlockStats", Handle<GetFsReplicatedBlockStats>()},
          {"getDatanodeReport", Handle<GetDatanodeReport>()},
          {"getSlowDatanodeReport", Handle<GetSlowDatanodeReport>()},
          {"getDatanodeStorageReport", Handle<GetDatanodeStorageReport>()},
          {"setSafeMode", Handle<SetSafeMode>()},
          {"saveNamespace", Handle<SaveNamespace>()},
          {"refreshNodes", Handle<RefreshNodes>()},
          {"setBalancerBandwidth", Handle<SetBalancerBandwidth>()},
          {"listOpenFiles", Handle<ListOpenFiles>()},
          {"getHAServiceState", OnAnyMember(Handle<GetServiceState>())},
          {"getEZForPath", Handle<AnswerNone>()},
          {"getErasureCodingPolicies", Handle<AnswerNone>()},
          {"getErasureCodingCodecs", Handle<AnswerNone>()},
          {"getFsECBlockGroupStats", Handle<AnswerNoBlockGroups>()},
          {"listEncryptionZones", Handle<AnswerEmptyPage>()},
          {"listCacheDirectives", Handle<AnswerEmptyPage>()},
          {"listCachePools", Handle<AnswerEmptyPage>()}};
}

Handlers HaServiceHandlers() { return {{"getServiceStatus", OnAnyMember(Handle<GetServiceState>())}}; }

}  // namespace tusk::dfs::hadoop

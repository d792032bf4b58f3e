// block_report: one page of the replicas of a DataNode, all or those of some buckets.
#include <algorithm>

#include "dfs/namenode/ops/datanode_calls.h"
#include "dfs/namenode/ops/operation.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::namenode {
namespace {

uint64_t NewestOfReport(wire::BlockReportRequest::Reader request) {
  uint64_t newest = 0;
  for (const auto replica : request.getReplicas()) newest = std::max(newest, replica.getGeneration());
  for (const auto replica : request.getUnfinished()) newest = std::max(newest, replica.getGeneration());
  return newest;
}

}  // namespace

Task<Status> Serve(Core& core, const CallContext&, Request<kBlockReport> request, Reply<kBlockReport> reply) {
  const DataNodeId node(request.getNode());
  if (IsAheadOfLog(core, NewestOfReport(request))) {
    core.blocks.Contact(node, request.getInstance());  // The node is alive, however long this member lags.
    TUSK_CO_TRY(co_await core.replication.CatchUp());
  }
  reply.setEpoch(EpochOfReplies(core));
  if (!core.blocks.Contact(node, request.getInstance())) {
    FillCommands(core, {NodeCommand{}}, reply.initCommands(1));
    co_return OkStatus();
  }
  if (!core.blocks.Takes(node, request.getMessage())) co_return OkStatus();
  ReportedPage page{.report = request.getReportId(), .page = request.getPage(), .last = request.getLastPage()};
  for (const uint16_t bucket : request.getBuckets()) page.buckets.push_back(bucket);
  page.replicas.reserve(request.getReplicas().size());
  for (const auto replica : request.getReplicas()) page.replicas.push_back(FromWire(replica));
  const std::string_view storages = AsView(request.getStorages());
  for (size_t i = 0; i < std::min(storages.size(), page.replicas.size()); ++i) {
    page.replicas[i].storage = StorageTypeOf(static_cast<uint8_t>(storages[i]));
  }
  for (const auto replica : request.getUnfinished()) page.unfinished.push_back(FromWire(replica));
  TUSK_CO_TRY(core.blocks.ReportPage(node, std::move(page), !core.safe_mode.on()));
  core.UpdateSafeMode();
  const auto commands = core.blocks.TakeCommands(node, core.safe_mode.allows_deletion());
  FillCommands(core, commands, reply.initCommands(static_cast<unsigned>(commands.size())));
  co_return OkStatus();
}

}  // namespace tusk::dfs::namenode

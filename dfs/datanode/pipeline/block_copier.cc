// The target receives a copy as it receives a write, so a copy is as durable.
#include "dfs/datanode/pipeline/block_copier.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/fault/rare_branch.h"
#include "dfs/datanode/pipeline/block_sender.h"
#include "dfs/datanode/pipeline/copy_stream.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/store/meta_file.h"

namespace tusk::dfs::datanode {
namespace {

Status CopyPackets(PipelineContext& context, CopyStream& stream, ReplicaReader& replica, const CopyRate& rate) {
  const uint32_t chunk = replica.chunk_bytes();
  const uint64_t length = replica.block().length;
  const uint64_t step = PieceBytes(rate, chunk, kMaxPacketBytes);
  const auto buffer = context.buffers.Take();
  for (uint64_t at = 0;;) {
    const uint64_t n = std::min(step, length - at);
    const auto crcs = buffer.bytes().first(4 * ChunkCount(n, chunk));
    const auto payload = buffer.bytes().subspan(crcs.size(), n);
    Status intact = replica.ReadChecksums(at / chunk, crcs);
    if (intact.ok()) intact = replica.ReadData(at, payload);
    if (intact.ok()) intact = VerifyChunks(payload, at, chunk, crcs);
    if (!intact.ok()) {
      if (intact.code() == Code::kCorruption) {
        context.metrics.checksum_errors.Increment();
        context.store.ReportDamage(replica.block());
      }
      if (intact.code() == Code::kIoError) context.store.Suspect(replica.block());
      return intact;
    }
    context.pacer.Pace(n, rate);
    TUSK_TRY(stream.Send(crcs, payload));
    at += n;
    if (at == length) return stream.Finish();
  }
}

Status CopyFrom(PipelineContext& context, ReplicaReader& replica, const std::vector<DataNodeInfo>& targets,
                std::string_view token, const CopyRate& rate) {
  std::vector<DataNodeInfo> left = targets;
  Downstream::Outcome down;
  Status complaint;  // of a target that was left out
  while (true) {
    down = CopyStream::SetUp(context, replica.block(), replica.chunk_bytes(), left, token, rate);
    if (down.status.ok()) break;
    const bool there_already = down.status.code() == Code::kAlreadyExists;
    if (!there_already) complaint = down.status;
    // One target that has the block, or is gone, does not keep it from the others.
    if (std::erase_if(left, [&](const DataNodeInfo& node) { return node.id.value() == down.failed_node; }) == 0)
      return down.status;
    if (left.empty()) return complaint;
  }
  TUSK_TRY(down.connection->socket().SetTimeout(context.timeout));
  CopyStream stream(context, std::move(down.connection), replica.block().length);
  TUSK_TRY(CopyPackets(context, stream, replica, rate));
  return complaint;
}

}  // namespace

Status CopyBlock(PipelineContext& context, const Block& block, const std::vector<DataNodeInfo>& targets, std::string_view token,
                 const CopyRate& rate) {
  if (context.store.StateOf(block.id) != ReplicaState::kFinalized) {
    return NotFound("cannot copy block " + std::to_string(block.id.value()) + ": it is not complete on this DataNode");
  }
  return CopyStoppedBlock(context, block, targets, token, rate);
}

Status CopyStoppedBlock(PipelineContext& context, const Block& block, const std::vector<DataNodeInfo>& targets,
                        std::string_view token, const CopyRate& rate) {
  if (targets.empty()) return InvalidArgument("a copy without a target");
  TUSK_ASSIGN(auto replica, context.store.OpenForRead(block.id, block.generation));
  // The copy is finalized, and so would decide a recovery.
  if (replica.block().length < block.length)
    return FailedPrecondition(BlockName(block) + " has lost bytes since the copy was ordered");
  return CopyFrom(context, replica, targets, token, rate);
}

Status CopyBegunBlock(PipelineContext& context, const Block& block, const std::vector<DataNodeInfo>& targets,
                      std::string_view token) {
  if (targets.empty()) return InvalidArgument("a copy without a target");
  TUSK_ASSIGN(auto replica, OpenForClient(context, block));
  // A recovery that failed at another node may have raised the generation here. But if the writer has given up on this request
  // and gone on, the copy would be a short, finalized replica of the current generation, and would decide a lease recovery.
  if (block.generation != Generation() && replica.block().generation > block.generation) {
    TUSK_ASSIGN(const BlockStore::Participant now, context.store.Look(block.id));
    if (now.has_writer || now.length > block.length) {
      fault::Reached<"a writer's request for a copy comes late">();
      return Aborted("cannot copy " + BlockName(block) + ": its pipeline has gone on since the copy was asked for");
    }
  }
  TUSK_TRY(replica.Shorten(block.length));
  return CopyFrom(context, replica, targets, token, {});
}

}  // namespace tusk::dfs::datanode

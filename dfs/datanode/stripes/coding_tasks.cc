#include "dfs/datanode/stripes/coding_tasks.h"

#include <algorithm>
#include <numeric>
#include <utility>

#include "common/base/try.h"
#include "common/fault/rare_branch.h"
#include "common/storage/crc32c.h"
#include "dfs/datanode/pipeline/copy_stream.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/stripes/decoded_block.h"
#include "dfs/datanode/stripes/stripe_reader.h"

namespace tusk::dfs::datanode {
namespace {

constexpr uint64_t kCodedPieceBytes = 256 << 10;

// One buffer for each member that is computed.
struct CodedPieces {
  CodedPieces(size_t count, size_t bytes) : memory(count * bytes) {
    for (size_t i = 0; i < count; ++i) each.push_back(&memory[i * bytes]);
  }
  std::vector<std::byte> memory;
  std::vector<std::byte*> each;
};

std::vector<size_t> MembersBetween(size_t first, size_t end) {
  std::vector<size_t> members(end - first);
  std::iota(members.begin(), members.end(), first);
  return members;
}

// What a member's node has stored as the checksum of the whole block.
Result<BlockSums> StoredSums(PipelineContext& context, const StripeLayout::Member& member) {
  Status failure = Unavailable("no live DataNode has it");
  for (const DataNodeInfo& node : member.nodes) {
    auto sums = AskBlockSums(context.stripes->connections(true), node, member.block, member.token, false);
    if (sums.ok() && sums->generation == member.block.generation) return sums;
    failure = sums.ok() ? Aborted("it has changed") : sums.status();
  }
  return failure.WithContext("cannot get the checksum of " + BlockName(member.block));
}

// Reads a stored or decoded replica from its first to its last byte.
Status ForEachPiece(PipelineContext& context, ReplicaReader& replica,
                    const std::function<Status(uint64_t, std::span<const std::byte>, std::span<const std::byte>)>& take) {
  const uint32_t chunk = replica.chunk_bytes();
  const uint64_t step = PieceBytes({}, chunk, kMaxPacketBytes);
  const auto buffer = context.buffers.Take();
  for (uint64_t at = 0; at < replica.block().length; at += step) {
    const uint64_t bytes = std::min(step, replica.block().length - at);
    const auto crcs = buffer.bytes().first(4 * ChunkCount(bytes, chunk));
    const auto data = buffer.bytes().subspan(crcs.size(), bytes);
    TUSK_TRY(replica.ReadChecksums(at / chunk, crcs));
    TUSK_TRY(replica.ReadData(at, data));
    TUSK_TRY(take(at, data, crcs));
  }
  return OkStatus();
}

// Verifies each chunk, and the whole against the stripe's record.
Status CheckMember(PipelineContext& context, ReplicaReader& replica, const StripeLayout::Member& member) {
  uint32_t crc = 0;
  TUSK_TRY(ForEachPiece(context, replica, [&](uint64_t at, auto data, auto crcs) {
    crc = storage::Crc32c(data, crc);
    return VerifyChunks(data, at, replica.chunk_bytes(), crcs);
  }));
  if (replica.block().length == member.block.length && crc == member.crc32c) return OkStatus();
  return Corruption(BlockName(member.block) + " does not have its recorded checksum");
}

// A reader may have blamed a replica that is intact. Returns true if so; it is then reported as received.
bool ClearIfIntact(PipelineContext& context, const StripeLayout::Member& member) {
  auto stored = context.store.OpenForRead(member.block.id, member.block.generation);
  if (!stored.ok() || !CheckMember(context, *stored, member).ok()) return false;
  const auto no_source = [](uint64_t, std::span<std::byte>) { return Unavailable("it was intact a moment ago"); };
  return context.store.Repair(member.block, ReplicaState::kFinalized, no_source).ok();
}

}  // namespace

Status EncodeStripe(PipelineContext& context, const StripeLayout& layout, const CopyRate& rate) {
  const ErasureCode code = layout.code;
  const uint32_t chunk = context.chunk_bytes;
  std::vector<CopyStream> streams;
  for (const StripeLayout::Member& parity : std::span(layout.members).subspan(code.data)) {
    if (parity.nodes.empty()) return InvalidArgument("a parity block without a target");
    Downstream::Outcome down = CopyStream::SetUp(context, parity.block, chunk, parity.nodes, parity.token, {});
    TUSK_TRY(down.status.WithContext("cannot send parity to " + parity.nodes.front().name));
    TUSK_TRY(down.connection->socket().SetTimeout(context.timeout));
    streams.emplace_back(context, std::move(down.connection), parity.block.length);
  }
  StripeReader reader(context, layout,
                      {MembersBetween(0, code.data), MembersBetween(code.data, code.members()), layout.length(), rate});
  const uint64_t step = PieceBytes({rate.bytes_per_second / code.data}, chunk, kCodedPieceBytes);
  const CodedPieces pieces(code.parity, std::clamp<uint64_t>(layout.length(), 1, step));
  for (uint64_t at = 0; at < layout.length(); at += step) {
    const size_t bytes = std::min(step, layout.length() - at);
    TUSK_TRY(reader.Read(at, bytes, pieces.each));
    for (size_t i = 0; i < streams.size(); ++i) {
      const std::span<std::byte> parity(pieces.each[i], bytes);
      std::vector<std::byte> crcs = ComputeChunks(parity, at, chunk);
      TUSK_TRY(streams[i].Send(crcs, parity));
    }
  }
  for (CopyStream& stream : streams) TUSK_TRY(stream.Finish());
  for (size_t i = 0; i < code.data; ++i)
    context.metrics.encoded_bytes.Increment(static_cast<double>(layout.members[i].block.length));
  return OkStatus();
}

Status VerifyStripe(PipelineContext& context, const StripeLayout& layout, const CopyRate& rate) {
  const ErasureCode code = layout.code;
  std::vector<uint32_t> crcs(code.members());
  bool has_zero_padding = true;
  const auto add = [&](size_t member, uint64_t offset, std::span<const std::byte> bytes) {
    const uint64_t length = layout.members[member].block.length;
    const size_t stored = std::min<uint64_t>(bytes.size(), length - std::min(offset, length));
    crcs[member] = storage::Crc32c(bytes.first(stored), crcs[member]);
    has_zero_padding =
        has_zero_padding && std::ranges::count(bytes.subspan(stored), std::byte{0}) == std::ssize(bytes.subspan(stored));
  };
  const std::vector<size_t> decoded = MembersBetween(0, code.parity);
  StripeReader reader(context, layout, {MembersBetween(code.parity, code.members()), decoded, layout.length(), rate, add});
  const CodedPieces pieces(decoded.size(), std::clamp<uint64_t>(layout.length(), 1, kCodedPieceBytes));
  for (uint64_t at = 0; at < layout.length(); at += kCodedPieceBytes) {
    const size_t bytes = std::min(kCodedPieceBytes, layout.length() - at);
    TUSK_TRY(reader.Read(at, bytes, pieces.each));
    for (const size_t member : decoded) add(member, at, {pieces.each[member], bytes});
  }
  std::vector<BlockSums> stored;
  for (const StripeLayout::Member& member : layout.members) {
    TUSK_ASSIGN(const BlockSums sums, StoredSums(context, member));
    stored.push_back(sums);
  }
  if (!has_zero_padding || !std::ranges::equal(crcs, stored, {}, {}, &BlockSums::crc32c)) {
    context.metrics.checksum_errors.Increment();
    return Corruption("the parity does not give the data blocks back; the memory of a DataNode may be faulty");
  }
  return context.stripes->Commit(layout.id(), stored);
}

Status RebuildMember(PipelineContext& context, const StripeLayout& layout, size_t member, StorageType storage,
                     const CopyRate& rate) {
  const StripeLayout::Member& wanted = layout.members[member];
  const Block& block = wanted.block;
  const bool replaces = context.store.StateOf(block.id) == ReplicaState::kFinalized;
  if (replaces) {
    if (ClearIfIntact(context, wanted)) return OkStatus();
    ReplicaReader trial = OpenDecoded(context, layout, member, block.length, rate);
    TUSK_TRY(CheckMember(context, trial, wanted));
    fault::Reached<"a rebuilt member of a stripe replaces a damaged one on its node">();
    TUSK_TRY(context.store.Invalidate(block));
  }
  ReplicaReader decoded = OpenDecoded(context, layout, member, block.length, rate);
  TUSK_ASSIGN(const auto writer,
              context.store.Create(block, decoded.chunk_bytes(), BlockStore::Purpose::kCopy, block.length, storage));
  // The decoder withholds the last piece unless the whole block has its recorded checksum.
  Status written =
      ForEachPiece(context, decoded, [&](uint64_t at, auto data, auto crcs) { return writer->Append(at, data, crcs); });
  if (written.ok()) written = writer->Finalize().status();
  if (!written.ok()) {
    writer->Discard();
    return written;
  }
  context.metrics.rebuilt_blocks.Increment();
  // A NameNode that was away learns of a repair later, but of a new replica only through a report, which withdraws no damage.
  if (replaces && !ClearIfIntact(context, wanted)) return Unavailable(BlockName(block) + " cannot be read after it was rebuilt");
  return OkStatus();
}

}  // namespace tusk::dfs::datanode

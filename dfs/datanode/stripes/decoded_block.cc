#include "dfs/datanode/stripes/decoded_block.h"

#include <algorithm>
#include <cstring>
#include <utility>

#include "common/base/try.h"
#include "common/storage/crc32c.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/stripes/stripe_reader.h"

namespace tusk::dfs::datanode {
namespace {

// Senders ask for the checksums of a packet and then for its bytes, so the last piece is kept.
class DecodedBlock final : public ReplicaReader::Computed {
 public:
  DecodedBlock(PipelineContext& context, StripeLayout layout, size_t member, uint32_t chunk_bytes, uint64_t end,
               const CopyRate& rate)
      : context_(context),
        layout_(std::move(layout)),
        member_(member),
        chunk_bytes_(chunk_bytes),
        reader_(context, layout_, {SourcesFor(layout_, member, context.self), {member}, end, rate}),
        buffer_(context.buffers.Take()) {}

  Status ReadData(uint64_t offset, std::span<std::byte> out) override {
    while (!out.empty()) {
      TUSK_ASSIGN(const std::span<const std::byte> piece, Piece(offset, out.size()));
      std::memcpy(out.data(), piece.data(), piece.size());
      offset += piece.size();
      out = out.subspan(piece.size());
    }
    return OkStatus();
  }

  Status ReadChecksums(uint64_t first, std::span<std::byte> out) override {
    for (uint64_t offset = first * chunk_bytes_; !out.empty();) {
      const uint64_t chunks = std::min<uint64_t>(out.size() / 4, kMaxPacketBytes / chunk_bytes_);
      TUSK_ASSIGN(const std::span<const std::byte> piece, Piece(offset, std::min(chunks * chunk_bytes_, length() - offset)));
      const std::vector<std::byte> crcs = ComputeChunks(piece, offset, chunk_bytes_);
      std::memcpy(out.data(), crcs.data(), crcs.size());
      offset += piece.size();
      out = out.subspan(crcs.size());
    }
    return OkStatus();
  }

 private:
  uint64_t length() const { return layout_.members[member_].block.length; }

  // Returns the bytes from `offset`, at most a packet of them. They are valid until the next call.
  Result<std::span<const std::byte>> Piece(uint64_t offset, uint64_t bytes) {
    if (bytes == 0 || offset > length() || bytes > length() - offset)
      return InvalidArgument("a read past the end of a decoded block");
    bytes = std::min<uint64_t>(bytes, kMaxPacketBytes);
    if (offset < piece_begin_ || offset + bytes > piece_end_) TUSK_TRY(Decode(offset, bytes));
    return std::span<const std::byte>(buffer_.bytes().subspan(offset - piece_begin_, bytes));
  }

  Status Decode(uint64_t offset, size_t bytes) {
    piece_begin_ = offset;
    piece_end_ = offset;
    std::byte* const out = buffer_.bytes().data();
    TUSK_TRY(reader_.Read(offset, bytes, {&out, 1}));
    context_.metrics.decoded_bytes.Increment(static_cast<double>(bytes));
    if (offset == summed_bytes_) {
      crc_ = storage::Crc32c(out, bytes, crc_);
      summed_bytes_ += bytes;
    }
    if (summed_bytes_ == length() && crc_ != layout_.members[member_].crc32c) return BlameSources(context_, layout_, member_);
    piece_end_ = offset + bytes;
    return OkStatus();
  }

  PipelineContext& context_;
  const StripeLayout layout_;
  const size_t member_;
  const uint32_t chunk_bytes_;
  StripeReader reader_;
  const BufferPool::Lease buffer_;
  uint64_t piece_begin_ = 0;
  uint64_t piece_end_ = 0;
  uint64_t summed_bytes_ = 0;
  uint32_t crc_ = 0;  // of the first summed_bytes_
};

}  // namespace

ReplicaReader OpenDecoded(PipelineContext& context, StripeLayout layout, size_t member, uint64_t end, const CopyRate& rate) {
  const Block block = layout.members[member].block;
  const uint32_t chunk_bytes = std::clamp(layout.members[member].chunk_bytes, kMinChunkBytes, kMaxChunkBytes);
  const uint64_t last = std::min(ChunkCount(std::min(end, block.length), chunk_bytes) * chunk_bytes, block.length);
  return {block, chunk_bytes, std::make_shared<DecodedBlock>(context, std::move(layout), member, chunk_bytes, last, rate)};
}

Result<ReplicaReader> LocateAndDecode(PipelineContext& context, const Block& block, uint64_t end) {
  TUSK_ASSIGN(StripeLayout layout, context.stripes->Locate(block.id));
  const auto member = std::ranges::find(layout.members, block.id, [](const StripeLayout::Member& each) { return each.block.id; });
  if (member == layout.members.end() || member->block.generation < block.generation) {
    return NotFound(BlockName(block) + " is not in the stripe that the NameNode names; ask for its locations again");
  }
  const auto index = static_cast<size_t>(member - layout.members.begin());
  context.metrics.degraded_reads.Increment();
  return OpenDecoded(context, std::move(layout), index, end, {});
}

}  // namespace tusk::dfs::datanode

#include "dfs/datanode/hadoop/client_writer.h"

#include <poll.h>

#include <algorithm>
#include <array>

#include "common/base/try.h"
#include "dfs/datanode/hadoop/transfer_stream.h"

namespace tusk::dfs::datanode {
namespace {

constexpr size_t kMaxPacketsPerBatch = 128;

}  // namespace

Status ClientWriter::ReplyReady(const Block& replica, uint32_t /*chunk_bytes*/) {
  length_ = replica.length;
  return write_.closing ? OkStatus() : WriteDelimited(stream_, ResponseOf(OkStatus()));
}

Status ClientWriter::ReplyError(const Status& status, uint64_t failed_node) {
  const auto failed = std::ranges::find(write_.targets, DataNodeId(failed_node), &DataNodeInfo::id);
  return WriteDelimited(stream_, ResponseOf(status, failed == write_.targets.end() ? std::string() : failed->name));
}

Status ClientWriter::Receive(std::span<std::byte> out) {
  Status read = stream_.ReadFully(out);
  gone_ = !read.ok();
  return read;
}

Status ClientWriter::ReadHead() {
  std::array<std::byte, kPacketLengthsBytes + kMaxClientHeaderBytes> buffer;
  const std::span head(buffer);
  gone_ = true;
  TUSK_TRY(stream_.Fill());
  TUSK_TRY(Receive(head.first<kPacketLengthsBytes>()));
  TUSK_ASSIGN(const size_t header_bytes, ClientHeaderBytes(head.first<kPacketLengthsBytes>()));
  TUSK_TRY(Receive(head.subspan(kPacketLengthsBytes, header_bytes)));
  TUSK_ASSIGN(packet_, DecodeClientPacket(head.first(kPacketLengthsBytes + header_bytes), write_.checksum));
  data_read_ = 0;
  crcs_.resize(write_.checksum.BytesFor(packet_->data_bytes));
  return Receive(crcs_);
}

Status ClientWriter::ReadData(PacketBatch& batch, size_t bytes) {
  TUSK_TRY(Receive(batch.room().first(bytes)));
  const auto crcs = std::span(crcs_).subspan(write_.checksum.BytesFor(data_read_), write_.checksum.BytesFor(bytes));
  Status added = batch.Add(packet_->offset + data_read_, bytes, write_.checksum, crcs);
  if (added.code() == Code::kCorruption) context_.metrics.checksum_errors.Increment();
  data_read_ += bytes;
  return added;
}

bool ClientWriter::MoreHasArrived() const {
  pollfd entry{stream_.socket().fd(), POLLIN, 0};
  return stream_.filled() || ::poll(&entry, 1, 0) > 0;
}

Status ClientWriter::FillBatch(PacketBatch& batch, PacketHeader* header) {
  for (size_t packets = 0; packets < kMaxPacketsPerBatch && (packets == 0 || MoreHasArrived()); ++packets) {
    if (!packet_) TUSK_TRY(ReadHead());
    const size_t left = packet_->data_bytes - data_read_;
    if (const size_t room = batch.room().size(); left > room) {
      outgrown_ = true;
      // Only a packet that is larger than the buffer is split, between two of the client's chunks.
      return packets > 0 ? OkStatus() : ReadData(batch, room - room % write_.checksum.chunk_bytes);
    }
    TUSK_TRY(ReadData(batch, left));
    const ClientPacket packet = *std::exchange(packet_, std::nullopt);
    if (packet.last && packet.offset + packet.data_bytes != batch.end()) {
      return FailedPrecondition("the last packet ends the block at " + std::to_string(packet.offset + packet.data_bytes) +
                                ", but " + std::to_string(batch.end()) + " bytes have been received");
    }
    {
      std::lock_guard lock(mutex_);
      unacknowledged_.push_back({header->sequence, packet.seqno});
    }
    if (packet.sync) header->flags |= kSyncPacket;
    if (packet.last) header->flags |= kLastPacket;
    if (header->flags != 0) break;
  }
  return OkStatus();
}

Result<std::span<const std::byte>> ClientWriter::ReadPacket(uint32_t chunk_bytes, PacketHeader* header) {
  *header = {.sequence = next_batch_++};
  const bool chunk_fits = write_.checksum.chunk_bytes <= BufferPool::kSmallBytes - PacketBatch::kHeadBytes;
  if (!large_ && (outgrown_ || !chunk_fits)) large_.emplace(context_.buffers.Take());
  PacketBatch batch(large_ ? large_->bytes() : small_.bytes(), length_, chunk_bytes);
  if (write_.closing) {
    header->flags = kLastPacket;
    return batch.Finish(header);
  }
  if (!packet_) {
    gone_ = true;
    TUSK_TRY(AwaitPacket(stream_.filled()));
  }
  TUSK_TRY(FillBatch(batch, header));
  length_ = batch.end();
  return batch.Finish(header);
}

Status ClientWriter::Acknowledge(const Ack& ack) {
  const size_t nodes = write_.targets.size() + 1;
  const size_t failed = std::min<size_t>(ack.failed, nodes - 1);
  if (write_.closing) {
    const Status closed = ack.code == Code::kOk ? OkStatus() : Status(ack.code, "cannot finalize the recovered replica");
    return ReplyError(closed, closed.ok() || failed == 0 ? 0 : write_.targets[failed - 1].id.value());
  }
  std::string acks;
  {
    std::lock_guard lock(mutex_);
    if (ack.code != Code::kOk) {
      AppendPipelineAck(unacknowledged_.empty() ? kUnknownSeqno : unacknowledged_.front().seqno, failed, ack.code, acks);
    }
    while (ack.code == Code::kOk && !unacknowledged_.empty() && unacknowledged_.front().batch <= ack.sequence) {
      AppendPipelineAck(unacknowledged_.front().seqno, nodes, Code::kOk, acks);
      unacknowledged_.pop_front();
    }
  }
  return stream_.Write(acks);
}

}  // namespace tusk::dfs::datanode

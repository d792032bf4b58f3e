#include "dfs/datanode/pipeline/copy_stream.h"

#include <array>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::datanode {
namespace {

constexpr uint64_t kWindowPackets = 16;

}  // namespace

Downstream::Outcome CopyStream::SetUp(PipelineContext& context, const Block& block, uint32_t chunk_bytes,
                                      const std::vector<DataNodeInfo>& targets, std::string_view token, const CopyRate& rate) {
  capnp::MallocMessageBuilder message;
  auto request = message.initRoot<wire::WriteBlock>();
  ToWire(block, request.initBlock());
  request.setStage(wire::WriteBlock::Stage::TRANSFER);
  request.setBytesPerSecond(rate.bytes_per_second);
  request.setMove(rate.move);
  request.setChunkBytes(chunk_bytes);
  request.setClient("DataNode " + std::to_string(context.self.value()));
  auto list = request.initTargets(static_cast<uint32_t>(targets.size()));
  for (uint32_t i = 0; i < targets.size(); ++i) ToWire(targets[i], list[i]);
  return Downstream::SetUp(context, request.asReader(), token);
}

Status CopyStream::Send(std::span<std::byte> crcs, std::span<std::byte> payload) {
  if (sent_ - acknowledged_ >= kWindowPackets) TUSK_TRY(ReadAck());
  PacketHeader header;
  header.payload_bytes = static_cast<uint32_t>(payload.size());
  header.checksum_count = static_cast<uint32_t>(crcs.size() / 4);
  header.offset = offset_;
  header.sequence = sent_++;
  offset_ += payload.size();
  header.flags = offset_ == length_ ? uint16_t{kLastPacket} : uint16_t{0};
  std::array<std::byte, kPacketHeaderBytes> head{};
  EncodePacketHeader(header, head);
  std::array<iovec, 3> parts{iovec{head.data(), head.size()}, iovec{crcs.data(), crcs.size()},
                             iovec{payload.data(), payload.size()}};
  TUSK_TRY(connection_->socket().WriteFully(std::span<iovec>(parts)));
  context_.metrics.bytes_copied.Increment(static_cast<double>(payload.size()));
  return OkStatus();
}

Status CopyStream::Finish() {
  while (acknowledged_ < sent_) TUSK_TRY(ReadAck());
  return OkStatus();
}

Status CopyStream::ReadAck() {
  std::array<std::byte, kAckBytes> bytes{};
  Ack ack{.sequence = kSignOfLife};
  for (const TimePoint end = Clock::System().Now() + context_.timeout; ack.sign_of_life();) {
    if (Clock::System().Now() >= end) return DeadlineExceeded("a copy was not acknowledged in time");
    TUSK_TRY(connection_->socket().ReadFully(bytes));
    TUSK_ASSIGN(ack, DecodeAck(bytes));
  }
  if (ack.code != Code::kOk) {
    return Status(ack.code,
                  "node " + std::to_string(ack.failed + 1) + " of the pipeline refused packet " + std::to_string(ack.sequence));
  }
  if (ack.sequence != acknowledged_++) return Corruption("an ack out of order");
  return OkStatus();
}

}  // namespace tusk::dfs::datanode

#include "dfs/datanode/hadoop/transfer_frames.h"

#include <isa-l/crc.h>

#include <algorithm>

#include "common/base/byte_codec.h"
#include "common/storage/crc32c.h"
#include "dfs/datanode/store/little_endian.h"
#include "dfs/hadoop_rpc/delimited.h"

namespace tusk::dfs::datanode {
namespace {

constexpr uint8_t kFirstTransferOperation = 80;
constexpr uint32_t kLengthFieldBytes = 4;

uint32_t LoadBigEndian32(const std::byte* at) { return __builtin_bswap32(LoadLe<uint32_t>(at)); }

}  // namespace

DataPortProtocol ProtocolOf(std::span<const std::byte, kGreetingBytes> greeting) {
  const std::string_view text(reinterpret_cast<const char*>(greeting.data()), greeting.size());
  if (text == "hrp") return DataPortProtocol::kRpc;
  if (text == "\xDE\xAD\xBE") return DataPortProtocol::kSasl;
  const bool transfer = text[0] == 0 && static_cast<uint8_t>(text[2]) >= kFirstTransferOperation;
  return transfer ? DataPortProtocol::kTransfer : DataPortProtocol::kTusk;
}

size_t ClientChecksum::BytesFor(size_t data_bytes) const {
  return type == proto::CHECKSUM_NULL ? 0 : 4 * ((data_bytes + chunk_bytes - 1) / chunk_bytes);
}

Result<size_t> ClientHeaderBytes(std::span<const std::byte, kPacketLengthsBytes> lengths) {
  const size_t bytes = static_cast<size_t>(lengths[4]) << 8 | static_cast<size_t>(lengths[5]);
  if (bytes <= kMaxClientHeaderBytes) return bytes;
  return InvalidArgument("a packet announces a header of " + std::to_string(bytes) + " bytes; the limit is " +
                         std::to_string(kMaxClientHeaderBytes));
}

Result<ClientPacket> DecodeClientPacket(std::span<const std::byte> head, const ClientChecksum& checksum) {
  proto::DataPacketHeader header;
  const auto message = head.subspan(kPacketLengthsBytes);
  if (!hadoop::ParseWhole({reinterpret_cast<const char*>(message.data()), message.size()}, header) ||
      header.offset_in_block() < 0 || header.data_len() < 0) {
    return InvalidArgument("the header of a packet cannot be read");
  }
  const ClientPacket packet{static_cast<uint64_t>(header.offset_in_block()), header.seqno(),
                            static_cast<uint32_t>(header.data_len()), header.last_packet_in_block(), header.sync_block()};
  const uint32_t length = LoadBigEndian32(head.data());
  if (length > kMaxClientPacketBytes) {
    return InvalidArgument("packet " + std::to_string(packet.seqno) + " has " + std::to_string(length) + " bytes; the limit is " +
                           std::to_string(kMaxClientPacketBytes));
  }
  if (length != kLengthFieldBytes + checksum.BytesFor(packet.data_bytes) + packet.data_bytes) {
    return InvalidArgument("packet " + std::to_string(packet.seqno) + " has a length of " + std::to_string(length) +
                           ", which does not fit " + std::to_string(packet.data_bytes) + " bytes with their checksums");
  }
  return packet;
}

void AppendPacketHead(const ClientPacket& packet, size_t checksum_bytes, std::string& out) {
  proto::DataPacketHeader header;
  header.set_offset_in_block(static_cast<int64_t>(packet.offset));
  header.set_seqno(packet.seqno);
  header.set_last_packet_in_block(packet.last);
  header.set_data_len(static_cast<int32_t>(packet.data_bytes));
  if (packet.sync) header.set_sync_block(true);
  AppendBigEndian32(static_cast<uint32_t>(kLengthFieldBytes + checksum_bytes + packet.data_bytes), &out);
  out += '\0';
  out += static_cast<char>(header.ByteSizeLong());
  header.AppendToString(&out);
}

Status VerifyClientChunks(const ClientChecksum& checksum, uint64_t offset, std::span<const std::byte> data,
                          std::span<const std::byte> crcs) {
  if (crcs.size() != checksum.BytesFor(data.size())) return InvalidArgument("the checksums do not fit the data");
  for (size_t at = 0; !crcs.empty(); at += checksum.chunk_bytes, crcs = crcs.subspan(4)) {
    const auto chunk = data.subspan(at, std::min<size_t>(checksum.chunk_bytes, data.size() - at));
    const uint32_t crc = checksum.type == proto::CHECKSUM_CRC32C
                             ? storage::Crc32c(chunk)
                             : ::crc32_gzip_refl(0, reinterpret_cast<const uint8_t*>(chunk.data()), chunk.size());
    if (crc != LoadBigEndian32(crcs.data())) {
      return Corruption("checksum mismatch in the " + std::to_string(chunk.size()) + " bytes at offset " +
                        std::to_string(offset + at));
    }
  }
  return OkStatus();
}

proto::DataStatus DataStatusOf(Code code) {
  switch (code) {
    case Code::kOk: return proto::SUCCESS;
    case Code::kCorruption: return proto::ERROR_CHECKSUM;
    case Code::kInvalidArgument: return proto::ERROR_INVALID;
    case Code::kAlreadyExists: return proto::ERROR_EXISTS;
    case Code::kPermissionDenied:
    case Code::kStaleEpoch: return proto::ERROR_ACCESS_TOKEN;  // A reader then asks the NameNode for a new token.
    case Code::kUnimplemented: return proto::ERROR_UNSUPPORTED;
    default: return proto::ERROR;
  }
}

// The Go client hangs on a reply or an ack of fewer than five bytes, so both always carry an optional field.
proto::BlockOpResponse ResponseOf(const Status& status, const std::string& bad_link) {
  proto::BlockOpResponse response;
  response.set_status(DataStatusOf(status.code()));
  response.set_first_bad_link(bad_link);
  if (!status.ok()) response.set_message(status.message());
  return response;
}

void AppendPipelineAck(int64_t seqno, size_t good, Code code, std::string& out) {
  proto::PipelineAck ack;
  ack.set_seqno(seqno);
  for (size_t i = 0; i < good; ++i) ack.add_reply(proto::SUCCESS);
  if (code != Code::kOk) ack.add_reply(DataStatusOf(code));
  ack.set_downstream_ack_time_nanos(0);
  hadoop::AppendDelimited(ack, out);
}

}  // namespace tusk::dfs::datanode

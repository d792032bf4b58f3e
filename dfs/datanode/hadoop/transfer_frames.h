// The bytes of Hadoop's DataTransferProtocol. Numbers are big endian.
//
// Request: u16 version, u8 operation, a message with a varint length. The reply is a BlockOpResponse with a varint length.
// Packet:  u32 bytes of this field, the checksums and the data; u16 bytes of the header; DataPacketHeader; checksums; data.
// Thread:  pure functions.
#pragma once

#include <cstddef>
#include <cstdint>
#include <span>
#include <string>

#include "common/base/result.h"
#include "dfs/hadoop_rpc/proto/datanode.pb.h"

namespace tusk::dfs::datanode {

namespace proto = hadoop::proto;

inline constexpr uint16_t kTransferVersion = 28;
inline constexpr size_t kGreetingBytes = 3;
inline constexpr size_t kPacketLengthsBytes = 6;
inline constexpr size_t kMaxClientHeaderBytes = 256;
// Hadoop's own limit.
inline constexpr uint32_t kMaxClientPacketBytes = 16u << 20;
inline constexpr int64_t kHeartbeatSeqno = -1;
inline constexpr int64_t kUnknownSeqno = -2;

enum class DataPortProtocol { kTusk, kTransfer, kRpc, kSasl };
// Tusk's requests begin with a little-endian length of at most 256 KiB, or with TLS, so their third byte is at most 4.
DataPortProtocol ProtocolOf(std::span<const std::byte, kGreetingBytes> greeting);

struct ClientChecksum {
  proto::ChecksumType type = proto::CHECKSUM_CRC32C;
  uint32_t chunk_bytes = 0;
  // How many bytes the checksums of so much data take. Chunks count from the start of a packet, not of the block.
  size_t BytesFor(size_t data_bytes) const;
};

struct ClientPacket {
  uint64_t offset = 0;
  int64_t seqno = 0;
  uint32_t data_bytes = 0;
  bool last = false;
  bool sync = false;
};

// The size of the header that follows these lengths.
Result<size_t> ClientHeaderBytes(std::span<const std::byte, kPacketLengthsBytes> lengths);
// `head` is the lengths and the header. The packet's size must be that of its data with their checksums.
Result<ClientPacket> DecodeClientPacket(std::span<const std::byte> head, const ClientChecksum& checksum);
// Appends the lengths and the header.
void AppendPacketHead(const ClientPacket& packet, size_t checksum_bytes, std::string& out);
// kCorruption names the chunk. `offset` is where `data` begins in the block.
Status VerifyClientChunks(const ClientChecksum& checksum, uint64_t offset, std::span<const std::byte> data,
                          std::span<const std::byte> crcs);

proto::DataStatus DataStatusOf(Code code);
// `bad_link` is "host:port" of the node that has failed, or empty for the one that replies.
proto::BlockOpResponse ResponseOf(const Status& status, const std::string& bad_link = {});
// Appends an ack with `good` times SUCCESS, followed by the status of the next node unless `code` is kOk.
void AppendPipelineAck(int64_t seqno, size_t good, Code code, std::string& out);

}  // namespace tusk::dfs::datanode

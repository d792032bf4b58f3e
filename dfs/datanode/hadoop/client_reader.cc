#include "dfs/datanode/hadoop/client_reader.h"

#include <algorithm>
#include <string>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "common/fault/fault.h"
#include "dfs/datanode/hadoop/transfer_stream.h"
#include "dfs/datanode/pipeline/block_sender.h"
#include "dfs/datanode/store/layout.h"
#include "dfs/datanode/store/meta_file.h"
#include "dfs/hadoop_rpc/block_messages.h"

namespace tusk::dfs::datanode {
namespace {

// Hadoop's readers ask for the rest of a block and take it at their program's pace. HDFS waits this long for them.
constexpr auto kPausedReader = std::chrono::minutes(8);
// Java's reader buffers a whole packet before it verifies it, so a packet should fit the processor's cache.
constexpr uint64_t kReadPacketBytes = 256 << 10;
constexpr uint32_t kHdfsChunkBytes = 512;

Status CheckRange(const Block& replica, uint64_t offset, uint64_t length) {
  if (offset <= replica.length && length <= replica.length - offset) return OkStatus();
  return FailedPrecondition("cannot read " + std::to_string(length) + " bytes from offset " + std::to_string(offset) + " of " +
                            BlockName(replica) + ": this replica has " + std::to_string(replica.length) + " bytes");
}

// `packet` has what goes before the bytes.
Status SendEncrypted(PipelineContext& context, ClientStream& stream, ReplicaReader& replica, std::string& packet, uint64_t offset,
                     uint32_t bytes) {
  packet.resize(packet.size() + bytes);
  TUSK_TRY(ReadStoredData(context, replica, offset, std::as_writable_bytes(std::span(packet)).last(bytes)));
  TUSK_TRY(stream.Write(packet));
  context.metrics.bytes_read.Increment(bytes);
  return OkStatus();
}

// `pending` is sent together with the first packet. An empty packet ends the range.
Status SendClientPackets(PipelineContext& context, ClientStream& stream, ReplicaReader& replica, uint64_t begin, uint64_t end,
                         bool sends_checksums, std::string pending) {
  const uint32_t chunk = replica.chunk_bytes();
  const uint64_t step = std::max<uint64_t>(kReadPacketBytes / chunk, 1) * chunk;
  AdviseSequential(replica, begin, end);
  int64_t seqno = 0;
  for (uint64_t at = begin; at < end; at += step) {
    const auto bytes = static_cast<uint32_t>(std::min(step, end - at));
    const size_t crc_bytes = sends_checksums ? 4 * ChunkCount(bytes, chunk) : 0;
    AppendPacketHead({.offset = at, .seqno = seqno++, .data_bytes = bytes}, crc_bytes, pending);
    pending.resize(pending.size() + crc_bytes);
    const auto prefix = std::as_writable_bytes(std::span(pending));
    const auto crcs = prefix.last(crc_bytes);
    if (sends_checksums) TUSK_TRY(ReadStoredChecksums(context, replica, at / chunk, crcs));
    for (size_t i = 0; i < crc_bytes; i += 4) std::ranges::reverse(crcs.subspan(i, 4));
    TUSK_TRY(stream.encrypted() ? SendEncrypted(context, stream, replica, pending, at, bytes)
                                : SendReplicaBytes(context, stream.socket(), replica, prefix, at, bytes));
    pending.clear();
  }
  AppendPacketHead({.offset = end, .seqno = seqno, .last = true}, 0, pending);
  return stream.Write(pending);
}

Result<proto::BlockOpResponse> ChecksumResponse(PipelineContext& context, const proto::OpBlockChecksum& request) {
  const Block block = hadoop::FromProto(request.header().block());
  const proto::BlockChecksumOptions& options = request.block_checksum_options();
  if (options.stripe_length() != 0) return Status(Code::kUnimplemented, "Tusk has no checksums of striped blocks");
  TUSK_ASSIGN(auto replica, OpenOrDecode(context, block, hadoop::TokenOf(request.header().token()), block.length));
  TUSK_TRY(CheckRange(replica.block(), 0, block.length));
  proto::BlockOpResponse response = ResponseOf(OkStatus());
  proto::OpBlockChecksumResponse& checksum = *response.mutable_checksum_response();
  checksum.set_bytes_per_crc(kHdfsChunkBytes);
  checksum.set_crc_per_block(ChunkCount(replica.block().length, kHdfsChunkBytes));
  checksum.set_crc_type(proto::CHECKSUM_CRC32C);
  checksum.mutable_block_checksum_options()->set_block_checksum_type(options.block_checksum_type());
  if (options.block_checksum_type() == proto::BlockChecksumOptions::COMPOSITE_CRC) {
    TUSK_ASSIGN(const uint32_t crc, CrcOf(context, replica, block.length));
    AppendBigEndian32(crc, checksum.mutable_block_checksum());
  } else {
    TUSK_ASSIGN(const Md5Sum md5, Md5Of(context, replica, block.length, kHdfsChunkBytes));
    checksum.set_block_checksum(md5.data(), md5.size());
  }
  return response;
}

}  // namespace

Status ServeClientRead(PipelineContext& context, ClientStream& stream, const proto::OpReadBlock& request) {
  const proto::BaseHeader& header = request.header().base_header();
  const Block block = hadoop::FromProto(header.block());
  auto replica =
      OpenOrDecode(context, block, hadoop::TokenOf(header.token()), request.offset() + std::min(request.len(), block.length));
  if (!replica.ok()) return WriteDelimited(stream, ResponseOf(replica.status()));
  const uint64_t stored = replica->block().length;
  const uint64_t offset = request.offset();
  // A negative length means up to the end.
  const uint64_t length = request.len() > INT64_MAX ? stored - std::min(offset, stored) : request.len();
  if (Status fits = CheckRange(replica->block(), offset, length); !fits.ok()) return WriteDelimited(stream, ResponseOf(fits));
  const uint32_t chunk = replica->chunk_bytes();
  const uint64_t begin = offset / chunk * chunk;
  const uint64_t end = std::min(ChunkCount(offset + length, chunk) * chunk, stored);

  proto::BlockOpResponse response = ResponseOf(OkStatus());
  proto::ReadOpChecksumInfo& info = *response.mutable_read_op_checksum_info();
  info.mutable_checksum()->set_type(request.send_checksums() ? proto::CHECKSUM_CRC32C : proto::CHECKSUM_NULL);
  info.mutable_checksum()->set_bytes_per_checksum(chunk);
  info.set_chunk_offset(begin);
  std::string reply;
  hadoop::AppendDelimited(response, reply);
  context.metrics.reads.Increment();
  TUSK_TRY(TUSK_FAULT_POINT("datanode.before_read"));
  TUSK_TRY(stream.socket().SetTimeout(kPausedReader));
  Status sent = SendClientPackets(context, stream, *replica, begin, end, request.send_checksums(), std::move(reply));
  if (sent.code() == Code::kUnavailable) return Cancelled(sent.message());
  TUSK_TRY(std::move(sent));
  // A client that wants to use the connection again says how the read went. The others close it.
  proto::ClientReadStatus outcome;
  if (!stream.Fill().ok() || !ReadDelimited(stream, outcome).ok()) return Cancelled("the reader has left");
  return stream.socket().SetTimeout(context.timeout);
}

Status ServeClientChecksum(PipelineContext& context, ClientStream& stream, const proto::OpBlockChecksum& request) {
  const auto response = ChecksumResponse(context, request);
  return WriteDelimited(stream, response.ok() ? *response : ResponseOf(response.status()));
}

}  // namespace tusk::dfs::datanode

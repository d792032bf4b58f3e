// The DataNode does not verify what it sends: a check here would not see what the network or its own memory changes.
#include "dfs/datanode/pipeline/block_sender.h"

#include <fcntl.h>

#include <array>
#include <cstring>
#include <vector>

#include <glog/logging.h>

#include "common/base/try.h"
#include "common/fault/fault.h"
#include "common/storage/crc32c.h"
#include "dfs/datanode/pipeline/wire_reply.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/store/layout.h"
#include "dfs/datanode/store/little_endian.h"
#include "dfs/datanode/store/meta_file.h"
#include "dfs/datanode/stripes/decoded_block.h"
#include "dfs/protocol/convert.h"
#include "dfs/protocol/md5_checksum.h"

namespace tusk::dfs::datanode {
namespace {

// A truncated file is told to the NameNode, one that cannot be read is looked into; other errors (the reader left) say nothing
// about the replica.
Status Judge(PipelineContext& context, const Block& block, Status status) {
  if (status.code() == Code::kCorruption) context.store.ReportDamage(block);
  if (status.code() == Code::kIoError) context.store.Suspect(block);
  return status;
}

Status SendPackets(PipelineContext& context, net::Socket& socket, ReplicaReader& replica, uint64_t begin, uint64_t end) {
  const uint32_t chunk = replica.chunk_bytes();
  const uint64_t step = std::max<uint64_t>(kMaxPacketBytes / chunk, 1) * chunk;
  std::array<std::byte, kPacketHeaderBytes + 4 * kMaxPacketChecksums> head;
  uint64_t sequence = 0;
  AdviseSequential(replica, begin, end);
  for (uint64_t at = begin;; ++sequence) {
    const uint64_t n = std::min(step, end - at);
    PacketHeader header;
    header.payload_bytes = static_cast<uint32_t>(n);
    header.checksum_count = static_cast<uint32_t>(ChunkCount(n, chunk));
    header.offset = at;
    header.sequence = sequence;
    header.flags = at + n == end ? uint16_t{kLastPacket} : uint16_t{0};
    EncodePacketHeader(header, std::span(head).first<kPacketHeaderBytes>());
    const auto crcs = std::span(head).subspan(kPacketHeaderBytes, size_t{4} * header.checksum_count);
    TUSK_TRY(ReadStoredChecksums(context, replica, at / chunk, crcs));
    TUSK_TRY(SendReplicaBytes(context, socket, replica, std::span(head).first(kPacketHeaderBytes + crcs.size()), at, n));
    at += n;
    if (at == end) return OkStatus();
  }
}

}  // namespace

Result<ReplicaReader> OpenForClient(PipelineContext& context, const Block& block) {
  TUSK_ASSIGN(auto replica, context.store.OpenForRead(block.id, Generation()));
  if (replica.block().generation >= block.generation) return replica;
  return NotFound(BlockName(block) + " is here with the older generation " + std::to_string(replica.block().generation.value()));
}

Result<ReplicaReader> OpenOrDecode(PipelineContext& context, const Block& block, std::string_view token, uint64_t end) {
  auto replica = OpenForClient(context, block);
  // A replica that is just being rebuilt or copied here is shorter.
  if (replica.ok() && replica->block().length >= block.length) return replica;
  const auto rights = DecodeToken(token);
  if (context.stripes == nullptr || !rights.ok() || (rights->modes & kDecodeAccess) == 0) return replica;
  return LocateAndDecode(context, block, end);
}

void AdviseSequential(const ReplicaReader& replica, uint64_t begin, uint64_t end) {
  if (replica.data_fd() < 0 || end - begin <= kMaxPacketBytes) return;
  (void)::posix_fadvise(replica.data_fd(), static_cast<off_t>(replica.data_offset() + begin), static_cast<off_t>(end - begin),
                        POSIX_FADV_SEQUENTIAL);
}

Status ReadStoredChecksums(PipelineContext& context, ReplicaReader& replica, uint64_t first_chunk, std::span<std::byte> out) {
  return Judge(context, replica.block(), replica.ReadChecksums(first_chunk, out));
}

Status ReadStoredData(PipelineContext& context, ReplicaReader& replica, uint64_t offset, std::span<std::byte> out) {
  return Judge(context, replica.block(), replica.ReadData(offset, out));
}

Status SendReplicaBytes(PipelineContext& context, net::Socket& socket, ReplicaReader& replica, std::span<std::byte> prefix,
                        uint64_t offset, uint64_t length) {
  if (replica.data_fd() >= 0 && length > 0) {
    TUSK_TRY(socket.WriteWithMore(prefix));
    if (Status sent = socket.SendFile(replica.data_fd(), replica.data_offset() + offset, length); !sent.ok()) {
      if (sent.code() != Code::kIoError) return sent;
      // The file or the connection? Reading it here tells.
      const auto copy = context.buffers.Take();
      Judge(context, replica.block(), replica.ReadData(offset, copy.bytes().first(length))).ok();
      return sent;
    }
  } else {
    const auto copy = context.buffers.Take();
    const auto payload = copy.bytes().first(length);
    TUSK_TRY(ReadStoredData(context, replica, offset, payload));
    std::array<iovec, 2> parts{iovec{prefix.data(), prefix.size()}, iovec{payload.data(), payload.size()}};
    TUSK_TRY(socket.WriteFully(std::span<iovec>(parts)));
  }
  context.metrics.bytes_read.Increment(static_cast<double>(length));
  return OkStatus();
}

Status SendBlock(PipelineContext& context, net::Socket& socket, wire::ReadBlock::Reader request, std::string_view token) {
  const Block wanted = FromWire(request.getBlock());
  auto replica = OpenOrDecode(context, wanted, token, request.getOffset() + std::min(request.getLength(), wanted.length));
  if (!replica.ok()) return WriteErrorReply(socket, replica.status());
  const uint64_t length = replica->block().length;
  const uint32_t chunk = replica->chunk_bytes();
  const uint64_t offset = request.getOffset();
  if (offset > length) {
    return WriteErrorReply(
        socket, InvalidArgument("cannot read from " + std::to_string(offset) + " of block " + std::to_string(wanted.id.value()) +
                                ": it has " + std::to_string(length) + " bytes"));
  }
  const uint64_t begin = offset / chunk * chunk;
  const uint64_t asked = std::min(request.getLength(), length - offset);
  const uint64_t end = asked == 0 ? begin : std::min(ChunkCount(offset + asked, chunk) * chunk, length);

  capnp::MallocMessageBuilder message;
  auto reply = message.initRoot<wire::DataReply>();
  reply.setBlockLength(length);
  reply.setChunkBytes(chunk);
  reply.setFirstOffset(begin);
  reply.setGeneration(replica->block().generation.value());
  TUSK_TRY(net::WriteMessage(socket, message));
  context.metrics.reads.Increment();
  TUSK_TRY(TUSK_FAULT_POINT("datanode.before_read"));
  return SendPackets(context, socket, *replica, begin, end);
}

// Only what ends inside a chunk is read.
Result<uint32_t> CrcOf(PipelineContext& context, ReplicaReader& replica, uint64_t length) {
  const uint32_t chunk = replica.chunk_bytes();
  const uint64_t rest = length == replica.block().length ? 0 : length % chunk;
  const uint64_t chunks = ChunkCount(length - rest, chunk);
  std::array<std::byte, 4096> crcs;
  uint32_t crc = 0;
  for (uint64_t first = 0; first < chunks;) {
    const uint64_t n = std::min<uint64_t>(crcs.size() / 4, chunks - first);
    const auto here = std::span(crcs).first(4 * n);
    TUSK_TRY(Judge(context, replica.block(), replica.ReadChecksums(first, here)));
    for (uint64_t i = 0; i < n; ++i, ++first) {
      const uint64_t bytes = std::min<uint64_t>(chunk, length - first * chunk);
      crc = storage::Crc32cCombine(crc, LoadLe<uint32_t>(here.data() + 4 * i), bytes);
    }
  }
  if (rest == 0) return crc;
  std::vector<std::byte> data(std::min<uint64_t>(chunk, replica.block().length - chunks * chunk));
  const auto stored = std::span(crcs).first(4);
  TUSK_TRY(Judge(context, replica.block(), replica.ReadChecksums(chunks, stored)));
  TUSK_TRY(Judge(context, replica.block(), replica.ReadData(chunks * chunk, data)));
  TUSK_TRY(Judge(context, replica.block(), VerifyChunks(data, chunks * chunk, chunk, stored)));
  return storage::Crc32c(data.data(), rest, crc);
}

// HDFS's chunks are smaller than the stored ones: the data is read, verified, and its crcs computed.
Result<Md5Sum> Md5Of(PipelineContext& context, ReplicaReader& replica, uint64_t length, uint32_t bytes_per_crc) {
  const uint64_t stored = replica.block().length;
  const uint32_t chunk = replica.chunk_bytes();
  const uint64_t step = std::max<uint64_t>(kMaxPacketBytes / chunk, 1) * chunk;
  const auto buffer = context.buffers.Take();
  Md5OfCrcs md5(bytes_per_crc);
  for (uint64_t at = 0; at < length;) {
    const uint64_t n = std::min(step, stored - at);
    const auto crcs = buffer.bytes().first(4 * ChunkCount(n, chunk));
    const auto data = buffer.bytes().subspan(crcs.size(), n);
    TUSK_TRY(Judge(context, replica.block(), replica.ReadChecksums(at / chunk, crcs)));
    TUSK_TRY(Judge(context, replica.block(), replica.ReadData(at, data)));
    TUSK_TRY(Judge(context, replica.block(), VerifyChunks(data, at, chunk, crcs)));
    md5.Add(data.first(std::min(n, length - at)));
    at += n;
  }
  return md5.Finish();
}

Status SendChecksum(PipelineContext& context, net::Socket& socket, wire::BlockChecksum::Reader request, std::string_view token) {
  const Block wanted = FromWire(request.getBlock());
  auto replica = OpenOrDecode(context, wanted, token, wanted.length);
  if (!replica.ok()) return WriteErrorReply(socket, replica.status());
  capnp::MallocMessageBuilder message;
  auto reply = message.initRoot<wire::DataReply>();
  const uint64_t length = std::min(replica->block().length, wanted.length);  // a file may have less of it than the replica
  reply.setBlockLength(length);
  reply.setChunkBytes(replica->chunk_bytes());
  reply.setGeneration(replica->block().generation.value());
  const auto crc = CrcOf(context, *replica, length);
  if (!crc.ok()) return WriteErrorReply(socket, crc.status());
  reply.setCrc32c(*crc);
  if (request.getMd5()) {
    if (request.getMd5ChunkBytes() == 0) return WriteErrorReply(socket, InvalidArgument("checksums of chunks of 0 bytes"));
    const auto md5 = Md5Of(context, *replica, length, request.getMd5ChunkBytes());
    if (!md5.ok()) return WriteErrorReply(socket, md5.status());
    std::memcpy(reply.initMd5(static_cast<unsigned>(md5->size())).begin(), md5->data(), md5->size());
  }
  return net::WriteMessage(socket, message);
}

}  // namespace tusk::dfs::datanode

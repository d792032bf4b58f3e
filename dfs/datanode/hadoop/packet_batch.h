// Builds one of Tusk's packets in place from the data of a Hadoop client's packets.
//
// The client's bytes are received straight into the buffer from which they are forwarded and stored. A client repeats the start
// of a chunk after a flush, and whole packets after a recovery; bytes that the replica already has are dropped.
//
// Invariant: Tusk's checksums are computed before the client's are verified, so no byte is ever without a checksum.
// Thread:    one at a time. No I/O.
#pragma once

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <span>
#include <vector>

#include "dfs/datanode/hadoop/transfer_frames.h"
#include "dfs/datanode/pipeline/packet_source.h"

namespace tusk::dfs::datanode {

class PacketBatch {
 public:
  // The room before the payload for the header and the checksums.
  static constexpr size_t kHeadBytes = kPacketBufferBytes - kMaxPacketBytes;

  // `offset` is the length of the replica. The buffer has more than kHeadBytes; no more of it is used than one packet may have.
  PacketBatch(std::span<std::byte> buffer, uint64_t offset, uint32_t chunk_bytes)
      : buffer_(buffer.first(std::min(buffer.size(), kPacketBufferBytes))), offset_(offset), chunk_bytes_(chunk_bytes) {}

  // Where the next data is to be received.
  std::span<std::byte> room() const { return buffer_.subspan(kHeadBytes + size_); }
  uint64_t end() const { return offset_ + size_; }

  // Takes the first `bytes` of room(), which belong at `offset` of the block. After an error the batch must not be used.
  // kFailedPrecondition: they would leave a gap. kCorruption: they do not match `crcs`.
  Status Add(uint64_t offset, size_t bytes, const ClientChecksum& checksum, std::span<const std::byte> crcs);
  // Completes `header`, whose sequence and flags are set, and returns the packet.
  std::span<const std::byte> Finish(PacketHeader* header);

 private:
  const std::span<std::byte> buffer_;
  const uint64_t offset_;
  const uint32_t chunk_bytes_;
  size_t size_ = 0;
  std::vector<uint32_t> crcs_;
};

}  // namespace tusk::dfs::datanode

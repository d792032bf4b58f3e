// The writer above a DataNode, in whichever protocol it speaks: Tusk's (upstream.h) or Hadoop's (hadoop/client_writer.h).
//
// Thread: the receiving thread, except that others may call Acknowledge and Interrupt.
#pragma once

#include <atomic>
#include <chrono>
#include <span>

#include "common/net/socket.h"
#include "dfs/protocol/packet.h"
#include "dfs/protocol/types.h"

namespace tusk::dfs::datanode {

// A header, the checksums of the smallest chunks, and the payload.
inline constexpr size_t kMaxPacketChecksums = kMaxPacketBytes / kMinChunkBytes + 1;
inline constexpr size_t kPacketBufferBytes = kPacketHeaderBytes + 4 * kMaxPacketChecksums + kMaxPacketBytes;
// A writer may think between packets; a dead one is noticed by its closed connection.
inline constexpr auto kIdleWriter = std::chrono::minutes(10);

class PacketSource {
 public:
  virtual ~PacketSource() = default;

  virtual net::Socket& socket() = 0;
  // The whole pipeline is set up, and the next byte belongs at replica.length.
  virtual Status ReplyReady(const Block& replica, uint32_t chunk_bytes) = 0;
  // `failed_node` is the DataNode that could not be set up.
  virtual Status ReplyError(const Status& status, uint64_t failed_node) = 0;
  // Returns the next packet as packet.h lays it out, valid until the next call. header->sequence is set even after an error.
  virtual Result<std::span<const std::byte>> ReadPacket(uint32_t chunk_bytes, PacketHeader* header) = 0;
  // Whether ReadPacket has failed because of the connection, so that nobody is there to be told.
  virtual bool gone() const = 0;
  virtual Status Acknowledge(const Ack& ack) = 0;
  // Makes ReadPacket fail with kCancelled within a second, between two packets.
  void Interrupt() { interrupted_ = true; }
  // How long ReadPacket waits for a packet to begin.
  void set_idle_limit(std::chrono::milliseconds limit) { idle_limit_ = limit; }

 protected:
  // Waits for the first byte of the next packet, unless the source has it in a buffer of its own.
  Status AwaitPacket(bool is_buffered = false);

 private:
  std::atomic<bool> interrupted_ = false;
  std::chrono::milliseconds idle_limit_ = kIdleWriter;
};

}  // namespace tusk::dfs::datanode

// A Hadoop client as the source of a write pipeline.
//
// Only the first DataNode speaks Hadoop's protocol. It joins the client's packets that have already arrived into one of Tusk's,
// which the pipeline forwards, stores and acknowledges as usual, and then acknowledges each of the client's packets.
//
// Durability: the ack of the last packet, and of one that asks for a sync, means on disk at every node.
// Thread:     as PacketSource.
#pragma once

#include <deque>
#include <mutex>
#include <optional>
#include <vector>

#include "dfs/datanode/hadoop/client_stream.h"
#include "dfs/datanode/hadoop/packet_batch.h"
#include "dfs/datanode/hadoop/write_request.h"
#include "dfs/datanode/pipeline/pipeline_context.h"

namespace tusk::dfs::datanode {

class ClientWriter : public PacketSource {
 public:
  ClientWriter(PipelineContext& context, ClientStream& stream, ClientWrite write)
      : context_(context), stream_(stream), write_(std::move(write)) {}

  net::Socket& socket() override { return stream_.socket(); }
  Status ReplyReady(const Block& replica, uint32_t chunk_bytes) override;
  Status ReplyError(const Status& status, uint64_t failed_node) override;
  Result<std::span<const std::byte>> ReadPacket(uint32_t chunk_bytes, PacketHeader* header) override;
  bool gone() const override { return gone_; }
  Status Acknowledge(const Ack& ack) override;

 private:
  // One of the client's packets that waits for the ack of the batch in which it ended.
  struct Unacknowledged {
    uint64_t batch = 0;
    int64_t seqno = 0;
  };

  Status Receive(std::span<std::byte> out);
  Status ReadHead();
  Status ReadData(PacketBatch& batch, size_t bytes);
  Status FillBatch(PacketBatch& batch, PacketHeader* header);
  bool MoreHasArrived() const;

  PipelineContext& context_;
  ClientStream& stream_;
  const ClientWrite write_;
  const BufferPool::Lease small_ = context_.buffers.TakeSmall();
  std::optional<BufferPool::Lease> large_;  // It is taken once a batch has filled the small buffer.
  bool outgrown_ = false;
  bool gone_ = false;
  uint64_t length_ = 0;
  uint64_t next_batch_ = 0;
  // The packet whose head has been read, with its checksums and the number of its data bytes that have been read.
  std::optional<ClientPacket> packet_;
  std::vector<std::byte> crcs_;
  size_t data_read_ = 0;

  std::mutex mutex_;
  std::deque<Unacknowledged> unacknowledged_;
};

}  // namespace tusk::dfs::datanode

// A node connects to the next one before it answers: the whole chain stands before the first byte, and a missing node is known by
// its id.
#include "dfs/datanode/pipeline/block_receiver.h"

#include <atomic>
#include <optional>
#include <vector>

#include <glog/logging.h>

#include "common/base/clock.h"
#include "common/base/try.h"
#include "common/fault/fault.h"
#include "common/observe/logging.h"
#include "dfs/datanode/pipeline/ack_relay.h"
#include "dfs/datanode/pipeline/background.h"
#include "dfs/datanode/pipeline/downstream.h"
#include "dfs/datanode/pipeline/wire_reply.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/store/meta_file.h"
#include "dfs/protocol/convert.h"

namespace tusk::dfs::datanode {
namespace {

class Receiver {
 public:
  Receiver(PipelineContext& context, PacketSource& up, wire::WriteBlock::Reader request, std::string_view token)
      : context_(context), up_(up), request_(request), token_(token), block_(FromWire(request.getBlock())) {}

  Status Run() {
    if (Status opened = OpenReplica(); !opened.ok()) return up_.ReplyError(opened, context_.self.value());
    if (request_.getTargets().size() > 0) {
      auto down = Downstream::SetUp(context_, request_, token_);
      if (!down.status.ok()) {
        if (request_.getStage() != wire::WriteBlock::Stage::RECOVER) writer_->Discard();
        return up_.ReplyError(down.status, down.failed_node);
      }
      down_ = std::move(down.connection);
    }
    TUSK_TRY(up_.ReplyReady(Replica(), writer_->chunk_bytes()));
    return ReceivePackets();
  }

  // One packet is the block: it goes down with the request, is stored here meanwhile, and one answer goes up.
  Status RunWhole(Upstream& up) {
    Status opened = OpenReplica();
    std::span<const std::byte> packet;
    PacketHeader header;
    if (opened.ok()) {
      const auto read = up_.ReadPacket(writer_->chunk_bytes(), &header);
      opened = read.status();
      if (read.ok()) packet = *read;
    }
    if (opened.ok() && !header.last()) opened = InvalidArgument("the packet of a whole block is not its last");
    if (!opened.ok()) {
      TUSK_TRY(up_.ReplyError(opened, context_.self.value()));
      EndAfterError(up_.socket());
      return BrokeOff(opened);
    }
    Downstream::Outcome down;
    const bool more = request_.getTargets().size() > 0;
    if (more) {
      down = Downstream::SendWhole(context_, request_, token_, packet);
      if (!down.status.ok()) {
        writer_->Discard();
        return up_.ReplyError(down.status, down.failed_node);
      }
    }
    Status stored = StorePacket(header, packet, Clock::System().Now());
    if (stored.ok()) stored = TUSK_FAULT_POINT("datanode.before_ack");
    const TimePoint stored_at = Clock::System().Now();
    if (more) Downstream::AwaitWhole(context_, request_, token_, packet, &down);
    if (!down.status.ok()) {
      // A finished replica stays until the NameNode gives the block up, because a snapshot may have recorded its length.
      writer_->Discard();
      return up_.ReplyError(down.status, down.failed_node);
    }
    Ack ack{.sequence = header.sequence, .code = stored.code(), .failed = 0};
    if (more) {
      const Ack below = AckBelow(down.connection->socket(), header.sequence);
      if (stored.ok()) ack = below;
      if (below.code == Code::kOk) {
        if (request_.getTargets().size() == 1) {
          context_.latencies.Add(DataNodeId(request_.getTargets()[0].getId()), Clock::System().Now() - stored_at);
        }
        down.connection->Keep();
      }
    }
    context_.hold->Pass([] {});
    TUSK_TRY(up.ReplyAndAcknowledge(Replica(), writer_->chunk_bytes(), ack));
    if (ack.code == Code::kOk) return OkStatus();
    context_.metrics.pipelines_failed.Increment();
    EndAfterError(up_.socket());
    return BrokeOff(stored.ok() ? Status(ack.code, "a node below failed") : stored);
  }

 private:
  bool copying() const { return request_.getStage() == wire::WriteBlock::Stage::TRANSFER; }

  Status OpenReplica() {
    if (request_.getTargets().size() > kMaxReplication)
      return InvalidArgument("a pipeline of more nodes than replicas are allowed");
    if (block_.id.value() == 0 || block_.generation.value() == 0) return InvalidArgument("a block without id or generation");
    switch (request_.getStage()) {
      case wire::WriteBlock::Stage::CREATE: {
        TUSK_ASSIGN(writer_, context_.store.Create(block_, request_.getChunkBytes(), BlockStore::Purpose::kWrite, 0,
                                                   StorageTypeOf(request_.getStorage())));
        return OkStatus();
      }
      case wire::WriteBlock::Stage::TRANSFER: {
        TUSK_ASSIGN(writer_, context_.store.Create(block_, request_.getChunkBytes(), BlockStore::Purpose::kCopy, block_.length,
                                                   StorageTypeOf(request_.getStorage())));
        return OkStatus();
      }
      case wire::WriteBlock::Stage::RECOVER: {
        TUSK_ASSIGN(writer_, context_.store.Recover(block_, Generation(request_.getOldGeneration()), request_.getResumeAt(),
                                                    request_.getChunkBytes()));
        context_.metrics.blocks_recovered.Increment();
        return OkStatus();
      }
    }
    return Status(Code::kUnimplemented, "an unknown stage of a write; the peer is newer than this DataNode");
  }

  Ack AckBelow(net::Socket& down, uint64_t sequence) {
    AckRelay acks(up_, &down, PeerTimeout(context_, request_.getTargets().size() - 1));
    return acks.ReadBelow(sequence);
  }

  Block Replica() const { return {block_.id, block_.generation, writer_->block().length}; }

  Status ReceivePackets() {
    AckRelay::Waited waited;
    if (request_.getTargets().size() == 1) {
      waited = [this, peer = DataNodeId(request_.getTargets()[0].getId())](Duration wait) { context_.latencies.Add(peer, wait); };
    }
    const size_t below = std::max<size_t>(request_.getTargets().size(), 1) - 1;
    AckRelay acks(up_, down_ ? &down_->socket() : nullptr, PeerTimeout(context_, below), std::move(waited));
    acks.OnAcked([this](uint64_t end) { context_.hold->Pass([&] { writer_->Show(end); }); });
    const ActiveWrites::Entry active(*context_.writes, block_, [this](DataNodeId blamed) {
      blamed_ = blamed.value();
      up_.Interrupt();
    });
    // A copy whose source hangs would keep every other copy of the block off this node.
    if (copying()) up_.set_idle_limit(context_.timeout);
    Status received;
    while (!finished_ && acks.healthy()) {
      received = ReceivePacket(acks);
      if (!received.ok()) break;
    }
    if (const auto hops = received.code() == Code::kCancelled ? HopsToBlamed() : std::nullopt) {
      ReportBlamed(acks, *hops);
    } else if (up_.gone()) {
      acks.Abort();
    } else if (Status answered = acks.Finish(); !answered.ok()) {
      if (received.ok()) received = answered;
      EndAfterError(up_.socket());
    }
    if (received.ok()) {
      if (down_) down_->Keep();
      return OkStatus();
    }
    context_.metrics.pipelines_failed.Increment();
    if (copying() && !finished_) writer_->Discard();
    return BrokeOff(received);
  }

  // Returns nothing if the blamed node is above this one, where nobody listens.
  std::optional<uint16_t> HopsToBlamed() const {
    if (blamed_ == context_.self.value()) return 0;
    const auto targets = request_.getTargets();
    for (unsigned i = 0; i < targets.size(); ++i) {
      if (targets[i].getId() == blamed_) return static_cast<uint16_t>(i + 1);
    }
    return std::nullopt;
  }

  // The packets under way are answered first. If one of them fails, that ack has told the writer already.
  void ReportBlamed(AckRelay& acks, uint16_t hops) {
    Status told = acks.Finish();
    if (told.ok()) told = up_.Acknowledge({.code = Code::kUnavailable, .failed = hops});
    VLOG(1) << observe::kDebug << "interrupted the write of block " << block_.id << ": " << told;
    EndAfterError(up_.socket());
  }

  Status BrokeOff(const Status& why) {
    return why.WithContext("the write of block " + std::to_string(block_.id.value()) + " from " + up_.socket().PeerName() +
                           " broke off");
  }

  // Errors end the loop; before that the acks were told, unless the peer above is gone.
  Status ReceivePacket(AckRelay& acks) {
    PacketHeader header;
    const auto read = up_.ReadPacket(writer_->chunk_bytes(), &header);
    if (!read.ok()) return up_.gone() ? read.status() : Refuse(acks, header.sequence, read.status());
    const std::span<const std::byte> packet = *read;
    const TimePoint arrived = Clock::System().Now();
    const bool forwarded = !down_ || Forward(acks, packet);
    if (Status stored = StorePacket(header, packet, arrived); !stored.ok())
      return Refuse(acks, header.sequence, std::move(stored));
    TUSK_TRY(TUSK_FAULT_POINT("datanode.before_ack"));
    if (!forwarded) {
      acks.FailedBelow(header.sequence);
      return Unavailable("the next DataNode of the pipeline does not take packets any more");
    }
    acks.Stored(header.sequence, header.last(), header.offset + header.payload_bytes);
    if (copying()) context_.pacer.Pace(header.payload_bytes, {request_.getBytesPerSecond(), request_.getMove()});
    return OkStatus();
  }

  Status StorePacket(const PacketHeader& header, std::span<const std::byte> packet, TimePoint arrived) {
    const auto crcs = packet.subspan(kPacketHeaderBytes, size_t{4} * header.checksum_count);
    TUSK_TRY(Store(header, packet.subspan(kPacketHeaderBytes + crcs.size()), crcs));
    context_.metrics.bytes_written.Increment(header.payload_bytes);
    context_.metrics.packet_seconds.Observe(std::chrono::duration<double>(Clock::System().Now() - arrived).count());
    return OkStatus();
  }

  // A node that takes nothing for a while but gives signs of life is busy; one without is given up.
  bool Forward(const AckRelay& acks, std::span<const std::byte> packet) {
    const TimePoint end = Clock::System().Now() + context_.timeout;
    size_t done = 0;
    while (true) {
      const Status sent = down_->socket().WriteOn(packet, &done);
      if (sent.ok()) return true;
      if (sent.code() != Code::kDeadlineExceeded || copying()) return false;
      if (Clock::System().Now() >= end || !acks.HeardBelow(context_.silence)) return false;
    }
  }

  Status Store(const PacketHeader& header, std::span<const std::byte> payload, std::span<const std::byte> crcs) {
    if (Status verified = VerifyChunks(payload, header.offset, writer_->chunk_bytes(), crcs); !verified.ok()) {
      context_.metrics.checksum_errors.Increment();
      return verified;
    }
    TUSK_TRY(writer_->Append(header.offset, payload, crcs));
    if (!header.last()) return (header.flags & kSyncPacket) != 0 ? writer_->Sync() : writer_->Flush();
    if (copying() && writer_->block().length != block_.length) {
      return FailedPrecondition("a copy of " + std::to_string(writer_->block().length) + " bytes of a block of " +
                                std::to_string(block_.length));
    }
    TUSK_ASSIGN(const Block finalized, writer_->Finalize(!request_.getRelaxed()));
    VLOG(1) << observe::kDebug << "finalized block " << finalized.id << " generation " << finalized.generation << ", "
            << finalized.length << " bytes";
    finished_ = true;
    return OkStatus();
  }

  static Status Refuse(AckRelay& acks, uint64_t sequence, Status status) {
    acks.FailedHere(sequence, status.code());
    return status;
  }

  PipelineContext& context_;
  PacketSource& up_;
  wire::WriteBlock::Reader request_;
  const std::string_view token_;
  const Block block_;
  std::unique_ptr<ReplicaWriter> writer_;
  std::unique_ptr<Downstream> down_;
  bool finished_ = false;
  std::atomic<uint64_t> blamed_ = 0;
};

}  // namespace

Status ReceiveBlock(PipelineContext& context, net::Socket& up, wire::WriteBlock::Reader request, std::string_view token) {
  const auto run = [&] {
    Upstream source(context.signs, context.buffers, up);
    Receiver receiver(context, source, request, token);
    const bool whole = request.getWhole() && request.getStage() == wire::WriteBlock::Stage::CREATE;
    return whole ? receiver.RunWhole(source) : receiver.Run();
  };
  return request.getStage() == wire::WriteBlock::Stage::TRANSFER ? RunInBackground(run) : run();
}

Status ReceiveBlock(PipelineContext& context, PacketSource& source, wire::WriteBlock::Reader request, std::string_view token) {
  return Receiver(context, source, request, token).Run();
}

}  // namespace tusk::dfs::datanode

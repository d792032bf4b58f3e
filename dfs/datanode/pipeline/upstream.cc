#include "dfs/datanode/pipeline/upstream.h"

#include <pthread.h>

#include <array>

#include "common/base/try.h"
#include "common/net/message_stream.h"
#include "dfs/datanode/pipeline/wire_reply.h"

namespace tusk::dfs::datanode {

SignsOfLife::~SignsOfLife() {
  {
    std::lock_guard lock(mutex_);
    stopping_ = true;
    changed_.notify_all();
  }
  if (thread_.joinable()) thread_.join();
}

void SignsOfLife::Add(Upstream& upstream) {
  std::lock_guard lock(mutex_);
  upstreams_.insert(&upstream);
  if (!thread_.joinable()) {
    thread_ = std::thread([this] {
      pthread_setname_np(pthread_self(), "dn-signs");
      Run();
    });
  }
  if (idle_) changed_.notify_all();
}

void SignsOfLife::Remove(Upstream& upstream) {
  std::lock_guard lock(mutex_);
  upstreams_.erase(&upstream);
}

void SignsOfLife::Run() {
  std::unique_lock lock(mutex_);
  while (!stopping_) {
    if (upstreams_.empty()) {
      idle_ = true;
      changed_.wait(lock, [this] { return stopping_ || !upstreams_.empty(); });
      idle_ = false;
    }
    changed_.wait_for(lock, interval_, [this] { return stopping_; });
    const TimePoint now = Clock::System().Now();
    for (Upstream* upstream : upstreams_) upstream->GiveSign(now, interval_);
  }
}

Upstream::Upstream(SignsOfLife& signs, BufferPool& buffers, net::Socket& socket)
    : signs_(signs), buffers_(buffers), socket_(socket), last_said_(Clock::System().Now()) {
  signs_.Add(*this);
}

Upstream::~Upstream() { signs_.Remove(*this); }

Status Upstream::Reply(const Block& replica, uint32_t chunk_bytes, std::span<const std::byte> after) {
  capnp::MallocMessageBuilder message;
  auto reply = message.initRoot<wire::DataReply>();
  reply.setBlockLength(replica.length);
  reply.setChunkBytes(chunk_bytes);
  reply.setGeneration(replica.generation.value());
  std::lock_guard lock(mutex_);
  setting_up_ = false;
  owed_ = 0;
  return net::WriteMessage(socket_, message, after);
}

Status Upstream::ReplyReady(const Block& replica, uint32_t chunk_bytes) { return Reply(replica, chunk_bytes, {}); }

Status Upstream::ReplyError(const Status& status, uint64_t failed_node) {
  std::lock_guard lock(mutex_);
  setting_up_ = false;
  owed_ = 0;
  return WriteErrorReply(socket_, status, failed_node);
}

Status Upstream::ReplyAndAcknowledge(const Block& replica, uint32_t chunk_bytes, const Ack& ack) {
  std::array<std::byte, kAckBytes> bytes{};
  EncodeAck(ack, bytes);
  return Reply(replica, chunk_bytes, bytes);
}

Status Upstream::CheckHeader(const PacketHeader& header, uint32_t chunk_bytes) const {
  if (next_sequence_ && header.sequence != *next_sequence_) {
    return InvalidArgument("packet " + std::to_string(header.sequence) + " instead of " + std::to_string(*next_sequence_));
  }
  if (header.payload_bytes > kMaxPacketBytes || header.checksum_count > kMaxPacketChecksums ||
      header.checksum_count != ChecksumCount(header.offset, header.payload_bytes, chunk_bytes)) {
    return InvalidArgument("packet " + std::to_string(header.sequence) + " has " + std::to_string(header.checksum_count) +
                           " checksums for " + std::to_string(header.payload_bytes) + " bytes");
  }
  return OkStatus();
}

Result<std::span<const std::byte>> Upstream::ReadPacket(uint32_t chunk_bytes, PacketHeader* header) {
  header->sequence = next_sequence_.value_or(0);
  std::span<std::byte> buffer = small_.bytes();
  gone_ = true;
  TUSK_TRY(AwaitPacket());
  TUSK_TRY(socket_.ReadFully(buffer.first(kPacketHeaderBytes)));
  gone_ = false;
  Received();
  TUSK_ASSIGN(*header, DecodePacketHeader(std::span<const std::byte>(buffer).first<kPacketHeaderBytes>()));
  TUSK_TRY(CheckHeader(*header, chunk_bytes));
  next_sequence_ = header->sequence + 1;
  const size_t total = kPacketHeaderBytes + size_t{4} * header->checksum_count + header->payload_bytes;
  if (total > buffer.size()) {
    if (!large_) large_.emplace(buffers_.Take());
    std::copy_n(buffer.begin(), kPacketHeaderBytes, large_->bytes().begin());
    buffer = large_->bytes();
  }
  if (total > kPacketHeaderBytes) {
    gone_ = true;
    TUSK_TRY(socket_.ReadFully(buffer.subspan(kPacketHeaderBytes, total - kPacketHeaderBytes)));
    gone_ = false;
  }
  return std::span<const std::byte>(buffer.first(total));
}

void Upstream::Received() {
  std::lock_guard lock(mutex_);
  if (owed_++ == 0) last_said_ = Clock::System().Now();
}

Status Upstream::Acknowledge(const Ack& ack) {
  std::array<std::byte, kAckBytes> bytes{};
  EncodeAck(ack, bytes);
  std::lock_guard lock(mutex_);
  owed_ = ack.code == Code::kOk && owed_ > 0 ? owed_ - 1 : 0;  // after an error nothing more is said
  last_said_ = Clock::System().Now();
  return socket_.WriteFully(bytes);
}

void Upstream::GiveSign(TimePoint now, Duration interval) {
  std::unique_lock lock(mutex_, std::try_to_lock);
  if (!lock.owns_lock() || owed_ == 0 || now - last_said_ < interval) return;  // locked: something is being said
  std::array<std::byte, kAckBytes> ack{};
  EncodeAck({.sequence = kSignOfLife}, ack);
  const auto sign = setting_up_ ? std::span<const std::byte>(net::kStillThere) : std::span<const std::byte>(ack);
  // No room: there is enough to read for who looks. Gone: the conversation's own thread finds out.
  if (socket_.WriteNow(sign)) last_said_ = now;
}

}  // namespace tusk::dfs::datanode

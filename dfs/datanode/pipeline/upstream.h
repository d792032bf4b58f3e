// A writer that speaks Tusk's protocol: its packets, the reply to its set-up, acks, and signs of life while one of them is owed.
//
// A writer must tell a node that hangs, or a machine that is gone, from one whose disk is slow: the first is given up after
// dfs.peer_silence, the second is waited for as long as dfs.data_timeout. So a node that was asked and has not answered says
// several times in that span that it is there, from a thread of its own that touches no disk.
// Thread: Upstream: as PacketSource; what is said is said whole. SignsOfLife: any.
#pragma once

#include <algorithm>
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <optional>
#include <span>
#include <thread>
#include <unordered_set>

#include "common/base/clock.h"
#include "common/net/socket.h"
#include "dfs/datanode/pipeline/buffer_pool.h"
#include "dfs/datanode/pipeline/packet_source.h"
#include "dfs/protocol/packet.h"

namespace tusk::dfs::datanode {

class Upstream;

class SignsOfLife {
 public:
  explicit SignsOfLife(std::chrono::milliseconds silence) : interval_(std::max(silence / 8, std::chrono::milliseconds(1))) {}
  ~SignsOfLife();
  SignsOfLife(const SignsOfLife&) = delete;

 private:
  friend class Upstream;
  void Add(Upstream& upstream);
  void Remove(Upstream& upstream);
  void Run();

  const std::chrono::milliseconds interval_;  // a debt as old as this gets a sign, at the next look
  std::mutex mutex_;                          // before an Upstream's
  std::condition_variable changed_;
  std::unordered_set<Upstream*> upstreams_;
  bool idle_ = false;  // the thread waits for the first Upstream
  bool stopping_ = false;
  std::thread thread_;  // from the first Upstream on
};

class Upstream : public PacketSource {
 public:
  // The writer has asked for a set-up: the reply is owed. The socket outlives this object.
  Upstream(SignsOfLife& signs, BufferPool& buffers, net::Socket& socket);
  ~Upstream() override;
  Upstream(const Upstream&) = delete;

  net::Socket& socket() override { return socket_; }
  Status ReplyReady(const Block& replica, uint32_t chunk_bytes) override;
  Status ReplyError(const Status& status, uint64_t failed_node) override;
  // Of a whole block: the set-up and its only packet, in one write.
  Status ReplyAndAcknowledge(const Block& replica, uint32_t chunk_bytes, const Ack& ack);
  Result<std::span<const std::byte>> ReadPacket(uint32_t chunk_bytes, PacketHeader* header) override;
  bool gone() const override { return gone_; }
  Status Acknowledge(const Ack& ack) override;

 private:
  friend class SignsOfLife;
  void GiveSign(TimePoint now, Duration interval);
  Status Reply(const Block& replica, uint32_t chunk_bytes, std::span<const std::byte> after);
  void Received();  // a packet: its ack is owed
  Status CheckHeader(const PacketHeader& header, uint32_t chunk_bytes) const;

  SignsOfLife& signs_;
  BufferPool& buffers_;
  net::Socket& socket_;
  const BufferPool::Lease small_ = buffers_.TakeSmall();
  std::optional<BufferPool::Lease> large_;  // from the first packet on that needs it
  std::optional<uint64_t> next_sequence_;
  bool gone_ = false;
  std::mutex mutex_;
  bool setting_up_ = true;
  uint64_t owed_ = 1;
  TimePoint last_said_;  // or when the debt began
};

}  // namespace tusk::dfs::datanode

#include "dfs/datanode/hadoop/packet_batch.h"

#include <algorithm>
#include <cstring>

#include "common/base/try.h"
#include "common/storage/crc32c.h"

namespace tusk::dfs::datanode {

Status PacketBatch::Add(uint64_t offset, size_t bytes, const ClientChecksum& checksum, std::span<const std::byte> crcs) {
  if (offset > end()) {
    return FailedPrecondition("a packet at offset " + std::to_string(offset) + " does not follow the end of the replica at " +
                              std::to_string(end()));
  }
  const auto data = room().first(bytes);
  const auto fresh = data.subspan(std::min<uint64_t>(end() - offset, bytes));
  for (auto rest = fresh; !rest.empty();) {
    const uint64_t in_chunk = end() % chunk_bytes_;
    if (in_chunk == 0 || crcs_.empty()) crcs_.push_back(0);
    const auto part = rest.first(std::min<uint64_t>(rest.size(), chunk_bytes_ - in_chunk));
    crcs_.back() = storage::Crc32c(part, crcs_.back());
    size_ += part.size();
    rest = rest.subspan(part.size());
  }
  TUSK_TRY(VerifyClientChunks(checksum, offset, data, crcs));
  if (fresh.size() < data.size()) std::memmove(data.data(), fresh.data(), fresh.size());
  return OkStatus();
}

std::span<const std::byte> PacketBatch::Finish(PacketHeader* header) {
  header->offset = offset_;
  header->payload_bytes = static_cast<uint32_t>(size_);
  header->checksum_count = static_cast<uint32_t>(crcs_.size());
  // Tusk's protocol has no other empty packet than these two. So a heartbeat becomes a sync, which passes through the whole
  // pipeline and keeps it from being closed as idle.
  if (size_ == 0 && !header->last()) header->flags |= kSyncPacket;
  const auto crcs = std::as_bytes(std::span(crcs_));
  const size_t head = kPacketHeaderBytes + crcs.size();
  const auto packet = buffer_.subspan(kHeadBytes - head, head + size_);
  EncodePacketHeader(*header, packet.first<kPacketHeaderBytes>());
  std::ranges::copy(crcs, packet.begin() + kPacketHeaderBytes);
  return packet;
}

}  // namespace tusk::dfs::datanode

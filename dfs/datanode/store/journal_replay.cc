// Gives replicas the bytes that only the journal has kept through a power cut.
#include <array>

#include "common/base/try.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/store/journal.h"
#include "dfs/datanode/store/little_endian.h"
#include "dfs/datanode/store/meta_file.h"

namespace tusk::dfs::datanode {
namespace {

struct JournaledChunk {
  uint64_t bytes = 0;
  std::span<const std::byte> crc;
};

// A flush or a sync without the journal may have stored the checksum of a longer chunk, which must stay.
Status RestoreChecksum(storage::File& data, storage::File& meta, uint64_t start, uint32_t chunk_bytes,
                       const JournaledChunk& chunk) {
  if (chunk.bytes < chunk_bytes) {
    std::vector<std::byte> bytes(chunk_bytes);
    std::array<std::byte, 4> stored{};
    TUSK_ASSIGN(const size_t length, data.ReadAt(start, bytes));
    TUSK_ASSIGN(const size_t stored_bytes, meta.ReadAt(MetaOffset(start, chunk_bytes), stored));
    if (stored_bytes == stored.size() &&
        VouchedPrefix(std::span(bytes).first(length), LoadLe<uint32_t>(stored.data())) >= chunk.bytes)
      return OkStatus();
  }
  return meta.WriteAt(MetaOffset(start, chunk_bytes), chunk.crc);
}

// Errors: kNotFound if the replica is no longer in rbw.
Status ReplayRecords(storage::Disk& disk, const Layout& layout, const std::vector<JournalRecord>& records) {
  const JournalRecord& first = records.front();
  TUSK_ASSIGN(const auto meta, disk.Open(layout.RbwMeta(first.block, first.generation), storage::OpenMode::kReadWrite));
  TUSK_ASSIGN(const auto data, disk.Open(layout.RbwData(first.block), storage::OpenMode::kReadWrite));
  std::array<std::byte, kMetaHeaderBytes> header_bytes{};
  TUSK_TRY(meta->ReadAt(0, header_bytes).status());
  const Result<MetaHeader> header = DecodeMetaHeader(header_bytes);
  // The scan removes a replica without a header.
  if (!header.ok()) return OkStatus();
  const uint32_t chunk_bytes = header->chunk_bytes;
  std::map<uint64_t, JournaledChunk> chunks;
  for (const JournalRecord& record : records) {
    // The length is stored only after the data is synced.
    if (header->length == kUnfinishedLength) TUSK_TRY(data->WriteAt(record.offset, std::as_bytes(std::span(record.data))));
    const uint64_t end = record.offset + record.data.size();
    auto crcs = std::as_bytes(std::span(record.crcs));
    for (uint64_t start = record.offset - record.offset % chunk_bytes; start < end && crcs.size() >= 4; start += chunk_bytes) {
      chunks[start] = {std::min<uint64_t>(end - start, chunk_bytes), crcs.first(4)};
      crcs = crcs.subspan(4);
    }
  }
  TUSK_TRY(data->Sync());
  for (const auto& [start, chunk] : chunks) TUSK_TRY(RestoreChecksum(*data, *meta, start, chunk_bytes, chunk));
  return meta->Sync();
}

}  // namespace

Status ReplayJournal(storage::Disk& disk, const Layout& layout) {
  const Result<std::string> bytes = storage::ReadFile(disk, layout.Journal());
  if (bytes.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(bytes.status());
  const auto records = DecodeJournal(*bytes);
  if (!records.ok()) {
    return Corruption("cannot replay " + layout.Journal() + ": " + records.status().message() + "; the replicas in " +
                      layout.Rbw() + " may lack synced bytes, so move them and the journal away");
  }
  std::map<BlockId, std::vector<JournalRecord>> by_replica;
  for (const JournalRecord& record : *records) by_replica[record.block].push_back(record);
  for (const auto& [block, own] : by_replica) {
    const Status replayed = ReplayRecords(disk, layout, own);
    if (replayed.code() != Code::kNotFound) TUSK_TRY(replayed);
  }
  TUSK_TRY(disk.Remove(layout.Journal()));
  return disk.SyncDirectory(layout.root());
}

}  // namespace tusk::dfs::datanode

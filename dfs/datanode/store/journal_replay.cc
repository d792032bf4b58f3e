// Gives replicas the bytes that only the journal has kept through a power cut.
#include <glog/logging.h>

#include <algorithm>
#include <array>

#include "common/base/try.h"
#include "common/fault/rare_branch.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/store/journal.h"
#include "dfs/datanode/store/little_endian.h"
#include "dfs/datanode/store/meta_file.h"
#include "dfs/datanode/store/sync_markers.h"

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
  Result<MetaHeader> header = ReadMetaHeader(*meta);
  // Such a replica counts as damaged.
  if (header.status().code() == Code::kCorruption) return OkStatus();
  TUSK_TRY(header.status());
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
  fault::Reached<"a journal is replayed">();
  TUSK_TRY(data->Sync());
  for (const auto& [start, chunk] : chunks) TUSK_TRY(RestoreChecksum(*data, *meta, start, chunk_bytes, chunk));
  TUSK_TRY(meta->Sync());
  if (header->length != kUnfinishedLength) return OkStatus();
  header->mark.synced_bytes = std::max(header->mark.synced_bytes, records.back().offset + records.back().data.size());
  TUSK_TRY(WriteMetaHeader(*meta, *header));
  return meta->Sync();
}

// A record after the last gap tells a replica's length. Any other replica may have had its last record in a gap.
SyncMark MarkAfterLoss(const JournalContents& journal, BlockId block, SyncMark mark) {
  const auto last = std::ranges::find(journal.records.rbegin(), journal.records.rend(), block, &JournalRecord::block);
  const auto position = static_cast<size_t>(journal.records.rend() - last);
  if (position > journal.records_before_last_gap) return mark;
  mark.is_doubtful = true;
  const bool has_lost_all = journal.loss == JournalContents::Loss::kEverything && mark.synced_bytes > 0;
  const bool has_lost_some = journal.loss == JournalContents::Loss::kDamaged && position > 0;
  if (has_lost_all || has_lost_some) mark.synced_bytes = kUnknownSyncedBytes;
  return mark;
}

Status NoteLossInReplicas(storage::Disk& disk, const Layout& layout, const JournalContents& journal) {
  const auto files = disk.List(layout.Rbw());
  if (files.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(files.status());
  for (const storage::FileInfo& file : *files) {
    const auto name = ParseReplicaFileName(file.name);
    if (!name || !name->generation) continue;
    TUSK_ASSIGN(const auto meta, disk.Open(layout.RbwMeta(name->id, *name->generation), storage::OpenMode::kReadWrite));
    Result<MetaHeader> header = ReadMetaHeader(*meta);
    if (header.status().code() != Code::kCorruption) TUSK_TRY(header.status());
    if (!header.ok() || header->length != kUnfinishedLength) continue;
    header->mark = MarkAfterLoss(journal, name->id, header->mark);
    TUSK_TRY(WriteMetaHeader(*meta, *header));
    TUSK_TRY(meta->Sync());
  }
  return OkStatus();
}

Status NoteLostJournal(storage::Disk& disk, const Layout& layout, const SyncMarkerName& marker) {
  const auto meta = disk.Open(layout.RbwMeta(marker.id, marker.generation), storage::OpenMode::kReadWrite);
  if (meta.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(meta.status());
  Result<MetaHeader> header = ReadMetaHeader(**meta);
  if (header.status().code() != Code::kCorruption) TUSK_TRY(header.status());
  if (!header.ok() || header->length != kUnfinishedLength) return OkStatus();
  fault::Reached<"a journal is missing or cut off">();
  LOG(ERROR) << layout.Journal() << " is missing or cut off, so the replica of block " << marker.id << " may lack synced bytes";
  header->mark.synced_bytes = kUnknownSyncedBytes;
  TUSK_TRY(WriteMetaHeader(**meta, *header));
  return (*meta)->Sync();
}

// The markers must be gone before the journal is.
Status RemoveJournalMarkers(storage::Disk& disk, const Layout& layout, bool is_journal_lost) {
  const auto files = disk.List(layout.Rbw());
  if (files.status().code() == Code::kNotFound) return OkStatus();
  TUSK_TRY(files.status());
  for (const storage::FileInfo& file : *files) {
    const auto marker = ParseSyncMarkerName(file.name);
    if (!marker || marker->kind != SyncMarker::kJournaled) continue;
    if (is_journal_lost) TUSK_TRY(NoteLostJournal(disk, layout, *marker));
    TUSK_TRY(disk.Remove(SyncMarkerPath(layout, *marker)));
  }
  return disk.SyncDirectory(layout.Rbw());
}

}  // namespace

Status ReplayJournal(storage::Disk& disk, const Layout& layout) {
  const Result<std::string> bytes = storage::ReadFile(disk, layout.Journal());
  if (bytes.status().code() == Code::kNotFound) return RemoveJournalMarkers(disk, layout, /*is_journal_lost=*/true);
  TUSK_TRY(bytes.status());
  const Result<JournalContents> journal = DecodeJournal(*bytes);
  if (!journal.ok()) return journal.status().WithContext("cannot replay " + layout.Journal());
  if (journal->loss > JournalContents::Loss::kTornOrDamaged) {
    fault::Reached<"a journal is damaged">();
    LOG(ERROR) << layout.Journal() << " is damaged, so the replicas in " << layout.Rbw() << " may lack synced bytes";
  }
  std::map<BlockId, std::vector<JournalRecord>> by_replica;
  for (const JournalRecord& record : journal->records) by_replica[record.block].push_back(record);
  for (const auto& [block, own] : by_replica) {
    const Status replayed = ReplayRecords(disk, layout, own);
    if (replayed.code() != Code::kNotFound) TUSK_TRY(replayed);
  }
  if (journal->loss != JournalContents::Loss::kNone) TUSK_TRY(NoteLossInReplicas(disk, layout, *journal));
  TUSK_TRY(RemoveJournalMarkers(disk, layout, IsJournalCutOff(*bytes)));
  TUSK_TRY(disk.Remove(layout.Journal()));
  return disk.SyncDirectory(layout.root());
}

}  // namespace tusk::dfs::datanode

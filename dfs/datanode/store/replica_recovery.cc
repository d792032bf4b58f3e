// BlockStore::Recover: pipeline recovery as one DataNode sees it.
//
// A finalized replica is taken back in this order: the data is renamed to rbw, then the .meta, both are cut, and the .meta's name
// gets the new generation. The checksum of a cut chunk is computed anew only after the old one has vouched for the whole chunk.
// What an earlier process has left is compared with its checksums before anything is added to it.
#include <algorithm>
#include <array>
#include <optional>
#include <vector>

#include <glog/logging.h>

#include "common/base/try.h"
#include "common/fault/rare_branch.h"
#include "common/storage/crc32c.h"
#include "dfs/datanode/store/block_store.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/store/left_over_check.h"
#include "dfs/datanode/store/little_endian.h"
#include "dfs/datanode/store/meta_file.h"
#include "dfs/datanode/store/replica_check.h"
#include "dfs/datanode/store/sync_markers.h"

namespace tusk::dfs::datanode {

BlockStore::Participant BlockStore::Settled(const Entry& entry) {
  Participant replica{entry.state, entry.generation, entry.length};
  replica.is_damaged = entry.damaged || entry.damaged_in_rbw;
  if (entry.state != ReplicaState::kWaiting) return replica;
  replica.integrity = entry.integrity;
  replica.marked_bytes = entry.marked_bytes;
  return replica;
}

Status BlockStore::CheckRecovery(const Entry& entry, const Block& block, Generation oldest, uint64_t resume_at) const {
  if (entry.generation < oldest || entry.generation > block.generation) {
    return Aborted("cannot recover " + BlockName(block) + ": it has generation " + std::to_string(entry.generation.value()) +
                   ", the recovery goes from " + std::to_string(oldest.value()) + " to " +
                   std::to_string(block.generation.value()));
  }
  if (entry.is_under_repair) return Unavailable("cannot recover " + BlockName(block) + ": it is being repaired");
  if (entry.promised > block.generation) {
    return Aborted("cannot recover " + BlockName(block) + " with generation " + std::to_string(block.generation.value()) +
                   ": recovery " + std::to_string(entry.promised.value()) + " has begun");
  }
  const uint64_t length = entry.open ? entry.open->block.length : entry.length;
  if (resume_at > length && entry.verified) {
    return Corruption("cannot recover " + BlockName(block) + " at " + std::to_string(resume_at) +
                      ": its checksums vouch only for " + std::to_string(length) + " bytes");
  }
  if (resume_at > length) {
    return FailedPrecondition("cannot recover " + BlockName(block) + " at " + std::to_string(resume_at) + ": only " +
                              std::to_string(length) + " bytes are here");
  }
  return OkStatus();
}

// A finalized replica, before it is taken back: that it can be read, and that the chunk at the cut is sound. What cannot be gone
// on with stays as it is.
Result<BlockStore::Recoverable> BlockStore::CheckComplete(const Block& block, uint64_t resume_at, bool may_be_damaged) {
  TUSK_ASSIGN(auto reader, OpenForRead(block.id, block.generation));
  const Recoverable complete{ReplicaState::kFinalized, reader.block(), reader.chunk_bytes()};
  if (complete.block != block) return Unavailable(BlockName(block) + " has changed");
  if (may_be_damaged) return complete;
  Status sound = reader.Shorten(resume_at);
  if (sound.code() == Code::kCorruption) ReportDamage(block);
  TUSK_TRY(std::move(sound));
  return complete;
}

// Everything that can be refused is refused before the replica is touched. What fails later leaves it in one of two states: what
// was finalized is so again while none of its bytes changed, everything else waits like a replica of a former process.
Result<std::unique_ptr<ReplicaWriter>> BlockStore::Recover(const Block& block, Generation oldest, uint64_t resume_at,
                                                           uint32_t chunk_bytes) {
  while (true) {
    std::shared_ptr<OpenReplica> open;
    Recoverable seen;
    // Only a lease recovery, which adds no byte, may go on with a replica that is known to be damaged.
    bool keeps_damage = false;
    {
      std::lock_guard lock(mutex_);
      TUSK_TRY(taken_out_);
      const auto it = replicas_.find(block.id);
      if (it == replicas_.end()) return NotFound("cannot recover " + BlockName(block) + ": it is not on this DataNode");
      const Entry& entry = it->second;
      if (entry.state == ReplicaState::kDeleting) return Unavailable(BlockName(block) + " is being deleted");
      open = entry.open;
      keeps_damage = entry.damaged && entry.promised == block.generation;
      seen.state = entry.state;
      seen.block = Block{block.id, entry.generation, entry.length};
      if (entry.state == ReplicaState::kFinalized) TUSK_TRY(CheckRecovery(entry, block, oldest, resume_at));
    }
    if (seen.state == ReplicaState::kWaiting) {
      const auto verified = VerifyWaiting(block.id);
      if (verified.status().code() == Code::kUnavailable) continue;
      TUSK_TRY(verified.status());
      auto reader = OpenWaiting(*verified);
      if (!reader.ok()) {
        if (reader.status().code() == Code::kNotFound && StateOf(block.id) != ReplicaState::kWaiting) continue;
        return reader.status();
      }
      seen.chunk_bytes = reader->chunk_bytes();
    }
    if (seen.state == ReplicaState::kFinalized) {
      auto complete = CheckComplete(seen.block, resume_at, keeps_damage);
      if (!complete.ok()) {
        const auto now = Describe(block.id);
        if (now && now->state == seen.state && now->block == seen.block) return complete.status();
        continue;  // another recovery or a deletion came between
      }
      seen = *complete;
    }
    const bool fresh = open == nullptr;
    if (fresh) {
      open = std::make_shared<OpenReplica>();
      open->chunk_bytes = seen.chunk_bytes;
    }
    std::unique_lock replica_lock(open->mutex);
    if (open->closed) continue;
    {
      std::lock_guard lock(mutex_);
      const auto it = replicas_.find(block.id);
      if (it == replicas_.end() || it->second.state != seen.state) continue;
      Entry& entry = it->second;
      if (fresh ? entry.open != nullptr : entry.open != open) continue;
      if (fresh && entry.generation != seen.block.generation) continue;
      if (entry.state == ReplicaState::kWaiting && !entry.verified) continue;
      if (entry.state == ReplicaState::kFinalized && entry.length != seen.block.length) continue;
      TUSK_TRY(CheckRecovery(entry, block, oldest, resume_at));
      if (chunk_bytes != 0 && chunk_bytes != open->chunk_bytes) {
        return InvalidArgument("cannot recover " + BlockName(block) + " with " + std::to_string(chunk_bytes) +
                               " bytes per checksum: it has " + std::to_string(open->chunk_bytes));
      }
      if (fresh) {
        open->block = Block{block.id, entry.generation, entry.length};
        open->packed = entry.packed;
        open->is_damaged = keeps_damage;
        // Readers that ask during the recovery must not find the replica empty.
        open->ShowFrom(resume_at, open->owner);
        open->synced = resume_at;
        entry.open = open;
        CountOut(block.id, entry);
        entry.state = ReplicaState::kBeingWritten;
        if (keeps_damage) entry.damaged_in_rbw = std::exchange(entry.damaged, false);
      }
    }
    const uint64_t owner = ++open->owner;  // from here on the former writer is out
    open->owned = true;
    open->failed = true;  // until the recovery is done
    const bool was_complete = seen.state == ReplicaState::kFinalized;
    if (Status reopened = Reopen(*open, was_complete); !reopened.ok()) {
      was_complete ? PutBack(*open) : LeaveWaiting(*open);
      return Noted(std::move(reopened));
    }
    Status resumed = Cut(*open, resume_at);
    if (resumed.ok()) resumed = RaiseGeneration(*open, block.generation);
    if (!resumed.ok()) {
      LeaveWaiting(*open);
      return Noted(std::move(resumed));
    }
    SetStoredBytes(block.id, resume_at + MetaFileBytes(resume_at, open->chunk_bytes));
    open->ShowFrom(resume_at, owner);
    open->synced = std::min(open->synced.load(), resume_at);
    open->failed = false;
    return std::make_unique<ReplicaWriter>(*this, open, owner);
  }
}

Status BlockStore::RaiseGeneration(OpenReplica& replica, Generation generation) {
  const BlockId id = replica.block.id;
  if (replica.block.generation == generation) return OkStatus();
  TUSK_TRY(disk_.Rename(layout_.RbwMeta(id, replica.block.generation), layout_.RbwMeta(id, generation)));
  // A marker that keeps the old one only stops protecting the replica.
  static_cast<void>(Noted(RenameSyncMarkers(disk_, layout_, replica.block, generation)));
  replica.block.generation = generation;
  // From here on the NameNode takes older generations for garbage: after a power cut the new name must be there, or bytes that
  // were synced under the old one would be thrown away.
  TUSK_TRY(SyncFolder(layout_.Rbw()));
  replica.name_synced = true;
  std::lock_guard lock(mutex_);
  replicas_.at(id).generation = generation;
  RaiseHighest(id, generation);
  return OkStatus();
}

// A replica that could not be taken back from finalized: none of its bytes has changed.
void BlockStore::PutBack(OpenReplica& replica) {
  const BlockId id = replica.block.id;
  const Generation generation = replica.block.generation;
  fault::Reached<"a finalized replica cannot be reopened">();
  bool damaged = false;
  if (replica.packed) {
    RemoveRbwFiles(replica.block);
  } else {
    for (const auto& [from, to] : {std::pair(layout_.RbwMeta(id, generation), layout_.FinalizedMeta(id, generation)),
                                   std::pair(layout_.RbwData(id), layout_.FinalizedData(id))}) {
      const Status back = disk_.Rename(from, to);
      if (back.ok() || back.code() == Code::kNotFound) continue;
      damaged = true;  // until the next start, which puts the pair together
      LOG(ERROR) << "a recovery of " << BlockName(replica.block)
                 << " failed, and its files cannot be put back: " << back.message();
    }
  }
  replica.closed = true;
  replica.owned = false;
  replica.data.reset();
  replica.meta.reset();
  std::lock_guard lock(mutex_);
  Entry& entry = replicas_.at(id);
  if (!taken_out_.ok()) {
    replicas_.erase(id);
    Changed(ReplicaChange::kDeleted, replica.block);
    return;
  }
  entry.open.reset();
  entry.state = ReplicaState::kFinalized;
  entry.damaged = damaged || entry.damaged || std::exchange(entry.damaged_in_rbw, false);
  CountIn(id, entry);
  if (damaged) Changed(ReplicaChange::kCorrupt, replica.block);
}

// A replica in rbw that a recovery broke off in: its files tell what it is, like those of a former process.
void BlockStore::LeaveWaiting(OpenReplica& replica) {
  fault::Reached<"a recovery of a replica breaks off">();
  replica.owned = false;
  if (replica.held) return;  // no file has its bytes yet
  replica.closed = true;
  replica.data.reset();
  replica.meta.reset();
  std::lock_guard lock(mutex_);
  if (!taken_out_.ok()) {
    replicas_.erase(replica.block.id);
    return;
  }
  Entry& entry = replicas_.at(replica.block.id);
  entry.open.reset();
  entry.state = ReplicaState::kWaiting;
  entry.generation = replica.block.generation;
  entry.length = replica.block.length;
  entry.suspect_bytes = entry.length;
  entry.verified = false;
}

Status BlockStore::CheckFinalized(const Block& block) {
  TUSK_ASSIGN(auto reader, OpenForRead(block.id, block.generation));
  Status sound = CheckReplica(reader);
  if (sound.code() != Code::kCorruption) return sound;
  ReportDamage(reader.block());
  return OkStatus();
}

// A finalized replica vouches for bytes that no other may have any more, so it is read to its end first: one that rotted is
// told as damaged. An unfinished one is read too, lest it take the place of intact ones.
Result<BlockStore::Participant> BlockStore::PrepareRecovery(const Block& block) {
  // Damage is noted in the entry.
  if (StateOf(block.id) == ReplicaState::kBeingWritten) (void)VerifyUnfinished(block.id, nullptr);
  {
    std::lock_guard lock(mutex_);
    // A left-over replica may have been damaged since it was last read.
    if (const auto it = replicas_.find(block.id); it != replicas_.end()) it->second.verified = false;
  }
  std::optional<Block> sound;  // a finalized replica that was read
  while (true) {
    std::shared_ptr<OpenReplica> open;
    bool waiting = false;
    Block finalized;
    {
      std::lock_guard lock(mutex_);
      TUSK_TRY(taken_out_);
      const auto it = replicas_.find(block.id);
      if (it == replicas_.end()) return NotFound(BlockName(block) + " is not on this DataNode");
      if (it->second.state == ReplicaState::kDeleting) return Unavailable(BlockName(block) + " is being deleted");
      open = it->second.open;
      waiting = it->second.state == ReplicaState::kWaiting;
      if (it->second.state == ReplicaState::kFinalized) finalized = {block.id, it->second.generation, it->second.length};
    }
    if (waiting) {
      const auto verified = VerifyWaiting(block.id);
      if (!verified.ok() && verified.status().code() != Code::kUnavailable) return verified.status();
    }
    if (finalized.id == block.id && sound != finalized) {
      Status checked = CheckFinalized(finalized);
      if (checked.ok()) sound = finalized;
      if (!checked.ok() && checked.code() != Code::kNotFound) return checked;  // not found: it has changed meanwhile
      continue;
    }
    std::unique_lock<std::mutex> replica_lock;
    if (open) replica_lock = std::unique_lock(open->mutex);  // waits for an append or a finalization under way
    if (open && open->closed) continue;
    std::lock_guard lock(mutex_);
    const auto it = replicas_.find(block.id);
    if (it == replicas_.end() || it->second.open != open || it->second.state == ReplicaState::kDeleting) continue;
    Entry& entry = it->second;
    if (entry.state == ReplicaState::kWaiting && !entry.verified) continue;
    if (entry.state == ReplicaState::kFinalized && sound != Block{block.id, entry.generation, entry.length}) continue;
    const Generation newest = std::max(entry.generation, entry.promised);
    if (newest > block.generation) {
      return Aborted("recovery " + std::to_string(block.generation.value()) + " of " + BlockName(block) +
                     " is over: generation " + std::to_string(newest.value()) + " is known here");
    }
    entry.promised = block.generation;
    Participant replica = Settled(entry);
    if (entry.damaged || entry.damaged_in_rbw) replica.integrity = ReplicaIntegrity::kDamaged;
    if (!open) return replica;
    ++open->owner;
    open->owned = false;
    replica.length = open->block.length;
    return replica;
  }
}

Result<BlockStore::Participant> BlockStore::Look(BlockId id) {
  // The length of a damaged replica counts only if its files agree on it.
  if (const auto replica = Describe(id); replica && replica->damaged) {
    if (const auto reader = OpenForRead(id, Generation()); reader.status().code() != Code::kNotFound) TUSK_TRY(reader.status());
  }
  while (true) {
    {
      std::lock_guard lock(mutex_);
      const auto it = replicas_.find(id);
      if (it == replicas_.end() || it->second.state == ReplicaState::kDeleting) {
        return NotFound("block " + std::to_string(id.value()) + " is not on this DataNode");
      }
      const Entry& entry = it->second;
      if (entry.open) {
        const uint64_t visible = entry.open->Visible();
        const uint64_t synced = std::min(visible, entry.open->synced.load());
        return Participant{entry.state, entry.generation, visible, visible - synced, entry.open->owned, entry.damaged_in_rbw};
      }
      if (entry.state != ReplicaState::kWaiting || entry.verified) return Settled(entry);
    }
    if (const auto verified = VerifyWaiting(id); !verified.ok() && verified.status().code() != Code::kUnavailable) {
      return verified.status();
    }
  }
}

Result<Block> BlockStore::VerifyWaiting(BlockId id) {
  const auto find = [&]() -> Result<Block> {  // under the lock
    const auto it = replicas_.find(id);
    if (it == replicas_.end() || it->second.state != ReplicaState::kWaiting) {
      return Unavailable("block " + std::to_string(id.value()) + " has changed");
    }
    return Block{id, it->second.generation, it->second.length};
  };
  Block block;
  {
    std::lock_guard lock(mutex_);
    TUSK_ASSIGN(block, find());
    if (replicas_.at(id).verified) return block;
  }
  // kNotFound would tell a reader or a recovery that the block was never written here, although its disk may only be away.
  const auto open = [&](const std::string& path) -> Result<std::unique_ptr<storage::File>> {
    auto file = disk_.Open(path, storage::OpenMode::kRead);
    if (file.status().code() != Code::kNotFound) return file;
    {
      std::lock_guard lock(mutex_);
      TUSK_ASSIGN(const Block now, find());
      if (now.generation != block.generation) return Unavailable("block " + std::to_string(id.value()) + " has changed");
    }
    return Noted(IoError("a file of " + BlockName(block) + " is missing: " + file.status().message()));
  };
  TUSK_ASSIGN(auto data, open(layout_.RbwData(id)));
  TUSK_ASSIGN(auto meta, open(layout_.RbwMeta(id, block.generation)));
  TUSK_ASSIGN(const CheckedLeftOver checked, CheckLeftOver(*data, *meta));
  // Its length will count as synced, but a process that was killed has left its last bytes in the page cache only.
  for (storage::File* const file : {data.get(), meta.get()}) {
    Status synced = file->Sync();
    if (!synced.ok()) options_.hooks.sync_failed(synced);
    TUSK_TRY(std::move(synced));
  }
  TUSK_TRY(SyncFolder(layout_.Rbw()));
  std::lock_guard lock(mutex_);
  TUSK_ASSIGN(const Block now, find());
  if (now.generation != block.generation) return Unavailable("block " + std::to_string(id.value()) + " has changed");
  Entry& entry = replicas_.at(id);
  if (entry.verified) return now;
  entry.length = checked.length;
  entry.integrity = checked.integrity;
  entry.marked_bytes = checked.synced_bytes;
  if (checked.length >= entry.suspect_bytes) entry.damaged_in_rbw = false;
  entry.verified = true;
  if (checked.integrity == ReplicaIntegrity::kDamaged) LOG(ERROR) << DescribeLoss(id, checked.length, checked.synced_bytes);
  return Block{id, block.generation, checked.length};
}

// A failed sync is never retried.
Status BlockStore::SyncFolder(const std::string& folder) {
  Status synced = folder_sync_.Sync(folder);
  if (!synced.ok()) options_.hooks.sync_failed(synced);
  return synced;
}

Status BlockStore::RetireFromJournal(BlockId id) {
  Status retired = journal_.Retire(id);
  if (!retired.ok()) options_.hooks.sync_failed(retired);
  return retired;
}

Status BlockStore::Reopen(OpenReplica& replica, bool files_in_finalized) {
  const BlockId id = replica.block.id;
  const Generation generation = replica.block.generation;
  replica.syncs = 0;
  TUSK_TRY(RetireFromJournal(id));
  TUSK_TRY(WriteHeld(replica));
  if (replica.packed) {
    TUSK_TRY(Unpack(replica));
  } else if (files_in_finalized) {
    // The data first: if the machine stops between the two, the start puts the pair together in finalized again. Both names are
    // on the disk before a byte changes: half of the pair with other bytes could not be put together.
    TUSK_TRY(disk_.Rename(layout_.FinalizedData(id), layout_.RbwData(id)));
    TUSK_TRY(disk_.Rename(layout_.FinalizedMeta(id, generation), layout_.RbwMeta(id, generation)));
    TUSK_TRY(SyncFolder(layout_.Rbw()));
    TUSK_TRY(SyncFolder(layout_.FinalizedFolder(id)));
  }
  if (!replica.data) {
    TUSK_ASSIGN(auto data, disk_.Open(layout_.RbwData(id), storage::OpenMode::kReadWrite));
    TUSK_ASSIGN(auto meta, disk_.Open(layout_.RbwMeta(id, generation), storage::OpenMode::kReadWrite));
    TUSK_ASSIGN(const MetaHeader header, ReadMetaHeader(*meta));
    replica.chunk_bytes = header.chunk_bytes;
    replica.data = std::move(data);
    replica.meta = std::move(meta);
  }
  return OkStatus();
}

// A sync mark beyond the cut is lowered on the disk first, or a power cut would make the replica look damaged.
Status BlockStore::ResetHeader(OpenReplica& replica, uint64_t length) {
  const Result<MetaHeader> before = ReadMetaHeader(*replica.meta);
  if (before.status().code() != Code::kCorruption) TUSK_TRY(before.status());
  const uint64_t marked = before.ok() ? before->mark.synced_bytes : kUnknownSyncedBytes;
  const SyncMark mark{marked == kUnknownSyncedBytes ? 0 : std::min(marked, length)};
  TUSK_TRY(WriteMetaHeader(*replica.meta, {replica.block.id, kUnfinishedLength, replica.chunk_bytes, mark}));
  if (marked <= length) return OkStatus();
  Status synced = replica.meta->Sync();
  if (!synced.ok()) options_.hooks.sync_failed(synced);
  return synced;
}

// The checksums are on the disk before the bytes behind the cut go: a power cut between the two leaves a chunk that is longer
// than what its crc vouches for, never one that is shorter.
Status BlockStore::Cut(OpenReplica& replica, uint64_t length) {
  const uint32_t chunk = replica.chunk_bytes;
  const auto synced = [this](Status status) {
    if (!status.ok()) options_.hooks.sync_failed(status);
    return status;
  };
  std::array<std::byte, 4> crc{};
  if (replica.deferred_crc) {
    TUSK_TRY(synced(replica.data->Sync()));
    StoreLe<uint32_t>(crc.data(), *replica.deferred_crc);
    TUSK_TRY(replica.meta->WriteAt(kMetaHeaderBytes + 4 * *replica.guarded_chunk, crc));
    replica.deferred_crc.reset();
  }
  TUSK_TRY(ResetHeader(replica, length));
  replica.last_crc = 0;
  replica.guarded_chunk.reset();
  if (const uint64_t start = length / chunk * chunk; start != length) {
    // The stored crc covers more bytes than remain. It vouches for the chunk before a new one is computed from the disk.
    const uint64_t end = std::min<uint64_t>(start + chunk, replica.block.length);
    std::vector<std::byte> bytes(end - start);
    TUSK_TRY(storage::ReadExactly(*replica.data, start, bytes));
    TUSK_TRY(storage::ReadExactly(*replica.meta, MetaOffset(start, chunk), crc));
    const Status intact = VerifyChunks(bytes, start, chunk, crc);
    if (!replica.is_damaged) TUSK_TRY(intact);
    replica.last_crc = storage::Crc32c(std::span(bytes).first(length - start));
    if (!intact.ok()) replica.last_crc = ~replica.last_crc;  // The chunk stays bad.
    StoreLe<uint32_t>(crc.data(), replica.last_crc);
    TUSK_TRY(replica.meta->WriteAt(MetaOffset(start, chunk), crc));
    replica.guarded_chunk = start / chunk;
  }
  TUSK_TRY(replica.meta->Truncate(MetaFileBytes(length, chunk)));
  TUSK_TRY(synced(replica.meta->Sync()));
  TUSK_TRY(replica.data->Truncate(length));
  replica.stale_bytes = 0;
  replica.block.length = length;
  replica.writeback_at = std::min(replica.writeback_at, length);
  return OkStatus();
}

}  // namespace tusk::dfs::datanode

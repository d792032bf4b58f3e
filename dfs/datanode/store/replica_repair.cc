#include "dfs/datanode/store/replica_repair.h"

#include <glog/logging.h>

#include <algorithm>
#include <array>
#include <vector>

#include "common/base/try.h"
#include "common/fault/rare_branch.h"
#include "dfs/datanode/store/chunk_checksums.h"
#include "dfs/datanode/store/meta_file.h"

namespace tusk::dfs::datanode {

template <class F>
Status ReplicaRepair::Exclusively(const Block& block, ReplicaState state, const F& repair) {
  {
    std::lock_guard lock(store_.mutex_);
    TUSK_TRY(store_.taken_out_);
    const auto it = store_.replicas_.find(block.id);
    if (it == store_.replicas_.end() || it->second.state != state || it->second.generation != block.generation) {
      return NotFound("cannot repair " + BlockName(block) + ": it has changed or is gone");
    }
    if (it->second.is_under_repair) return Unavailable(BlockName(block) + " is being repaired already");
    it->second.is_under_repair = true;
  }
  const Status repaired = repair();
  std::lock_guard lock(store_.mutex_);
  TUSK_TRY(store_.taken_out_);
  BlockStore::Entry& entry = store_.replicas_.at(block.id);
  entry.is_under_repair = false;
  entry.verified = false;
  TUSK_TRY(repaired);
  LOG(INFO) << patched_chunks_ << " damaged chunks of " << BlockName(block) << " were replaced from other replicas";
  entry.damaged_in_rbw = false;
  if (state != ReplicaState::kFinalized) return OkStatus();
  store_.CountOut(block.id, entry);
  entry.damaged = false;
  store_.CountIn(block.id, entry);
  store_.Changed(ReplicaChange::kRepaired, block);
  return OkStatus();
}

Status ReplicaRepair::ReadOrFetch(ReplicaReader& replica, uint64_t offset, std::span<std::byte> bytes, bool& was_fetched) {
  const uint32_t chunk = replica.chunk_bytes();
  std::array<std::byte, 4> crc{};
  Status intact = replica.ReadData(offset, bytes);
  if (intact.ok()) intact = replica.ReadChecksums(offset / chunk, crc);
  if (intact.ok()) intact = VerifyChunks(bytes, offset, chunk, crc);
  was_fetched = !intact.ok();
  if (intact.ok()) return OkStatus();
  ++patched_chunks_;
  return source_(offset, bytes)
      .WithContext("cannot repair the bytes at " + std::to_string(offset) + " of " + BlockName(replica.block()));
}

Status ReplicaRepair::PatchFiles(ReplicaReader& replica, uint64_t end, const std::string& data_path,
                                 const std::string& meta_path) {
  TUSK_ASSIGN(const auto data, store_.disk_.Open(data_path, storage::OpenMode::kReadWrite));
  TUSK_ASSIGN(const auto meta, store_.disk_.Open(meta_path, storage::OpenMode::kReadWrite));
  const uint32_t chunk = replica.chunk_bytes();
  std::vector<std::byte> buffer(chunk);
  for (uint64_t at = 0; at < end; at += chunk) {
    const auto bytes = std::span(buffer).first(std::min<uint64_t>(chunk, end - at));
    bool was_fetched = false;
    TUSK_TRY(ReadOrFetch(replica, at, bytes, was_fetched));
    if (!was_fetched) continue;
    fault::Reached<"a chunk of a replica's file is repaired">();
    TUSK_TRY(data->WriteAt(at, bytes));
    TUSK_TRY(meta->WriteAt(MetaOffset(at, chunk), ComputeChunks(bytes, at, chunk)));
  }
  // An earlier repair may have written chunks and then failed.
  Status synced = data->Sync();
  if (synced.ok()) synced = meta->Sync();
  if (!synced.ok()) store_.options_.hooks.sync_failed(synced);
  return synced;
}

Status ReplicaRepair::RewritePacked(ReplicaReader& replica) {
  const uint32_t chunk = replica.chunk_bytes();
  std::vector<std::byte> data(replica.block().length);
  for (uint64_t at = 0; at < data.size(); at += chunk) {
    bool was_fetched = false;
    TUSK_TRY(ReadOrFetch(replica, at, std::span(data).subspan(at, std::min<uint64_t>(chunk, data.size() - at)), was_fetched));
  }
  if (patched_chunks_ == 0) return OkStatus();
  fault::Reached<"a chunk of a packed replica is repaired">();
  return store_.packed_->Put(replica.block(), chunk, data, ComputeChunks(data, 0, chunk), PackedStore::Ack::kOnDisk).status();
}

Status ReplicaRepair::RepairFinalized(const Block& block) {
  return Exclusively(block, ReplicaState::kFinalized, [&]() -> Status {
    TUSK_ASSIGN(ReplicaReader replica, store_.OpenForRead(block.id, block.generation));
    if (replica.block().length != block.length) {
      return Corruption("cannot repair " + BlockName(block) + ": it has " + std::to_string(replica.block().length) +
                        " bytes here, not " + std::to_string(block.length));
    }
    const auto described = store_.Describe(block.id);
    if (described && described->packed) return RewritePacked(replica);
    const Layout& layout = store_.layout_;
    return PatchFiles(replica, block.length, layout.FinalizedData(block.id), layout.FinalizedMeta(block.id, block.generation));
  });
}

// The last chunk of either replica may end elsewhere in the other, so only chunks that both have in full are compared.
Status ReplicaRepair::RepairLeftOver(const Block& block) {
  return Exclusively(block, ReplicaState::kWaiting, [&]() -> Status {
    const Layout& layout = store_.layout_;
    TUSK_ASSIGN(const storage::FileInfo data, store_.disk_.Stat(layout.RbwData(block.id)));
    TUSK_ASSIGN(ReplicaReader replica, store_.OpenWaiting({block.id, block.generation, data.size}));
    const uint64_t end = std::min(data.size, block.length) / replica.chunk_bytes() * replica.chunk_bytes();
    TUSK_TRY(PatchFiles(replica, end, layout.RbwData(block.id), layout.RbwMeta(block.id, block.generation)));
    if (patched_chunks_ == 0) return FailedPrecondition("no other replica has the damaged chunk of " + BlockName(block));
    fault::Reached<"a left-over replica is repaired from a longer one">();
    return OkStatus();
  });
}

}  // namespace tusk::dfs::datanode

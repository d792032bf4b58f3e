// note_synced: records how many bytes of open blocks are on their DataNodes' disks. A sync does not involve the NameNode, so it
// probes the DataNodes before a snapshot or a backup. Afterwards such a block is like one that was reopened for an append.
#include "dfs/namenode/ops/note_synced.h"

#include <algorithm>
#include <span>

#include "dfs/namenode/ops/operation.h"

namespace tusk::dfs::namenode {
namespace {

// After this time, the answers of some of a block's nodes are enough.
constexpr std::chrono::seconds kProbePatience{2};
constexpr size_t kSyncedBlocksPerEntry = 1000;
constexpr int kNoteAttemptsForBackup = 3;

// What to do about a block whose length no DataNode tells.
enum class UnknownLength { kFail, kSkip };

struct SyncedBlock {
  InodeId file;
  Block block;
};

// A file that is being truncated has its final length already.
std::vector<BlockId> OpenBlocksBelow(const Core& core, InodeId directory) {
  const View& view = core.state->view();
  std::vector<BlockId> ids;
  for (const InodeId file : core.leases.Files()) {
    const auto last = FindOpenBlock(view, file);
    if (last && IsBelow(view, file, directory) && !IsBeingTruncated(view, file)) ids.push_back(last->id);
  }
  std::ranges::sort(ids);
  return ids;
}

// Returns those of the blocks that have more synced bytes than the namespace knows.
Result<std::vector<SyncedBlock>> GrownBlocks(const Core& core, const std::vector<BlockId>& ids, uint64_t probe,
                                             UnknownLength unknown) {
  std::vector<SyncedBlock> grown;
  for (const BlockId id : ids) {
    const auto view = core.blocks.open_blocks.Describe(id, probe);
    const auto file = core.blocks.blocks().FileOfOpen(id);
    if (!view || !file) continue;
    const auto length = SyncedLength(*view);
    if (!length && unknown == UnknownLength::kSkip) continue;
    if (!length) {
      const std::string path = FullPath(core.state->view(), *file);
      return Status(view->Tally().readable() == 0 ? Code::kFailedPrecondition : Code::kUnavailable,
                    "cannot take a snapshot of " + path + ": it is being written, and no DataNode tells the length of its last " +
                        "block; start or upgrade its DataNodes, or move the file out of the directory");
    }
    if (*length > view->block.length) grown.push_back({*file, {id, view->block.generation, *length}});
  }
  return grown;
}

void FillSyncedBlocks(std::span<const SyncedBlock> blocks, edit::Edit::Builder edit) {
  auto list = edit.initNoteSynced(static_cast<unsigned>(blocks.size()));
  for (unsigned i = 0; i < list.size(); ++i) {
    list[i].setInode(blocks[i].file.value());
    SetEditBlock(blocks[i].block, list[i].initBlock());
  }
}

Task<Status> ProbeAndNote(Core& core, InodeId directory, TimePoint deadline, UnknownLength unknown) {
  const std::vector<BlockId> ids = OpenBlocksBelow(core, directory);
  if (ids.empty()) co_return OkStatus();
  const uint64_t probe = core.blocks.open_blocks.Probe(ids);
  const TimePoint patient_until = core.clock.Now() + kProbePatience;
  std::function<bool()> is_answered = [&core, waiting = ids, probe, patient_until]() mutable {
    for (; !waiting.empty(); waiting.pop_back()) {
      const auto view = core.blocks.open_blocks.Describe(waiting.back(), probe);
      if (view && !core.blocks.open_blocks.IsAnswered(*view)) return core.clock.Now() >= patient_until;
    }
    return true;
  };
  TUSK_CO_TRY(co_await core.waiters.Wait(ids, std::move(is_answered), deadline));
  TUSK_CO_ASSIGN(const std::vector<SyncedBlock> grown, GrownBlocks(core, ids, probe, unknown));
  if (grown.empty()) co_return OkStatus();
  if (core.safe_mode.on()) co_return core.safe_mode.Refusal("the lengths of open files are not recorded in safe mode");
  TUSK_CO_TRY(SkipStampsOnce(core));
  for (size_t begin = 0; begin < grown.size(); begin += kSyncedBlocksPerEntry) {
    const auto some = std::span(grown).subspan(begin, std::min(kSyncedBlocksPerEntry, grown.size() - begin));
    const auto noted = co_await ProposeOwn(core, [some](edit::Edit::Builder edit) { FillSyncedBlocks(some, edit); });
    TUSK_CO_TRY(noted.status());
  }
  co_return OkStatus();
}

}  // namespace

std::optional<BlockRecord> FindOpenBlock(const View& view, InodeId file) {
  const auto inode = FindInode(view, file);
  if (!inode || inode->is_directory || inode->block_count == 0) return std::nullopt;
  auto last = FindBlock(view, file, inode->block_count - 1);
  if (last && !last->under_construction) last.reset();
  return last;
}

Status Apply(Transaction& tx, const EditContext&, EditOf<EditKind::NOTE_SYNCED> entry, Answer&) {
  for (const auto synced : entry.getNoteSynced()) {
    const InodeId file(synced.getInode());
    const Block block = FromEdit(synced.getBlock());
    auto last = FindOpenBlock(tx, file);
    if (!last || last->id != block.id || block.length <= last->length || IsBeingTruncated(tx, file)) continue;
    Inode inode = GetInode(tx, file);
    if (last->generation != block.generation || block.length > inode.block_size) {
      return AskAgain("the last block of " + FullPath(tx, file) + " has changed while it was measured; ask again");
    }
    inode.length += block.length - last->length;
    last->length = block.length;
    PutBlock(tx, file, inode.block_count - 1, *last);
    PutInode(tx, file, inode);
    tx.effects.blocks.push_back({BlockChange::Kind::kChanged, file, *last, {}});
  }
  return OkStatus();
}

Task<Status> NoteSyncedLengths(Core& core, InodeId directory, TimePoint deadline) {
  return ProbeAndNote(core, directory, deadline, UnknownLength::kFail);
}

// An entry is refused as a whole if the pipeline of one of its blocks has been recovered since the probe.
Task<Status> NoteAllSyncedLengths(Core& core) {
  Status noted;
  for (int attempt = 0; attempt < kNoteAttemptsForBackup && !core.safe_mode.on(); ++attempt) {
    noted = co_await ProbeAndNote(core, kRootInode, core.clock.Now() + 2 * kProbePatience, UnknownLength::kSkip);
    if (noted.ok() || !core.leads()) break;
  }
  co_return noted;
}

}  // namespace tusk::dfs::namenode

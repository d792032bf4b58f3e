#include "dfs/namenode/stripes/cold_search.h"

#include "dfs/namenode/core.h"
#include "dfs/protocol/trash.h"

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kSearchedPerStep = 1'000;
// The more blocks are sorted together, the less padding a stripe has. But stripes within one directory are freed at once when
// that is deleted, so a directory with so many blocks is grouped by itself.
constexpr size_t kBlocksOfOwnWindow = 60;
constexpr size_t kMaxWindowBlocks = 1'000;
// Blocks that fit into no group wait for the next window, up to so many.
constexpr size_t kMaxLeftOverBlocks = kBlocksOfOwnWindow / 2;

// Directories with a policy of their own have their own turn, and what is in the trash will soon be deleted.
bool IsSearchedWithParent(const View& view, InodeId directory) {
  const Inode inode = GetInode(view, directory);
  if (inode.has_xattrs && view.Look(ErasurePolicyKey(directory))) return false;
  return !inode.name.starts_with('.') || !IsInTrash(FullPath(view, directory));
}

}  // namespace

bool IsReadyToEncode(const Core& core, const Block& block) {
  const BlockTable& table = core.blocks.blocks();
  const BlockEntry* entry = table.Find(block.id);
  if (entry == nullptr || entry->role != StripeRole::kNone || entry->state != BlockState::kOk) return false;
  return entry->generation == block.generation && !table.corrupt.contains(block.id) &&
         !core.blocks.history.IsInGrace(block.generation, core.clock.WallMillis(), core.options.blocks.unknown_grace);
}

void ColdSearch::Step(const Core& core, int64_t now_ms, std::deque<BlockGroup>& groups) {
  const View& view = core.state->view();
  for (size_t work = 0; work < kSearchedPerStep && !is_done_; ++work) {
    if (cursor_.is_done()) {
      Group(groups);
      window_.clear();
      EnterNextRoot(view);
      continue;
    }
    const std::optional<Dirent> next = cursor_.Next(view);
    if (next && !next->is_directory) work += Collect(core, now_ms, next->inode);
    if (next && next->is_directory && IsSearchedWithParent(view, next->inode)) cursor_.Enter(next->inode);
    const bool leaves_files = !next || next->is_directory;
    if (window_.size() >= (leaves_files ? kBlocksOfOwnWindow : kMaxWindowBlocks)) Group(groups);
  }
}

void ColdSearch::EnterNextRoot(const View& view) {
  is_done_ = true;
  view.Scan(kErasurePolicyPrefix, ErasurePolicyKey(root_), [this](std::string_view key, std::string_view name) {
    const Result<ErasureCode> code = ParseErasurePolicy(name);
    code_ = code.ok() ? *code : kReplicated;
    root_ = ErasurePolicyKeyInode(key);
    is_done_ = false;
    return false;
  });
  if (is_done_ || !code_.encodes()) return;
  if (IsBelow(view, root_, kRootInode) && !IsInTrash(FullPath(view, root_))) cursor_.Enter(root_);
}

// Returns how many blocks it has looked at.
size_t ColdSearch::Collect(const Core& core, int64_t now_ms, InodeId id) {
  const View& view = core.state->view();
  const ErasureOptions& options = core.options.erasure;
  const Inode file = GetInode(view, id);
  const bool is_old = options.min_age.count() == 0 || file.modified_ms <= now_ms - options.min_age.count();
  if (file.under_construction || !is_old || !MayEncode(code_, file.replication)) return 0;
  uint32_t index = 0;
  for (const BlockRecord& record : FileBlocks(view, id)) {
    const ColdBlock cold{id, index++, {record.id, record.generation, record.stored()}};
    if (record.stored() <= options.packed_bytes || (record.stripe != BlockId() && view.Look(StripeKey(record.stripe)))) continue;
    found_bytes_ += record.stored();
    if (IsReadyToEncode(core, cold.block)) window_.push_back(cold);
  }
  return index;
}

void ColdSearch::Group(std::deque<BlockGroup>& groups) {
  if (window_.empty()) return;
  for (BlockGroup& group : TakeGroups(code_, window_)) groups.push_back(std::move(group));
  window_.resize(std::min(window_.size(), kMaxLeftOverBlocks));
}

}  // namespace tusk::dfs::namenode

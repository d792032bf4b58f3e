#include "dfs/namenode/hadoop_backend.h"

#include "dfs/namenode/core.h"
#include "dfs/namenode/image/snapshots.h"
#include "dfs/namenode/ops/apply.h"
#include "dfs/protocol/path.h"

namespace tusk::dfs::namenode {

hadoop::Backend::Role HadoopBackend::role() const {
  const Core* const core = core_();
  if (core != nullptr && core->leads()) return Role::kActive;
  return core == nullptr || core->replication.has_peers() ? Role::kStandby : Role::kStarting;
}

std::chrono::milliseconds HadoopBackend::trash_interval() const {
  const Core* const core = core_();
  return core == nullptr || !core->options.trash_scope.empty() ? std::chrono::milliseconds(0) : core->options.trash_interval;
}

InodeId HadoopBackend::FileOf(BlockId block) const {
  const Core* const core = core_();
  const BlockEntry* const entry = core == nullptr ? nullptr : core->blocks.blocks().Find(block);
  return entry == nullptr ? InodeId() : entry->inode;
}

InodeId HadoopBackend::InodeAt(const std::string& path) const {
  const Core* const core = core_();
  if (core == nullptr || !path.starts_with('/')) return {};
  const auto found = FindPath(core->state->view(), path);
  return found.ok() ? found->id : InodeId();
}

std::optional<hadoop::FileTail> HadoopBackend::TailOf(InodeId file) const {
  const Core* const core = core_();
  if (core == nullptr) return std::nullopt;
  const View& view = core->state->view();
  const auto inode = FindInode(view, file);
  if (!inode || inode->is_directory) return std::nullopt;
  hadoop::FileTail tail;
  tail.replication = inode->replication;
  if (const auto lease = FindLease(view, file)) tail.writer = hadoop::ClientKey{lease->holder.high, lease->holder.low};
  if (const auto last = inode->block_count > 0 ? FindBlock(view, file, inode->block_count - 1) : std::nullopt) {
    tail.last = {last->id, last->generation, last->length};
    tail.last_offset = inode->length - last->length;
    tail.last_is_open = last->under_construction;
  }
  return tail;
}

std::optional<std::string> HadoopBackend::PathOf(InodeId inode) const {
  const Core* const core = core_();
  if (core == nullptr || !FindInode(core->state->view(), inode)) return std::nullopt;
  std::string path = FullPath(core->state->view(), inode);
  if (!path.starts_with('/')) return std::nullopt;  // It is in a deleted tree.
  return path;
}

std::optional<uint16_t> HadoopBackend::ModeAboveMissingParent(const std::string& path) const {
  const Core* const core = core_();
  const auto normal = NormalizePath(path);
  if (core == nullptr || !normal.ok()) return std::nullopt;
  const auto walk = WalkPath(core->state->view(), *normal);
  if (!walk.ok() || walk->parent_exists()) return std::nullopt;
  return GetInode(core->state->view(), walk->inode()).mode;
}

bool HadoopBackend::HasRecentImage(uint64_t seconds, uint64_t entries) const {
  const Core* const core = core_();
  if (core == nullptr || core->snapshots == nullptr) return false;
  const std::optional<Duration> age = core->snapshots->age();
  return age && static_cast<uint64_t>(*age / std::chrono::seconds(1)) < seconds &&
         core->state->applied() - core->snapshots->last_index() < entries;
}

bool HadoopBackend::IsSnapshottable(InodeId directory) const {
  const Core* const core = core_();
  return core != nullptr && core->state->snapshots().Find(directory) != nullptr;
}

}  // namespace tusk::dfs::namenode

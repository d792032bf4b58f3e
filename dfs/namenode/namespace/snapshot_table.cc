#include "dfs/namenode/namespace/snapshot_table.h"

#include <glog/logging.h>

#include <algorithm>

namespace tusk::dfs::namenode {
namespace {

constexpr size_t kMaxRemembered = 100'000;

}  // namespace

void SnapshotTable::Load(const View& state) {
  state.Scan(kSnapshotsPrefix, {}, [this](std::string_view key, std::string_view value) {
    const auto place = ParseSnapshotKey(key);
    auto record = place && place->snapshot != 0 ? DecodeSnapshot(value) : std::nullopt;
    CHECK(place && (place->snapshot == 0 || record))
        << "a snapshot record of the applied state is broken; remove the NameNode's state folder: it is rebuilt";
    Apply({place->directory, place->snapshot, std::move(record), true});
    return true;
  });
}

void SnapshotTable::Apply(const SnapshotChange& change) {
  if (change.snapshot == 0) {
    if (change.allowed) {
      directories_[change.directory];
    } else {
      directories_.erase(change.directory);
    }
    return;
  }
  const auto before = snapshots_.find(change.snapshot);
  const bool was_there = before != snapshots_.end() && !before->second.record.deleted;
  const bool is_there = change.record && !change.record->deleted;
  if (was_there) {
    Directory& directory = directories_[change.directory];
    directory.by_name.erase(before->second.record.name);
    directory.numbers.erase(change.snapshot);
  }
  if (is_there) {
    Directory& directory = directories_[change.directory];
    directory.by_name[change.record->name] = change.snapshot;
    directory.numbers.insert(change.snapshot);
  }
  if (change.record) {
    snapshots_[change.snapshot] = {change.directory, *change.record};
    slots_[SlotOf(change.snapshot)] = change.snapshot;
    if (change.record->deleted) deleted_.insert(change.snapshot);
  } else if (before != snapshots_.end()) {
    snapshots_.erase(before);
    slots_.erase(SlotOf(change.snapshot));
    deleted_.erase(change.snapshot);
  }
  if (was_there == is_there) return;  // another name, or some versions fewer
  covers_.clear();
  next_inode_ = 0;
  for (auto newest = snapshots_.rbegin(); newest != snapshots_.rend() && next_inode_ == 0; ++newest) {
    if (!newest->second.record.deleted) next_inode_ = newest->second.record.next_inode;
  }
}

const SnapshotTable::Directory* SnapshotTable::Find(InodeId directory) const {
  const auto found = directories_.find(directory);
  return found == directories_.end() ? nullptr : &found->second;
}

const SnapshotTable::Snapshot* SnapshotTable::Find(uint64_t snapshot) const {
  const auto found = snapshots_.find(snapshot);
  return found == snapshots_.end() ? nullptr : &found->second;
}

uint64_t SnapshotTable::Find(InodeId directory, std::string_view name) const {
  const Directory* const snapshots = Find(directory);
  if (snapshots == nullptr) return 0;
  const auto found = snapshots->by_name.find(name);
  return found == snapshots->by_name.end() ? 0 : found->second;
}

uint64_t SnapshotTable::Newest(InodeId directory, uint64_t most) const {
  const Directory* const snapshots = Find(directory);
  if (snapshots == nullptr) return 0;
  const auto above = snapshots->numbers.upper_bound(most);
  return above == snapshots->numbers.begin() ? 0 : *std::prev(above);
}

uint64_t SnapshotTable::NextNumber() const {
  uint64_t next = last() + 1;
  while (slots_.contains(SlotOf(next))) ++next;
  return next;
}

uint64_t SnapshotTable::InSlot(uint64_t slot) const {
  const auto found = slots_.find(slot);
  return found == slots_.end() ? 0 : found->second;
}

const uint64_t* SnapshotTable::Remembered(InodeId inode, uint64_t most) const {
  const auto found = covers_.find({inode.value(), most});
  return found == covers_.end() ? nullptr : &found->second;
}

void SnapshotTable::Remember(InodeId inode, uint64_t most, uint64_t cover) const {
  if (covers_.size() >= kMaxRemembered) covers_.clear();
  covers_[{inode.value(), most}] = cover;
}

SnapshotInUse::SnapshotInUse(const SnapshotTable& table, uint64_t number)
    : table_(table), number_(number), taken_(number == 0 ? std::nullopt : std::optional(*table.Find(number))) {}

Status SnapshotInUse::Check() const {
  if (!taken_) return OkStatus();
  const auto* const now = table_.Find(number_);
  if (now != nullptr && *now == *taken_) return OkStatus();
  return Aborted("the snapshot " + taken_->record.name + " was deleted or renamed while it was read; ask again");
}

}  // namespace tusk::dfs::namenode

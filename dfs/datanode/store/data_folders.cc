#include "dfs/datanode/store/data_folders.h"

#include <algorithm>

#include <glog/logging.h>

#include "common/base/try.h"
#include "common/fault/rare_branch.h"
#include "dfs/datanode/store/folder_choice.h"
#include "dfs/datanode/store/replica_move.h"

namespace tusk::dfs::datanode {
namespace {

constexpr size_t kRememberedRecoveries = 10'000;

}  // namespace

DataFolders::DataFolders(Options options) : options_(std::move(options)), folders_(options_.places.size()) {
  for (size_t i = 0; i < folders_.size(); ++i) {
    folders_[i].disk = options_.places[i].disk;
    folders_[i].directory = options_.places[i].directory;
    folders_[i].failure = options_.places[i].failure;
    folders_[i].was_in_use = options_.places[i].was_in_use;
  }
}

DataFolders::~DataFolders() = default;

std::shared_ptr<BlockStore> DataFolders::store(size_t index) const {
  std::lock_guard lock(failures_mutex_);
  return folders_[index].store;
}

std::vector<std::shared_ptr<BlockStore>> DataFolders::StoresInUse() const {
  std::vector<std::shared_ptr<BlockStore>> stores;
  stores.reserve(folders_.size());
  std::lock_guard lock(failures_mutex_);
  for (const Folder& folder : folders_) {
    if (folder.store) stores.push_back(folder.store);
  }
  return stores;
}

std::shared_ptr<BlockStore> DataFolders::Find(BlockId id) const {
  const auto stores = StoresInUse();
  // Twice: a move may switch from a folder that is still to come to one that was passed.
  for (int pass = 0; pass < 2; ++pass) {
    for (const auto& store : stores) {
      if (store->StateOf(id)) return store;
    }
  }
  return nullptr;
}

Status DataFolders::ExplainAbsence(BlockId id, Status status) const {
  if (status.code() != Code::kNotFound) return status;
  std::lock_guard lock(failures_mutex_);
  for (const Folder& folder : folders_) {
    if (id <= folder.highest_id_lost.value_or(id)) {
      return Unavailable(BlockName(id) + " may have been on the disk of " + folder.directory + ", which was replaced");
    }
    if (folder.in_use || id > folder.highest_id_held.value_or(id)) continue;
    fault::Reached<"an open block may be in a failed data folder">();
    return Unavailable(BlockName(id) + " may be in the data folder " + folder.directory + ", which is out of use");
  }
  return status;
}

// Block ids only grow, so a folder that has been out of use since the start has only blocks that are older than this one.
void DataFolders::NoteNewBlock(BlockId id) {
  const BlockId before(id.value() - 1);
  std::lock_guard lock(failures_mutex_);
  for (Folder& folder : folders_) {
    if (!folder.in_use && !folder.highest_id_held) folder.highest_id_held = before;
    if (!folder.highest_id_lost) folder.highest_id_lost = before;
  }
}

// The folder of a block may change between the look-up and the call (a move); then the call does not find the block any more.
template <class F>
auto DataFolders::InFolderOf(BlockId id, const F& call) const {
  using Outcome = decltype(call(std::declval<BlockStore&>()));
  auto store = Find(id);
  while (store != nullptr) {
    Outcome outcome = call(*store);
    if (outcome.ok() || outcome.status().code() != Code::kNotFound) return outcome;
    auto now = Find(id);
    if (now == store) return outcome;
    store = std::move(now);
  }
  return Outcome(NotFound(BlockName(id) + " is not on this DataNode"));
}

// Those of the type first. What is to lie on a disk never lies in memory.
Result<std::vector<size_t>> DataFolders::FoldersWithRoom(uint64_t bytes, StorageType storage) {
  std::vector<FolderCandidate> candidates, others;
  Status full = Unavailable("no data folder is in use");
  const auto slow = SlowFolders();
  for (size_t i = 0; i < folders_.size(); ++i) {
    const auto held = store(i);
    if (!held) continue;
    const auto space = held->MeasureSpace();
    if (!space.ok()) {
      if (options_.hooks.trouble) options_.hooks.trouble(folders_[i].directory);
      full = space.status();
      continue;
    }
    const StorageType type = held->storage_type();
    if (type == StorageType::kRamDisk && storage != type) continue;
    (type == storage ? candidates : others).push_back({i, space->remaining, slow[i]});
  }
  std::vector<size_t> order;
  std::lock_guard lock(choice_mutex_);
  const uint64_t turn = turn_++;
  for (std::vector<FolderCandidate>* const left : {&candidates, &others}) {
    while (const auto chosen = ChooseFolder(*left, bytes, turn, random_.Unit())) {
      order.push_back(*chosen);
      std::erase_if(*left, [&](const FolderCandidate& candidate) { return candidate.index == *chosen; });
    }
  }
  if (!order.empty()) return order;
  if (candidates.empty()) candidates.swap(others);
  if (candidates.empty()) return full;
  order.push_back(candidates.front().index);  // its refusal says what is wrong
  return order;
}

Result<std::unique_ptr<ReplicaWriter>> DataFolders::Create(const Block& block, uint32_t chunk_bytes, Purpose purpose,
                                                           uint64_t expected_bytes, StorageType storage) {
  if (purpose == Purpose::kWrite) NoteNewBlock(block.id);
  {
    std::unique_lock lock(creating_mutex_);
    created_.wait(lock, [&] { return !creating_.contains(block.id); });
    const auto fence = recoveries_begun_.find(block.id);
    if (purpose == Purpose::kWrite && fence != recoveries_begun_.end() && fence->second > block.generation) {
      fault::Reached<"a writer sets up its pipeline after a lease recovery">();
      return Aborted("cannot create " + BlockName(block) + ": its file has been taken from this writer");
    }
    creating_.insert(block.id);
  }
  auto created = CreateAlone(block, chunk_bytes, purpose, expected_bytes, storage);
  std::lock_guard lock(creating_mutex_);
  creating_.erase(block.id);
  created_.notify_all();
  return created;
}

Result<std::unique_ptr<ReplicaWriter>> DataFolders::CreateAlone(const Block& block, uint32_t chunk_bytes, Purpose purpose,
                                                                uint64_t expected_bytes, StorageType storage) {
  if (const auto holder = Find(block.id)) return holder->Create(block, chunk_bytes, purpose, expected_bytes);
  TUSK_ASSIGN(const auto order, FoldersWithRoom(std::max<uint64_t>(expected_bytes, chunk_bytes), storage));
  Status refused = Unavailable("no data folder is in use");
  for (const size_t index : order) {
    const auto chosen = store(index);
    if (!chosen) continue;
    auto created = chosen->Create(block, chunk_bytes, purpose, expected_bytes);
    if (created.ok()) return created;
    refused = std::move(created).status();
    const bool elsewhere = refused.code() == Code::kNoSpace || refused.code() == Code::kIoError ||
                           refused.code() == Code::kPermissionDenied || refused.code() == Code::kNotFound;
    if (!elsewhere) break;
  }
  return refused;
}

Result<std::unique_ptr<ReplicaWriter>> DataFolders::Recover(const Block& block, Generation oldest, uint64_t resume_at,
                                                            uint32_t chunk_bytes) {
  return InFolderOf(block.id, [&](BlockStore& store) { return store.Recover(block, oldest, resume_at, chunk_bytes); });
}

Result<BlockStore::Participant> DataFolders::PrepareRecovery(const Block& block) {
  {
    std::lock_guard lock(creating_mutex_);
    Generation& begun = recoveries_begun_[block.id];
    begun = std::max(begun, block.generation);
    if (recoveries_begun_.size() > kRememberedRecoveries) {
      recoveries_begun_.erase(std::ranges::min_element(recoveries_begun_, {}, [](const auto& entry) { return entry.second; }));
    }
    if (creating_.contains(block.id)) return Unavailable(BlockName(block.id) + " is being created; ask again");
  }
  auto prepared = InFolderOf(block.id, [&](BlockStore& store) { return store.PrepareRecovery(block); });
  return prepared.ok() ? prepared : ExplainAbsence(block.id, prepared.status());
}

Result<BlockStore::Participant> DataFolders::Look(BlockId id) {
  auto seen = InFolderOf(id, [&](BlockStore& store) { return store.Look(id); });
  return seen.ok() ? seen : ExplainAbsence(id, seen.status());
}

Status DataFolders::Repair(const Block& block, ReplicaState state, ReplicaRepair::Source source) {
  const auto holder = Find(block.id);
  if (!holder) return NotFound(BlockName(block.id) + " is not on this DataNode");
  ReplicaRepair repair(*holder, std::move(source));
  return state == ReplicaState::kWaiting ? repair.RepairLeftOver(block) : repair.RepairFinalized(block);
}

Result<ReplicaReader> DataFolders::OpenForRead(BlockId id, Generation generation) {
  return InFolderOf(id, [&](BlockStore& store) { return store.OpenForRead(id, generation); });
}

Status DataFolders::Invalidate(const Block& block) {
  for (size_t tries = 0; tries <= folders_.size(); ++tries) {  // a move under way makes it appear in another folder
    const auto store = Find(block.id);
    if (store == nullptr) return OkStatus();
    TUSK_TRY(store->Invalidate(block));
  }
  return Unavailable(BlockName(block.id) + " moves between folders; try again");
}

Status DataFolders::InvalidatePacked(std::span<const Block> blocks) {
  for (const auto& store : StoresInUse()) TUSK_TRY(store->InvalidatePacked(blocks));
  return OkStatus();
}

Status DataFolders::Relocate(const Block& block, StorageType storage, const std::function<Status(uint64_t)>& pace) {
  const auto from = Find(block.id);
  if (from == nullptr) return NotFound(BlockName(block.id) + " is not on this DataNode");
  if (from->storage_type() == storage) return OkStatus();
  TUSK_ASSIGN(const auto order, FoldersWithRoom(block.length, storage));
  const auto to = store(order.front());
  if (!to || to->storage_type() != storage) {
    return Status(Code::kNoSpace, BlockName(block.id) + " stays on " + std::string(dfs::Name(from->storage_type())) + ": no " +
                                      std::string(dfs::Name(storage)) + " folder of this DataNode has room for it");
  }
  return ReplicaMove(*from, *to, moves_mutex_, pace).Run(block);
}

void DataFolders::ReportDamage(const Block& block) {
  const auto store = Find(block.id);
  if (store == nullptr) return;
  // A recovery may have cut an unfinished replica under its reader, so the scrubber decides.
  if (store->StateOf(block.id) != ReplicaState::kFinalized) Suspect(block);
  store->ReportDamage(block);
}

void DataFolders::Suspect(const Block& block) const {
  if (options_.hooks.suspected) options_.hooks.suspected(block);
}

void DataFolders::DoubtInventory() const {
  if (options_.hooks.inventory_doubted) options_.hooks.inventory_doubted();
}

std::optional<ReplicaState> DataFolders::StateOf(BlockId id) const {
  const auto store = Find(id);
  return store == nullptr ? std::nullopt : store->StateOf(id);
}

// Holds the locks of all folders, in their order, while at_snapshot runs.
void DataFolders::Collect(size_t index, std::span<const uint16_t> buckets,
                          const std::function<void(const Inventory&)>& at_snapshot, Inventory& inventory) const {
  if (index == folders_.size()) {
    std::sort(inventory.finalized.begin(), inventory.finalized.end());
    if (at_snapshot) at_snapshot(inventory);
    return;
  }
  const auto held = store(index);
  if (!held) return Collect(index + 1, buckets, at_snapshot, inventory);
  held->TakeInventory(
      [&](const Inventory& part) {
        inventory.finalized.insert(inventory.finalized.end(), part.finalized.begin(), part.finalized.end());
        inventory.damaged.insert(inventory.damaged.end(), part.damaged.begin(), part.damaged.end());
        inventory.unfinished.insert(inventory.unfinished.end(), part.unfinished.begin(), part.unfinished.end());
        Collect(index + 1, buckets, at_snapshot, inventory);
      },
      buckets);
}

DataFolders::Inventory DataFolders::TakeInventory(const std::function<void(const Inventory&)>& at_snapshot,
                                                  std::span<const uint16_t> buckets) const {
  Inventory inventory;
  std::lock_guard lock(moves_mutex_);
  Collect(0, buckets, at_snapshot, inventory);
  return inventory;
}

InventoryDigest DataFolders::Digest() const {
  InventoryDigest digest;
  std::lock_guard lock(moves_mutex_);
  for (const auto& store : StoresInUse()) digest.Add(store->Digest());
  return digest;
}

std::vector<Block> DataFolders::Damaged() const {
  std::vector<Block> damaged;
  for (const auto& store : StoresInUse()) {
    const auto here = store->Damaged();
    damaged.insert(damaged.end(), here.begin(), here.end());
  }
  return damaged;
}

Block DataFolders::Highest() const {
  Block highest;
  {
    std::lock_guard lock(failures_mutex_);
    highest = highest_of_failed_;
  }
  highest.generation = std::max(highest.generation, Generation(identity_->last_generation()));
  for (const auto& store : StoresInUse()) {
    const Block here = store->Highest();
    highest.id = std::max(highest.id, here.id);
    highest.generation = std::max(highest.generation, here.generation);
  }
  return highest;
}

bool DataFolders::IsDeclaredNew() const {
  return std::ranges::any_of(
      folders_, [](const Folder& folder) { return folder.in_use && folder.disk->Stat(Layout(folder.directory).NewDisk()).ok(); });
}

void DataFolders::RemoveNewDiskMarks() {
  for (Folder& folder : folders_) {
    if (!folder.in_use || !folder.disk->Stat(Layout(folder.directory).NewDisk()).ok()) continue;
    // The disk may have been replaced since the last probe.
    if (!folder.disk->Stat(Layout(folder.directory).Identity()).ok()) continue;
    const Status removed = folder.disk->Remove(Layout(folder.directory).NewDisk());
    LOG_IF(WARNING, !removed.ok()) << removed.message();
  }
}

Result<DataFolders::Space> DataFolders::MeasureSpace() const {
  Space sum;
  Status failure = Unavailable("no data folder is in use");
  bool measured = false;
  for (const auto& store : StoresInUse()) {
    const auto space = store->MeasureSpace();
    if (!space.ok()) {
      if (options_.hooks.trouble) options_.hooks.trouble(store->directory());
      failure = space.status();
      continue;
    }
    measured = true;
    sum.capacity += space->capacity;
    sum.used += space->used;
    sum.remaining += space->remaining;
  }
  if (!measured) return failure;
  return sum;
}

uint64_t DataFolders::used_bytes() const {
  uint64_t bytes = 0;
  for (const auto& store : StoresInUse()) bytes += store->used_bytes();
  return bytes;
}

size_t DataFolders::finalized_count() const {
  size_t count = 0;
  for (const auto& store : StoresInUse()) count += store->finalized_count();
  return count;
}

size_t DataFolders::unfinished_count() const {
  size_t count = 0;
  for (const auto& store : StoresInUse()) count += store->unfinished_count();
  return count;
}

std::vector<bool> DataFolders::SlowFolders() const {
  std::vector<std::optional<Duration>> medians;
  for (const Folder& folder : folders_) medians.push_back(folder.in_use ? folder.sync_time.Get() : std::nullopt);
  std::vector<bool> slow = JudgeSlow(medians);
  for (size_t i = 0; i < slow.size(); ++i) slow[i] = slow[i] || (in_use(i) && folders_[i].is_late);
  return slow;
}

std::vector<DataFolders::FolderFigures> DataFolders::Figures() const {
  std::vector<FolderFigures> figures;
  const auto slow = SlowFolders();
  for (size_t i = 0; i < folders_.size(); ++i) {
    FolderFigures& figure = figures.emplace_back();
    figure.directory = folders_[i].directory;
    figure.slow = slow[i];
    figure.storage = options_.places[i].type;
    if (const auto held = store(i)) {
      figure.replicas = held->finalized_count();
      if (const auto space = held->MeasureSpace(); space.ok()) figure.space = *space;
      continue;
    }
    std::lock_guard lock(failures_mutex_);
    figure.failure = folders_[i].failure;
  }
  return figures;
}

}  // namespace tusk::dfs::datanode

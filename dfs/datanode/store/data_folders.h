// The replicas of one DataNode: one BlockStore for each of its data folders (dfs.datanode_dir), seen as one.
//
// Invariants: every folder belongs to the same node of the same cluster; a block has a replica in at most one folder.
// Failure:    a folder that fails a sync or its probe (CheckFolder), or hangs, is taken out of use: its replicas are told as deleted, so
//             that the NameNode has them copied elsewhere, and whoever writes in it gets an error that his pipeline recovers
//             from. The node goes on while more than dfs.datanode_failed_folders_tolerated allow it; then Options::give_up ends
//             it. A folder comes back when its disk was mounted, replaced or marked as repaired (TryToTakeBack).
// Recovery:   each folder by itself (startup_scan.h); then of replicas that are in two folders one stays (duplicate_replicas.h).
// Thread:     any; calls block on the disks.
// Owner:      DataNode; it outlives every ReplicaWriter.
#pragma once

#include <atomic>
#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/random.h"
#include "dfs/datanode/store/block_store.h"
#include "dfs/datanode/store/folder_lock.h"
#include "dfs/datanode/store/node_identity.h"
#include "dfs/datanode/store/recent_median.h"
#include "dfs/datanode/store/replica_repair.h"

namespace tusk::dfs::datanode {

class DataFolders {
 public:
  struct Place {
    storage::Disk* disk = nullptr;
    std::string directory;
    Status failure;  // the caller found it unusable
    StorageType type{};
    bool was_in_use = false;
    // Creates the directory, if need be, and locks it. May be null.
    std::function<Result<FolderLock>()> take_lock{};
  };
  struct Hooks {
    std::function<void(ReplicaChange, const Block&)> changed;  // as BlockStore::Hooks::changed
    std::function<void(Duration)> synced;
    std::function<void(const std::string& directory)> trouble;  // CheckFolder should look at it, soon; must be quick
    std::function<void(const Block&)> suspected;                // somebody should verify this replica, soon; must be quick
    std::function<void()> inventory_doubted;                    // somebody should look for all replicas' files; must be quick
    std::function<void(const Status&)> give_up;                 // default: ends the process
    // TryToTakeBack calls these: while the node has no file of a failed folder open, and when the folder is in use again.
    std::function<void(const std::string& directory)> released;
    std::function<void(const std::string& directory)> taken_back;
  };
  struct Options {
    std::vector<Place> places;
    uint64_t reserved_bytes = 0;  // in each folder
    uint64_t packed_bytes = 0;    // as in BlockStore::Options
    uint64_t recycled_bytes = 0;  // the same
    size_t failed_tolerated = SIZE_MAX;
    Hooks hooks;
  };
  struct FolderFigures {
    std::string directory;
    BlockStore::Space space;
    size_t replicas = 0;
    Status failure;  // ok: in use
    bool slow = false;
    StorageType storage{};
  };
  using Purpose = BlockStore::Purpose;
  using Inventory = BlockStore::Inventory;
  using Space = BlockStore::Space;

  // kFailedPrecondition: a folder that is not this node's or not a DataNode's (nothing in any folder was changed), or too few
  // that can be used.
  static Result<std::unique_ptr<DataFolders>> Open(Options options);
  ~DataFolders();

  NodeIdentity& identity() { return *identity_; }

  // All as in BlockStore; in a folder of this type of storage where one has room, else in another.
  Result<std::unique_ptr<ReplicaWriter>> Create(const Block& block, uint32_t chunk_bytes, Purpose purpose,
                                                uint64_t expected_bytes, StorageType storage = {});
  Result<std::unique_ptr<ReplicaWriter>> Recover(const Block& block, Generation oldest, uint64_t resume_at, uint32_t chunk_bytes);
  // These two return kNotFound only if no failed or replaced disk can have the replica, because callers conclude that nothing was written.
  Result<BlockStore::Participant> PrepareRecovery(const Block& block);
  Result<BlockStore::Participant> Look(BlockId id);
  // `state` is kFinalized or kWaiting.
  Status Repair(const Block& block, ReplicaState state, ReplicaRepair::Source source);
  Result<ReplicaReader> OpenForRead(BlockId id, Generation generation);
  Status Invalidate(const Block& block);
  Status InvalidatePacked(std::span<const Block> blocks);
  void ReportDamage(const Block& block);
  // Somebody had trouble reading this replica, which may or may not be its fault: it is verified before any others.
  void Suspect(const Block& block) const;
  // Replicas whose files have vanished are soon reported as damaged.
  void DoubtInventory() const;
  Inventory TakeInventory(const std::function<void(const Inventory&)>& at_snapshot = nullptr,
                          std::span<const uint16_t> buckets = {}) const;
  InventoryDigest Digest() const;
  std::vector<Block> Damaged() const;
  // As in BlockStore, but the generation is at least the last one that a NameNode has told.
  Block Highest() const;
  // Whether an operator has marked a folder as a new disk (Layout::NewDisk). A mark counts once: it is removed after the node
  // has joined.
  bool IsDeclaredNew() const;
  void RemoveNewDiskMarks();
  std::optional<ReplicaState> StateOf(BlockId id) const;
  // Sums over the folders in use.
  Result<Space> MeasureSpace() const;
  uint64_t used_bytes() const;
  size_t finalized_count() const;
  size_t unfinished_count() const;

  size_t size() const { return folders_.size(); }
  std::vector<FolderFigures> Figures() const;
  // Writes, syncs and removes a small file in the folder, and compares its identity; takes it out of use if that fails.
  // The periodic checks also measure the silence of the other folders.
  Status CheckFolder(size_t index, bool is_periodic = false);
  // Returns true if the folder was out of use, and is in use now. Its replicas are then told to Hooks::changed. One thread at a
  // time may call it for a folder.
  bool TryToTakeBack(size_t index);
  // Moves a finalized replica to a folder of this type, unless it lies on one: replica_move.h. kNoSpace: none has room for it.
  Status Relocate(const Block& block, StorageType storage, const std::function<Status(uint64_t)>& pace);
  // Null when the folder is out of use.
  std::shared_ptr<BlockStore> store(size_t index) const;
  storage::Disk& disk(size_t index) const { return *folders_[index].disk; }
  // Held while a replica changes its folder.
  std::mutex& moves_mutex() const { return moves_mutex_; }
  const std::string& directory(size_t index) const { return folders_[index].directory; }

 private:
  struct Folder {
    storage::Disk* disk = nullptr;
    std::string directory;
    FolderLock lock;
    bool was_in_use = false;
    std::atomic<bool> in_use{false};
    std::atomic<bool> needs_repair{false};
    // Under failures_mutex_. While the folder is out of use, `store` is null, and calls may still be under way in `former_store`.
    std::shared_ptr<BlockStore> store;
    std::weak_ptr<BlockStore> former_store;
    Status failure;
    std::optional<BlockId> highest_id_held;  // of a folder out of use, if that is known
    // The same of a disk that was replaced while this process ran, or just before.
    std::optional<BlockId> highest_id_lost = BlockId();
    RecentMedian sync_time;
    // Under failures_mutex_: when its last probe ended, and how many each other folder has passed since.
    TimePoint probed_at = Clock::System().Now();
    std::map<size_t, size_t> probes_of_others;
    std::atomic<bool> is_late{false};
  };

  explicit DataFolders(Options options);
  // These are in folders_in_use.cc.
  Status OpenFolders();
  Status AcceptEmpty(size_t index);
  Status Prepare(size_t index);
  Result<std::shared_ptr<BlockStore>> OpenStore(size_t index, DataNodeId node);
  void PutInUse(size_t index, std::shared_ptr<BlockStore> store);
  void TakeOut(size_t index, const Status& reason);
  void NoteProbePassed(size_t index, bool is_periodic);
  bool IsRepaired(size_t index);
  Status TakeBack(size_t index);
  Status Join(size_t index, const std::shared_ptr<BlockStore>& returning);
  size_t failed_count() const;

  bool in_use(size_t index) const { return folders_[index].in_use; }
  std::vector<std::shared_ptr<BlockStore>> StoresInUse() const;
  std::vector<bool> SlowFolders() const;
  std::shared_ptr<BlockStore> Find(BlockId id) const;
  Status ExplainAbsence(BlockId id, Status status) const;
  void NoteNewBlock(BlockId id);
  Result<std::unique_ptr<ReplicaWriter>> CreateAlone(const Block& block, uint32_t chunk_bytes, Purpose purpose,
                                                     uint64_t expected_bytes, StorageType storage);
  void Collect(size_t index, std::span<const uint16_t> buckets, const std::function<void(const Inventory&)>& at_snapshot,
               Inventory& inventory) const;
  Result<std::vector<size_t>> FoldersWithRoom(uint64_t bytes, StorageType storage);
  template <class F>
  auto InFolderOf(BlockId id, const F& call) const;

  const Options options_;
  std::vector<Folder> folders_;
  std::unique_ptr<NodeIdentity> identity_;

  // Two replicas of one block must not begin in two folders. No lock is held meanwhile, because the disk may hang.
  std::mutex creating_mutex_;
  std::condition_variable created_;
  std::set<BlockId> creating_;
  // A recovery that finds no replica drops the block, so a writer that comes late must not be promised anything here.
  std::map<BlockId, Generation> recoveries_begun_;
  mutable std::mutex failures_mutex_;  // after the stores' locks
  Block highest_of_failed_;            // under failures_mutex_
  mutable std::mutex moves_mutex_;     // before the stores' locks
  std::mutex choice_mutex_;
  uint64_t turn_ = 0;
  Random random_{SecureRandom64()};
};

}  // namespace tusk::dfs::datanode

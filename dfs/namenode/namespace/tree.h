// The tree of inodes: finding paths, and changing it inside a transaction.
//
// Invariants: each inode but the root has exactly one directory entry, in its parent, under its own name; `children` counts a
//             directory's entries; Meta counts files, directories and blocks; a file has blocks 0 .. block_count - 1, of which
//             only the last may be under construction; a file is under construction exactly while it has a lease record. A tree
//             that was deleted and is too large for one entry has a Garbage record instead of a directory entry; no path leads
//             there, and the counts fall as it is reclaimed.
// Thread:     namespace loop.
#pragma once

#include <boost/container/small_vector.hpp>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "dfs/namenode/namespace/snapshot_table.h"
#include "dfs/namenode/namespace/state_store.h"
#include "dfs/namenode/records/records.h"

namespace tusk::dfs::namenode {

// What one entry did to blocks and leases: for the volatile tables, which are rebuilt at start from the state.
struct BlockChange {
  enum class Kind { kAllocated, kChanged, kRemoved };
  Kind kind = Kind::kChanged;
  InodeId inode;
  BlockRecord record;
  std::vector<DataNodeId> targets;  // kAllocated, and kChanged by a pipeline recovery
};
struct LeaseChange {
  InodeId inode;
  ClientId holder;
  bool held = false;
};
struct NodeChange {
  DataNodeId node;
  NodeAdminRecord record;
};
struct StripeChange {
  Stripe stripe;
  bool is_dropped = false;
};
struct Effects {
  std::vector<BlockChange> blocks;
  boost::container::small_vector<LeaseChange, 1> leases;
  std::vector<NodeChange> nodes;
  std::vector<InodeId> garbage;  // left to be reclaimed
  std::vector<SnapshotChange> snapshots;
  std::vector<InodeId> unsatisfied;  // roots of trees whose replicas are to move where policies want them
  std::vector<StripeChange> stripes;
  bool has_policy_change = false;  // of erasure coding
  void Clear() {
    stripes.clear();
    has_policy_change = false;
    blocks.clear();
    leases.clear();
    nodes.clear();
    garbage.clear();
    snapshots.clear();
    unsatisfied.clear();
  }
};

struct QuotaCharge {
  QuotaRef quota;
  Usage more;
};

class Transaction;
// Saves what the key is now, if a snapshot has it and no version of it (history.h). `next`: the value that it gets.
void KeepVersion(Transaction& tx, std::string_view key, const std::string_view* next = nullptr);

struct OwnerCharge {
  std::string owner;
  Usage more;
};

// One entry's work: its changes, the counters, the effects and what it owes to quotas so far. Whatever it changes, snapshots
// keep.
class Transaction : public Changes {
 public:
  Transaction(StateStore& store, const Meta& before, const SnapshotTable& taken, Effects& into)
      : Changes(store), meta(before), snapshots(taken), effects(into) {}

  void Put(std::string_view key, std::string_view value) {
    if (snapshots.next_inode() != 0) KeepVersion(*this, key, &value);
    Changes::Put(key, value);
  }
  void Delete(std::string_view key) {
    if (snapshots.next_inode() != 0) KeepVersion(*this, key);
    Changes::Delete(key);
  }
  template <class Alter>
  bool Change(std::string_view key, const Alter& alter) {
    if (snapshots.next_inode() != 0) KeepVersion(*this, key);
    return Changes::Change(key, alter);
  }

  Meta meta;
  const SnapshotTable& snapshots;  // before this entry
  Effects& effects;
  std::vector<QuotaCharge> charges{};        // one for each quota
  std::vector<OwnerCharge> owner_charges{};  // one for each user
};

// As far as a path leads. Where it goes through symlinks, what it leads to takes the path's place.
class Walk {
 public:
  explicit Walk(std::string_view path) : path_(path == "/" ? std::string_view() : path) {}

  bool is_root() const { return path_.empty(); }
  bool exists() const { return end_ == path_.size(); }
  bool parent_exists() const { return exists() || path_.find('/', end_ + 1) == std::string_view::npos; }
  bool last_is_directory() const { return last_is_directory_; }  // the last inode
  bool last_is_symlink() const { return last_is_symlink_; }
  bool followed() const { return links_ > 0; }                    // a symlink
  InodeId inode() const { return inode_; }                        // the last that exists
  InodeId parent() const { return exists() ? parent_ : inode_; }  // of the path's last component, when that parent exists
  std::string_view name() const { return is_root() ? path_ : path_.substr(path_.rfind('/') + 1); }  // the last component
  // The component after the last that exists: there must be one.
  std::string_view next() const { return path_.substr(end_ + 1, path_.find('/', end_ + 1) - end_ - 1); }
  std::string_view path() const { return path_; }  // empty: the root
  std::string_view walked() const { return path_.substr(0, end_); }

  // The next component is this inode.
  void Step(const Dirent& next_inode) {
    end_ += next().size() + 1;
    parent_ = inode_;
    inode_ = next_inode.inode;
    last_is_directory_ = next_inode.is_directory;
    last_is_symlink_ = next_inode.is_symlink;
  }
  // The last inode is a symlink: the walk begins anew, at the root, on the path that it leads to. kInvalidArgument: too many
  // symlinks.
  Status Follow(const View& view);
  // What the path names is gone.
  void StepBack() {
    end_ -= name().size() + 1;
    inode_ = parent_;
    last_is_directory_ = true;
    last_is_symlink_ = false;
  }

 private:
  std::string_view path_;  // empty: the root
  size_t end_ = 0;         // so many of its bytes lead to what exists
  InodeId inode_ = kRootInode;
  InodeId parent_;  // of inode_
  bool last_is_directory_ = true;
  bool last_is_symlink_ = false;
  uint16_t links_ = 0;                           // that were followed
  std::unique_ptr<const std::string> leads_to_;  // path_, once one was
};
// Whether a path that ends at a symlink means what it leads to, or the link itself.
enum class AtEnd { kFollow, kLink };

// kNotADirectory when a component before the last is a file; kInvalidArgument: too many symlinks. A path that ends early is not
// an error: see Walk::exists. But one that goes on with `.snapshot` is, kPermissionDenied: nothing can be made there. Who only
// reads asks Namespace::visible().
Result<Walk> WalkPath(const View& view, std::string_view path, AtEnd at_end = AtEnd::kFollow);
// The inode at the path. kNotFound, kNotADirectory; kInvalidArgument: too many symlinks.
struct Found {
  InodeId id;
  Inode inode;
};
Result<Found> FindPath(const View& view, std::string_view path, AtEnd at_end = AtEnd::kFollow);

std::optional<Inode> FindInode(const View& view, InodeId id);
bool FindInode(const View& view, InodeId id, Inode& inode);  // into a new one
Inode GetInode(const View& view, InodeId id);                // it must exist: CHECK
std::optional<Dirent> FindDirent(const View& view, InodeId parent, std::string_view name);
std::optional<BlockRecord> FindBlock(const View& view, InodeId inode, uint32_t index);
std::vector<BlockRecord> FileBlocks(const View& view, InodeId inode);
std::optional<Lease> FindLease(const View& view, InodeId inode);
std::optional<ClientId> FindHolder(const View& view, InodeId inode);  // of its lease
std::string FullPath(const View& view, InodeId inode);
// The storage policy that an inode goes by: its own, or that of the nearest directory above it that has one; 0: none.
uint8_t StoragePolicyOf(const View& view, InodeId inode);

void PutInode(Transaction& tx, InodeId id, const Inode& inode);
void PutBlock(Transaction& tx, InodeId inode, uint32_t index, const BlockRecord& block);

struct Attributes {
  std::string_view owner;
  uint16_t mode = 0;
  int64_t time_ms = 0;
  uint16_t unmasked = 0;  // the mode before the maker's umask, for directories with default ACLs
};
// Gives an inode, which has its parent and name, the owner, group, mode and ACL of a new one there. The parent gains `more_children`.
void SetNewAttributes(Transaction& tx, Inode& inode, const Attributes& attributes, int32_t more_children);
// Adds an entry for a new inode below an existing directory. The name must be free. Who adds directories by themselves moves
// something into the last one: that tells those above how deep they are.
InodeId AddDirectory(Transaction& tx, InodeId parent, std::string_view name, const Attributes& attributes);
InodeId AddSymlink(Transaction& tx, InodeId parent, std::string_view name, const Attributes& attributes, std::string_view target);
// Fills in what a file has in common with a directory.
InodeId AddFile(Transaction& tx, InodeId parent, std::string_view name, const Attributes& attributes, Inode& file);
// Make the missing directories above what the path names, and with it; the walk steps on. Its last inode must be a directory.
void AddMissingParents(Transaction& tx, Walk& walk, const Attributes& attributes);
void AddMissingDirectories(Transaction& tx, Walk& walk, const Attributes& attributes);
// What is made or moved may lie this deep, as in HDFS: who looks for the way up takes a step for each level.
inline constexpr size_t kMaxLevels = 1000;
// Takes an inode out of its directory and puts it into another (or the same) one.
void Move(Transaction& tx, InodeId id, InodeId new_parent, std::string_view new_name, int64_t time_ms);
// Removes the inode with all below it, its blocks and leases (reclaim.cc): at once from sight; of a large tree most is left as
// garbage. Not the root.
void RemoveTree(Transaction& tx, InodeId id, int64_t time_ms);
// Removes of these roots of garbage as much as one entry may.
void ReclaimSome(Transaction& tx, const std::vector<InodeId>& roots);
// The change of a directory whose number of entries changes; `made`, a new one, gets its group and what its ACL says of new
// names.
void ChangeChildren(Transaction& tx, InodeId directory, int32_t by, int64_t time_ms, Inode* made = nullptr,
                    uint16_t unmasked = 0);
void GrantLease(Transaction& tx, InodeId inode, const Lease& lease);  // nobody has it
void EndLease(Transaction& tx, InodeId inode);
void EndLease(Transaction& tx, InodeId inode, const ClientId& holder);  // who is known to have it
bool IsBelow(const View& view, InodeId id, InodeId ancestor);           // or the same

}  // namespace tusk::dfs::namenode

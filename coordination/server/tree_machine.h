// The coordination tree as what a group replicates: entries into the tree, the tree into snapshots on disk, and back.
//
// Recovery:   Open reads the newest whole snapshot; a damaged one is an error, not a reason to go back in time: the log behind an
//             older one is gone.
// Durability: of a snapshot when Save has answered.
// Thread:     the group's loop; blocking work on the pool given.
// Owner:      disk and pool outlive it.
#pragma once

#include <functional>
#include <memory>
#include <optional>
#include <string>

#include "common/runtime/worker_pool.h"
#include "common/storage/disk.h"
#include "coordination/group/machine.h"
#include "coordination/tree/tree.h"

namespace tusk::coordination {

class TreeMachine final : public StateMachine {
 public:
  struct Callbacks {
    std::function<void(const Command&, const Outcome&)> applied = {};  // after each command, before the next
    std::function<void()> replaced = {};                               // the state has jumped: a snapshot took its place
    std::function<void(raft::Role, Term, raft::NodeId)> role = {};
    TreeListener* listener = nullptr;
  };
  static Result<std::unique_ptr<TreeMachine>> Open(storage::Disk& disk, WorkerPool& pool, std::string directory);
  void Connect(Callbacks callbacks);  // before the first entry

  static std::string PathOf(const std::string& directory, LogIndex index);  // of a snapshot

  LogIndex applied() const override { return applied_; }
  void Apply(std::span<const raft::Entry> entries) override;
  std::optional<Snapshot> NewestSnapshot() const override { return snapshot_; }
  Task<Status> Install(Snapshot snapshot) override;
  void OnRole(raft::Role role, Term term, raft::NodeId leader) override;

  const Tree& tree() const { return *tree_; }
  int64_t ConfigurationVersion() const;  // of /zookeeper/config: the entry that changed the members last
  // Of entries since the last snapshot.
  uint64_t log_bytes() const { return log_bytes_; }
  // Takes a while, during which entries are applied. One at a time: kAborted.
  Task<Status> Save();
  // The same into a file elsewhere, which is not its newest snapshot then. Not beside Save.
  Task<Status> SaveAs(std::string path);

 private:
  TreeMachine(storage::Disk& disk, WorkerPool& pool, std::string directory)
      : disk_(disk), pool_(pool), directory_(std::move(directory)), tree_(std::make_shared<Tree>()) {}
  Task<Status> Write(Snapshot snapshot);
  Status RemoveOlder(const std::string& than);

  storage::Disk& disk_;
  WorkerPool& pool_;
  const std::string directory_;
  std::shared_ptr<Tree> tree_;
  Callbacks callbacks_;
  LogIndex applied_ = 0;
  Term term_ = 0;
  raft::Configuration configuration_;
  std::optional<Snapshot> snapshot_;
  uint64_t log_bytes_ = 0;
  bool saving_ = false;
  uint64_t replacements_ = 0;
  Outcome outcome_;
};

}  // namespace tusk::coordination

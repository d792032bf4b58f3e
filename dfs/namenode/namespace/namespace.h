// The namespace: a deterministic state machine over the NameNode's log.
//
// Apply(entry) is the only way to change it, live and at restart. The same entries in the same order give the same bytes in the
// store, whatever happened between: Digest() proves it in tests.
// Invariants: entries are applied once, in index order without gaps; an entry that fails changes nothing but the kept answer.
// Durability: of the log; the store is applied state (state_store.h).
// Thread:     namespace loop.
#pragma once

#include <memory>

#include "common/base/result.h"
#include "coordination/log/log.h"
#include "dfs/namenode/edits/edit.capnp.h"
#include "dfs/namenode/namespace/history.h"
#include "dfs/namenode/namespace/retry_answers.h"
#include "dfs/namenode/namespace/tree.h"
#include "dfs/namenode/namespace/visible_view.h"

namespace tusk::dfs::namenode {

class Namespace {
 public:
  using Options = StateStore::Options;
  // kCorruption: the store is of another format or broken; destroy it and apply the whole log.
  static Result<std::unique_ptr<Namespace>> Open(std::unique_ptr<storage::KeyValueStore> store, Options options);

  struct Applied {
    Answer answer;
    Effects effects;
  };
  // CHECKs that index is applied() + 1. `applied` is one to be used again, with what it held gone.
  void Apply(coordination::LogIndex index, edit::Edit::Reader edit, Applied& applied);
  Applied Apply(coordination::LogIndex index, edit::Edit::Reader edit) {
    Applied applied;
    Apply(index, edit, applied);
    return applied;
  }

  // Applies an entry that is not an edit: the first of a term, or a configuration of the group.
  void ApplyGroupEntry(const coordination::EntryView& entry);

  // The answer kept for a repeated request; kAborted for a late duplicate (retry_answers.h).
  Status FindAnswer(ClientId client, uint64_t sequence, std::optional<Answer>& kept) const {
    return retries_.Find(store_, client, sequence, kept);
  }
  // Whether there was such an answer, kept or not.
  bool HasAnswered(ClientId client, uint64_t sequence) const { return retries_.Has(client, sequence); }

  const View& view() const { return store_; }
  const View& visible() const { return visible_; }  // the same with snapshots, for what only reads
  const SnapshotTable& snapshots() const { return snapshots_; }
  History history() const { return {store_, snapshots_}; }
  // For the soft state: PutSoft, DeleteSoft, Find, Scan.
  StateStore& store() { return store_; }
  const Meta& meta() const { return meta_; }
  const LeaderRecord& leader() const { return leader_; }
  coordination::LogIndex applied() const { return meta_.applied; }
  size_t kept_answers() const { return retries_.size(); }
  size_t remembered_answers() const { return retries_.remembered(); }

  // All blocks, those that only snapshots have too, all stripes and all leases: fills the volatile tables at start.
  void ForEachBlock(const std::function<void(InodeId inode, const BlockRecord& block)>& visit) const;
  void ForEachStripe(const std::function<void(const Stripe& stripe)>& visit) const;
  void ForEachLease(const std::function<void(InodeId inode, const ClientId& holder)>& visit) const;

  // Of every key and value of the log's state; soft keys are left out.
  uint32_t Digest() const;

 private:
  Namespace(std::unique_ptr<storage::KeyValueStore> store, Options options);
  void NoteFirstEditOfLeader(Transaction& tx);

  StateStore store_;
  Meta meta_;
  LeaderRecord leader_;
  RetryAnswers retries_;
  SnapshotTable snapshots_;
  const VisibleView visible_{store_, snapshots_};
};

}  // namespace tusk::dfs::namenode

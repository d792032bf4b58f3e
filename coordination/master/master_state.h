// The replicated state of a master (the NameNode or the JobTracker), as its MasterGroup drives it.
//
// Thread: the master's loop.
#pragma once

#include <span>
#include <string>

#include "common/base/result.h"
#include "common/runtime/task.h"
#include "coordination/raft/types.h"

namespace tusk::coordination {

// A file, in the master's own format, that holds the state after all entries up to `index`. The group keeps the term and the
// members that belong to that index, so the file needs neither.
struct SnapshotFile {
  LogIndex index = 0;
  std::string path = {};
};

class MasterState {
 public:
  virtual ~MasterState() = default;

  // Returns the last entry that the state contains when the group is attached. It is at least log().first_index() - 1.
  virtual LogIndex applied() const = 0;
  // Applies committed entries, in order and without gaps, on every member. Only entries of type kData are the master's, and only
  // they have a payload for it, which is aligned for Cap'n Proto. The others only advance the applied index.
  virtual void Apply(std::span<const raft::Entry> entries) = 0;

  // This master serves from now on: every entry of earlier terms is applied. `term` is the epoch of its orders.
  virtual void OnLead(Term term) = 0;
  // This master no longer serves. Entries that it appended and that are not applied yet may or may not be committed, and other
  // entries may get their indexes, so their callers must be answered with kUnavailable. It is called once after each OnLead: before
  // any entry of another leader is applied, and also by MasterGroup::Stop.
  virtual void OnStepDown() = 0;
  // Returns why requests would fail if this standby took over now, or an empty string. No handover goes to it meanwhile, unless the
  // leader stops and has no other standby.
  virtual std::string WhyNotReadyToLead() const { return {}; }

  // Returns a snapshot for a member that needs entries which the log has dropped. Its index is at least `min_index`, which is
  // applied here. An existing file will do. The file must not change, but it may be removed while it is being sent.
  virtual Task<Result<SnapshotFile>> ExportSnapshot(LogIndex min_index) = 0;
  // Replaces the state with the leader's snapshot, durably: after a restart, applied() is at least its index. The file is synced,
  // and may be renamed to another place under the master's directory. Nothing is applied meanwhile. After an error the state must
  // be as before, and the leader sends the snapshot again.
  virtual Task<Status> InstallSnapshot(SnapshotFile snapshot) = 0;
};

}  // namespace tusk::coordination

// Makes small appends durable with one sync, which concurrent writers share. Without it, each needs a sync of a growing data file
// and another of its checksums. The journal's blocks are allocated and written beforehand, so its sync changes no metadata.
//
// Invariants: a record repeats what the replica's files have in the page cache. A replica's bytes do not change while the journal
//             has records of it; see Retire.
// Durability: a checkpoint syncs the files of all records, and only then empties the journal.
// Recovery:   ReplayJournal.
// Errors:     after a failed write or sync, every call fails.
// Thread:     any. Callers may hold a replica's mutex, which the journal never takes.
#pragma once

#include <condition_variable>
#include <functional>
#include <map>
#include <memory>
#include <mutex>

#include "common/storage/disk.h"
#include "dfs/datanode/store/journal_format.h"
#include "dfs/datanode/store/layout.h"

namespace tusk::dfs::datanode {

class Journal {
 public:
  // They expire when the replica is finalized or deleted, and then need no sync.
  struct ReplicaFiles {
    std::weak_ptr<storage::File> data, meta;
  };

  // The file is created when it is first needed.
  Journal(storage::Disk& disk, std::string path, uint64_t bytes) : disk_(disk), path_(std::move(path)), bytes_(bytes) {}

  uint64_t max_append_bytes() const { return bytes_ / 32; }
  // Makes the record durable, and then calls `complete_files`, during which no checkpoint runs. Returns false if it has no room,
  // and the caller must sync its own files.
  Result<bool> Commit(const JournalRecord& record, const ReplicaFiles& files, const std::function<Status()>& complete_files);
  // Removes the records of a replica that is about to be truncated or created again.
  Status Retire(BlockId block);

 private:
  using Lock = std::unique_lock<std::mutex>;

  Status CreateFile();
  Status WriteNewSalt();
  void Checkpoint(Lock& lock);
  void SyncPending(Lock& lock);

  storage::Disk& disk_;
  const std::string path_;
  const uint64_t bytes_;

  std::mutex mutex_;
  std::condition_variable changed_;
  std::unique_ptr<storage::File> file_;
  uint64_t salt_ = 0;
  std::map<BlockId, ReplicaFiles> replicas_;
  // The records that are not written yet. They end at `end_`.
  std::string pending_;
  uint64_t end_ = kJournalHeaderBytes, durable_end_ = kJournalHeaderBytes;
  size_t commits_under_way_ = 0, refusals_ = 0;
  bool is_syncing_ = false, is_checkpointing_ = false;
  Status failure_;
};

// Writes the records to the replicas in rbw, notes in their sync marks what may be lost, syncs them, and removes the journal. It can
// be repeated after a crash.
Status ReplayJournal(storage::Disk& disk, const Layout& layout);

}  // namespace tusk::dfs::datanode

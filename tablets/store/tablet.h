// A tablet that this server has open: a range of rows, their cells, and the order in which changes reach the log and the store.
//
// Invariants: a change is applied only after it is durable, and its rows stay locked until then, so no read sees a write that a
//             crash could undo.
// Errors:     kNotLeader if the rows are not served here any more. Nothing has happened then, and the caller looks for their owner.
// Thread:     any. checkpoint_mutex_ is locked before locks_, and that before mutex_.
#pragma once

#include <atomic>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>

#include "tablets/model/load_sample.h"
#include "tablets/model/row_change.h"
#include "tablets/store/cell_store.h"
#include "tablets/store/change_log.h"
#include "tablets/store/paused_rows.h"
#include "tablets/store/row_locks.h"
#include "tablets/store/write_ahead_log.h"

namespace tusk::tablets {

class Tablet {
 public:
  // Stores a checkpoint in the catalog.
  using Commit = std::function<Status(const wire::Checkpoint&)>;

  Tablet(std::string id, KeyRange range, std::unique_ptr<CellStore> store, WriteAheadLog& log, const Clock& clock);

  // Reads, changes, drops or measures rows.
  Status Execute(const Table& table, const wire::TabletRequest& request, wire::TabletReply* reply, const RowTest& test = nullptr);
  // The visitor, if there is one, gets the cells in place of the page (page_reader.h). They count only if the read succeeds.
  // With a visitor, any `part_cells` lets a slow read pause within a row.
  Status Read(const Table& table, const wire::ReadRequest& request, wire::RowPage* page, CellVisitor* visitor = nullptr);
  void DropExpiredPausedRows() { paused_rows_.DropExpired(); }
  // Adds rows of a bulk load, all or none, and returns when they are durable. `source` gives the table as it is at that moment.
  Status Load(const TableSource& source, const wire::LoadRequest& request, const Commit& commit);

  // Flushes, and commits a checkpoint that has every acknowledged write. Requests go on meanwhile.
  Status Checkpoint(const Commit& commit);
  // Commits the files as compactions have left them, so that the replaced ones can be deleted.
  Status CommitFiles(const Commit& commit);
  // Stops serving the rows from `row` on, and commits a checkpoint from which another tablet can take them. With the first row
  // of the range, it stops serving altogether. If `commit` fails, those rows are no longer served here either.
  Status GiveUpFrom(const std::string& row, const Commit& commit);

  // Frees the space of change records that have expired.
  Status DropExpiredChanges();
  // Frees that of deleted and expired cells, and merges small files. It can take long. One thread at a time.
  Status Reclaim(const std::stop_token& stop);

  // Waits for the writes under way, and makes later ones wait, as well as splits and moves. Any thread may end the hold.
  Result<std::unique_lock<RowLocks>> HoldWrites(const KeyRange& rows);
  // Returns a checkpoint with all that was applied before the call. It is not committed, so the caller must keep the collector
  // from its files. Any thread may call this.
  Result<wire::Checkpoint> FlushAndCapture();
  Status Flush() { return store_->Flush(); }

  // The rows that are served here. Nothing: none.
  std::optional<KeyRange> range() const;
  // No entry of this tablet before this one is missing from the last checkpoint. Nothing: none at all is missing.
  std::optional<uint64_t> first_unflushed() const;
  bool has_uncommitted_files() const { return store_->file_changes() != committed_file_changes_; }
  // A change is in the log but could not be applied, so only a takeover can make the tablet right again.
  Status failure() const;
  // Returns the requests since the last call.
  LoadSample TakeLoad();
  wire::TabletUsage Usage() const;
  const std::string& id() const { return id_; }
  const CellStore& store() const { return *store_; }
  // For tests, once the changes that were replayed into the store are flushed. It waits for writes and checkpoints.
  Status CheckInvariants();

 private:
  friend class WriteGroup;

  // No row has this key. Its lock orders the writes of the closed time and of the writers' sequence numbers.
  static constexpr char kNoRow[] = "";

  Status Drop(const Table& table, const KeyRange& rows);
  // All rows must be locked.
  Status ApplyLoad(const TableSource& source, const wire::LoadRequest& request, const std::function<Status()>& apply);
  Status LogAndApply(rocksdb::WriteBatch* batch);
  // Its steps before and after the log.
  Status PrepareToLog();
  Status ApplyLogged(rocksdb::WriteBatch* batch);
  std::optional<wire::ChangeStream> CurrentChangeStream() const;
  Status LogAndApplyWithRecords(const wire::ChangeStream& stream, std::vector<wire::ChangeRecord> records,
                                rocksdb::WriteBatch* batch);
  // Logs that no later change has a commit time up to now. The caller holds kNoRow or all rows.
  Status CloseChanges();
  Status CloseChangesIfDue(const KeyRange& rows, int64_t through_us);
  Status DropWithRecords(const Table& table, const wire::ChangeStream& stream, const KeyRange& rows);
  Status ReadChanges(const wire::ChangePageRequest& request, wire::ChangePage* page);
  Status AwaitWrites(const KeyRange& rows);
  Status CheckServed(const KeyRange& rows) const;
  void CountRequest(std::string_view row);
  Status CaptureAndCommit(uint64_t log_sequence, const Commit& commit);

  const std::string id_;
  const std::unique_ptr<CellStore> store_;
  WriteAheadLog& log_;
  const Clock& clock_;
  RowLocks locks_;
  ChangeLog changes_{store_->database(), clock_};
  PausedRows paused_rows_{clock_};

  mutable std::mutex mutex_;
  std::optional<KeyRange> range_;
  // The store may have cells of a bulk load in these rows that are not yet durable, so they are not served.
  std::optional<KeyRange> loading_;
  // The second is what the first will be if the checkpoint that is being taken succeeds.
  std::optional<uint64_t> first_unflushed_, first_after_checkpoint_;
  Status failure_;
  LoadSample load_;
  std::atomic<uint64_t> rows_read_ = 0, rows_changed_ = 0;

  // A checkpoint that began before a bulk load must not be committed after it, or older writes would be replayed over its cells.
  std::mutex checkpoint_mutex_;
  uint64_t committed_sequence_ = 0;
  std::atomic<uint64_t> committed_file_changes_ = 0;
};

}  // namespace tusk::tablets

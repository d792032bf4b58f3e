#include "tablets/store/tablet.h"

#include <glog/logging.h>

#include "common/base/invariants.h"
#include "common/base/try.h"
#include "tablets/store/page_reader.h"
#include "tablets/store/rocksdb_status.h"
#include "tablets/store/write_group.h"

namespace tusk::tablets {

Tablet::Tablet(std::string id, KeyRange range, std::unique_ptr<CellStore> store, WriteAheadLog& log, const Clock& clock)
    : id_(std::move(id)), store_(std::move(store)), log_(log), clock_(clock), range_(std::move(range)) {
  store_->StartReclaiming();
}

Status Tablet::Execute(const Table& table, const wire::TabletRequest& request, wire::TabletReply* reply, const RowTest& test) {
  switch (request.operation_case()) {
    case wire::TabletRequest::kRead: return Read(table, request.read(), reply->mutable_page());
    case wire::TabletRequest::kChange:
      return WriteGroup(*this, table).CommitAlone({request.change(), test, reply->mutable_results()});
    case wire::TabletRequest::kDrop: return Drop(table, KeyRange::From(request.drop()));
    case wire::TabletRequest::kReadChanges: return ReadChanges(request.read_changes(), reply->mutable_changes());
    case wire::TabletRequest::kAwaitWrites: return AwaitWrites(KeyRange::From(request.await_writes()));
    case wire::TabletRequest::kCompact: {
      const KeyRange rows = KeyRange::From(request.compact().rows());
      TUSK_TRY(CheckServed(rows));
      const Status compacted = request.compact().only_flushes() ? store_->Flush() : store_->Compact(request.compact().is_major());
      // A tablet that has moved meanwhile has left the new files behind.
      TUSK_TRY(CheckServed(rows));
      return compacted;
    }
    case wire::TabletRequest::kMeasure:
      reply->set_bytes(store_->Bytes(KeyRange::From(request.measure())));
      return CheckServed(KeyRange::From(request.measure()));
    default: break;
  }
  return {Code::kUnimplemented, "this tablet server does not know the operation; run the same version of Tusk on all servers"};
}

Status Tablet::Read(const Table& table, const wire::ReadRequest& request, wire::RowPage* page, CellVisitor* visitor) {
  if (request.ranges().empty()) return OkStatus();
  const Status read = ReadPage(store_->database(), table, request, clock_.WallMillis() * 1000, page,
                               {&paused_rows_, visitor, visitor != nullptr && request.part_cells() > 0});
  // This comes second: rows that are still served here cannot have been changed elsewhere during the read.
  TUSK_TRY(CheckServed({request.ranges(0).start(), request.ranges().rbegin()->end()}));
  // RocksDB names a file only by its own number.
  if (read.code() == Code::kCorruption) return read.WithContext("cannot read tablet " + id_ + " of table " + table.name());
  TUSK_TRY(read);
  CountRequest(request.ranges(0).start());
  rows_read_ += static_cast<uint64_t>(std::max<int64_t>(page->row_count(), 1));
  return OkStatus();
}

Status Tablet::Drop(const Table& table, const KeyRange& rows) {
  if (rows.empty()) return OkStatus();
  const std::lock_guard all_rows(locks_);
  TUSK_TRY(CheckServed(rows));
  if (const auto stream = CurrentChangeStream()) {
    TUSK_TRY(DropWithRecords(table, *stream, rows));
  } else {
    const auto [first, last] = KeyBounds(rows);
    rocksdb::WriteBatch batch;
    TUSK_TRY(ToStatus(batch.DeleteRange(first, last)));
    TUSK_TRY(LogAndApply(&batch));
  }
  store_->NoteDropped(rows, rows == range());
  return OkStatus();
}

Status Tablet::Reclaim(const std::stop_token& stop) {
  // The other tablets get their turn after this many.
  constexpr int kMaxCompactions = 8;
  for (int i = 0; i < kMaxCompactions && !stop.stop_requested(); ++i) {
    const std::optional<KeyRange> served = range();
    TUSK_ASSIGN(const bool was_due, served ? store_->Reclaim(*served, store_->ExpiryMicros(), stop) : false);
    if (!was_due) break;
  }
  return OkStatus();
}

Status Tablet::LogAndApply(rocksdb::WriteBatch* batch) {
  if (batch->Count() == 0) return OkStatus();
  TUSK_TRY(PrepareToLog());
  TUSK_TRY(log_.Append(id_, batch->Data()));
  return ApplyLogged(batch);
}

Status Tablet::PrepareToLog() {
  TUSK_TRY(store_->CheckWritable());
  const std::lock_guard lock(mutex_);
  if (!first_after_checkpoint_) first_after_checkpoint_ = log_.next_sequence();
  if (!first_unflushed_) first_unflushed_ = first_after_checkpoint_;
  return OkStatus();
}

Status Tablet::ApplyLogged(rocksdb::WriteBatch* batch) {
  const Status applied = store_->Apply(batch);
  if (applied.ok()) return OkStatus();
  const std::lock_guard lock(mutex_);
  failure_ = applied.WithContext("cannot apply a logged change to tablet " + id_);
  range_.reset();
  return Unavailable("the write is in the log and takes effect when the tablet is opened again: " + applied.message());
}

Status Tablet::Checkpoint(const Commit& commit) {
  const std::lock_guard one_checkpoint(checkpoint_mutex_);
  uint64_t sequence = 0;
  {
    // No write is between the log and the store while all rows are locked.
    const std::lock_guard all_rows(locks_);
    const std::lock_guard lock(mutex_);
    TUSK_TRY(failure_);
    sequence = log_.next_sequence() - 1;
    first_after_checkpoint_.reset();
  }
  TUSK_TRY(store_->Flush());
  TUSK_TRY(CaptureAndCommit(sequence, commit));
  const std::lock_guard lock(mutex_);
  first_unflushed_ = first_after_checkpoint_;
  return OkStatus();
}

// The files may have more than the sequence number says. Replaying those entries again leads to the same cells.
Status Tablet::CommitFiles(const Commit& commit) {
  const std::lock_guard one_checkpoint(checkpoint_mutex_);
  TUSK_TRY(failure());
  return CaptureAndCommit(committed_sequence_, commit);
}

Status Tablet::GiveUpFrom(const std::string& row, const Commit& commit) {
  // Most of the flushing happens before writes have to wait.
  TUSK_TRY(store_->Flush());
  const std::lock_guard one_checkpoint(checkpoint_mutex_);
  const std::lock_guard all_rows(locks_);
  TUSK_TRY(failure());
  // After a split, the newest change record may be the other half's, and a compaction would take its time away.
  if (const std::optional<KeyRange> served = range(); served && row > served->start) TUSK_TRY(CloseChanges());
  TUSK_TRY(store_->Flush());
  TUSK_TRY(CaptureAndCommit(log_.next_sequence() - 1, [&](const wire::Checkpoint& checkpoint) {
    {
      const std::lock_guard lock(mutex_);
      range_ = range_ && row > range_->start ? std::optional(KeyRange{range_->start, row}) : std::nullopt;
    }
    return commit(checkpoint);
  }));
  const std::lock_guard lock(mutex_);
  first_unflushed_ = first_after_checkpoint_ = std::nullopt;
  if (range_) store_->KeepOnly(*range_);
  return OkStatus();
}

Status Tablet::CaptureAndCommit(uint64_t log_sequence, const Commit& commit) {
  CHECK_GE(log_sequence, committed_sequence_) << "a checkpoint of tablet " << id_ << " would need log entries that may be gone";
  const uint64_t file_changes = store_->file_changes();
  // A compaction may replace a captured file before the catalog names it, and the collector must not delete it then.
  HeldFiles held;
  TUSK_ASSIGN(wire::Checkpoint checkpoint, store_->Capture(&held));
  checkpoint.set_log_sequence(log_sequence);
  TUSK_TRY(commit(checkpoint));
  committed_sequence_ = log_sequence;
  committed_file_changes_ = file_changes;
  return OkStatus();
}

Result<std::unique_lock<RowLocks>> Tablet::HoldWrites(const KeyRange& rows) {
  std::unique_lock all_rows(locks_);
  TUSK_TRY(CheckServed(rows));
  return all_rows;
}

Result<wire::Checkpoint> Tablet::FlushAndCapture() {
  TUSK_TRY(store_->Flush());
  return store_->Capture();
}

Status Tablet::CheckServed(const KeyRange& rows) const {
  const std::lock_guard lock(mutex_);
  if (loading_ && !loading_->Intersect(rows).empty())
    return {Code::kNotLeader, "tablet " + id_ + " is adding rows of a bulk load"};
  if (range_ && range_->Contains(rows)) return OkStatus();
  return {Code::kNotLeader, "tablet " + id_ + " is being split or moved"};
}

void Tablet::CountRequest(std::string_view row) {
  const std::lock_guard lock(mutex_);
  load_.Add(row);
}

LoadSample Tablet::TakeLoad() {
  const std::lock_guard lock(mutex_);
  return std::exchange(load_, {});
}

wire::TabletUsage Tablet::Usage() const {
  wire::TabletUsage usage = store_->Usage(range().value_or(KeyRange()));
  usage.set_tablet(id_);
  usage.set_rows_read(rows_read_);
  usage.set_rows_changed(rows_changed_);
  return usage;
}

std::optional<KeyRange> Tablet::range() const {
  const std::lock_guard lock(mutex_);
  return range_;
}

std::optional<uint64_t> Tablet::first_unflushed() const {
  const std::lock_guard lock(mutex_);
  return first_unflushed_;
}

Status Tablet::failure() const {
  const std::lock_guard lock(mutex_);
  return failure_;
}

Status Tablet::CheckInvariants() {
  const std::lock_guard one_checkpoint(checkpoint_mutex_);
  const std::lock_guard all_rows(locks_);
  uint64_t entries_in_memory = 0;
  const bool is_counted = store_->database().GetIntProperty("rocksdb.num-entries-active-mem-table", &entries_in_memory);
  const uint64_t file_changes = store_->file_changes();
  const uint64_t next_sequence = log_.next_sequence();
  const std::lock_guard lock(mutex_);
  Invariants check("tablet " + id_);
  check.Require(committed_sequence_ < next_sequence, "a checkpoint covers only entries that the log has had");
  check.Require(committed_file_changes_ <= file_changes, "a checkpoint has only files that the store has had");
  check.Require(is_counted && (entries_in_memory == 0 || first_unflushed_), "the log is kept for cells that are only in memory");
  if (first_unflushed_) {
    check.Require(*first_unflushed_ > committed_sequence_, "the log is not kept for entries that a checkpoint has");
    check.Require(*first_unflushed_ <= next_sequence, "the first unflushed entry is not beyond the log");
  }
  if (first_after_checkpoint_) {
    check.Require(first_unflushed_ && *first_unflushed_ <= *first_after_checkpoint_, "a write after a checkpoint is unflushed");
  }
  check.Require(failure_.ok() || !range_, "a tablet that has failed serves no rows");
  check.Require(!loading_, "rows are withheld only during a bulk load");
  return check.status();
}

}  // namespace tusk::tablets

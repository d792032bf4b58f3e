// The parts of a Tablet that write and read its change stream.
#include "common/base/try.h"
#include "tablets/model/change_stream.h"
#include "tablets/store/rocksdb_status.h"
#include "tablets/store/tablet.h"

namespace tusk::tablets {

// A request's own schema is from before it waited for its rows, so it could miss that the stream was enabled meanwhile.
std::optional<wire::ChangeStream> Tablet::CurrentChangeStream() const {
  const std::shared_ptr<const Table> table = store_->table();
  if (table == nullptr || !table->record().has_change_stream()) return std::nullopt;
  return table->record().change_stream();
}

Status Tablet::LogAndApplyWithRecords(const wire::ChangeStream& stream, std::vector<wire::ChangeRecord> records,
                                      rocksdb::WriteBatch* batch) {
  TUSK_ASSIGN(const ChangeLog::Pending pending, changes_.Begin(stream, std::move(records), batch));
  const Status applied = LogAndApply(batch);
  changes_.End(pending, applied.ok());
  return applied;
}

Status Tablet::CloseChanges() {
  const std::optional<wire::ChangeStream> stream = CurrentChangeStream();
  rocksdb::WriteBatch batch;
  return stream ? LogAndApplyWithRecords(*stream, {}, &batch) : OkStatus();
}

// The records of a large tablet would not fit into one entry of the log.
Status Tablet::DropWithRecords(const Table& table, const wire::ChangeStream& stream, const KeyRange& rows) {
  for (RangeCursor cursor({rows}, false); !cursor.done();) {
    KeyRange part = cursor.next();
    TUSK_ASSIGN(std::vector<wire::ChangeRecord> records, RecordsOfDrop(store_->database(), table, &part));
    const auto [first, last] = KeyBounds(part);
    rocksdb::WriteBatch batch;
    TUSK_TRY(ToStatus(batch.DeleteRange(first, last)));
    TUSK_TRY(LogAndApplyWithRecords(stream, std::move(records), &batch));
    cursor.Pass(part);
  }
  return OkStatus();
}

Status Tablet::CloseChangesIfDue(const KeyRange& rows, int64_t through_us) {
  TUSK_ASSIGN(const bool can_close, changes_.CanClose(through_us));
  if (!can_close) return OkStatus();
  const RowLocks::Guard guard(locks_, {kNoRow});
  TUSK_TRY(guard.status());
  TUSK_TRY(CheckServed(rows));
  TUSK_ASSIGN(const bool is_still_open, changes_.CanClose(through_us));
  return is_still_open ? CloseChanges() : OkStatus();
}

Status Tablet::ReadChanges(const wire::ChangePageRequest& request, wire::ChangePage* page) {
  const KeyRange rows = KeyRange::From(request.rows());
  const Status closed = CloseChangesIfDue(rows, request.close_through_us());
  const Status read = changes_.Read(request, page);
  // These come second, so they prove that no change was made elsewhere, left unrecorded or reclaimed before the page was read.
  TUSK_TRY(CheckServed(rows));
  const std::shared_ptr<const Table> table = store_->table();
  if (table == nullptr) return NotFound("the table has just been deleted");
  TUSK_TRY(CheckChangesAreKept(table->record(), request.from(), WallMicros(clock_)));
  // While the log cannot be written, readers still get the changes that there are.
  return read.ok() && page->records().empty() ? closed : read;
}

Status Tablet::AwaitWrites(const KeyRange& rows) {
  const std::lock_guard all_rows(locks_);
  return CheckServed(rows);
}

Status Tablet::DropExpiredChanges() {
  const std::shared_ptr<const Table> table = store_->table();
  if (table == nullptr) return OkStatus();
  return DropExpiredChangeFiles(store_->database(), ChangesExpireBefore(table->record(), store_->ExpiryMicros()));
}

}  // namespace tusk::tablets

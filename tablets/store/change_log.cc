#include "tablets/store/change_log.h"

#include <rocksdb/convenience.h>

#include <algorithm>
#include <memory>

#include "common/base/byte_codec.h"
#include "common/base/try.h"
#include "tablets/model/cell_key.h"
#include "tablets/model/change_stream.h"
#include "tablets/store/cell_store.h"
#include "tablets/store/checked_iterator.h"
#include "tablets/store/rocksdb_status.h"
#include "tablets/store/row_reader.h"

namespace tusk::tablets {
namespace {

// No key of a cell begins with two zero bytes.
constexpr std::string_view kChangePrefix("\0\0c", 3), kClosedTimeKey("\0\0t", 3);
constexpr size_t kChangePageBytes = 1 << 20, kMaxScannedChangeBytes = 8 << 20, kDropRecordBytes = 4 << 20;

std::string ChangeKey(int64_t time_us, std::string_view row = {}) {
  std::string key(kChangePrefix);
  AppendBigEndian(static_cast<uint64_t>(std::max<int64_t>(time_us, 0)), &key);
  return key.append(row);
}

struct ChangeKeyParts {
  int64_t time_us;
  std::string_view row;
};

std::optional<ChangeKeyParts> SplitChangeKey(std::string_view key) {
  if (!key.starts_with(kChangePrefix) || key.size() <= kChangePrefix.size() + sizeof(int64_t)) return std::nullopt;
  key.remove_prefix(kChangePrefix.size());
  return ChangeKeyParts{static_cast<int64_t>(BigEndian(key)), key.substr(sizeof(int64_t))};
}

class KeysBetween {
 public:
  KeysBetween(rocksdb::DB& database, std::string first, std::string end) : first_(std::move(first)), end_(std::move(end)) {
    rocksdb::ReadOptions options;
    options.total_order_seek = true;
    options.iterate_lower_bound = &lower_;
    options.iterate_upper_bound = &upper_;
    iterator_ = std::make_unique<CheckedIterator>(database, options);
  }
  CheckedIterator* operator->() const { return iterator_.get(); }

 private:
  const std::string first_, end_;
  const rocksdb::Slice lower_{first_}, upper_{end_};
  std::unique_ptr<CheckedIterator> iterator_;
};

}  // namespace

Status ChangeLog::Load() {
  if (is_loaded_) return OkStatus();
  const KeysBetween records(database_, ChangeKey(0), ChangeKey(INT64_MAX));
  records->SeekToLast();
  TUSK_TRY(records->status());
  if (records->Valid()) {
    const std::optional<ChangeKeyParts> newest = SplitChangeKey(View(records->key()));
    if (!newest) return DamagedKey(View(records->key()));
    newest_record_us_ = newest->time_us;
  }
  std::string closed;
  const rocksdb::Status found = database_.Get({}, kClosedTimeKey, &closed);
  if (!found.IsNotFound()) TUSK_TRY(ToStatus(found));
  if (found.ok() && closed.size() != sizeof(int64_t)) return DamagedKey(kClosedTimeKey);
  last_given_us_ = last_applied_us_ = std::max(newest_record_us_, found.ok() ? static_cast<int64_t>(BigEndian(closed)) : 0);
  is_loaded_ = true;
  return OkStatus();
}

Result<ChangeLog::Pending> ChangeLog::Begin(const wire::ChangeStream& stream, std::vector<wire::ChangeRecord> records,
                                            rocksdb::WriteBatch* batch) {
  Pending pending{.has_records = !records.empty()};
  {
    const std::lock_guard lock(mutex_);
    TUSK_TRY(Load());
    pending.first_us = std::max({last_given_us_ + 1, WallMicros(clock_), stream.first_us()});
    pending.last_us = last_given_us_ = pending.first_us + std::max<int64_t>(std::ssize(records) - 1, 0);
    pending_.insert(pending.first_us);
  }
  rocksdb::Status added;
  if (records.empty()) {
    std::string time;
    AppendBigEndian(static_cast<uint64_t>(pending.last_us), &time);
    added = batch->Put(kClosedTimeKey, time);
  }
  for (size_t i = 0; i < records.size() && added.ok(); ++i) {
    const std::string key = ChangeKey(pending.first_us + static_cast<int64_t>(i), records[i].row_key());
    records[i].clear_row_key();
    added = batch->Put(key, records[i].SerializeAsString());
  }
  if (added.ok()) return pending;
  End(pending, false);
  return ToStatus(added);
}

void ChangeLog::End(const Pending& pending, bool is_applied) {
  const std::lock_guard lock(mutex_);
  pending_.erase(pending.first_us);
  if (!is_applied) {
    first_in_doubt_us_ = std::min(first_in_doubt_us_, pending.first_us);
    last_failure_us_ = last_given_us_;
    return;
  }
  if (pending.first_us > last_failure_us_) first_in_doubt_us_ = INT64_MAX;
  last_applied_us_ = std::max(last_applied_us_, pending.last_us);
  if (pending.has_records) newest_record_us_ = std::max(newest_record_us_, pending.last_us);
}

Result<bool> ChangeLog::CanClose(int64_t time_us) {
  const std::lock_guard lock(mutex_);
  TUSK_TRY(Load());
  if (pending_.empty() && first_in_doubt_us_ <= last_applied_us_) return true;
  return (pending_.empty() ? last_applied_us_ : last_given_us_) < time_us && time_us <= WallMicros(clock_);
}

Status ChangeLog::Read(const wire::ChangePageRequest& request, wire::ChangePage* page) {
  const wire::ChangePosition& from = request.from();
  wire::ChangePosition& next = *page->mutable_next();
  {
    const std::lock_guard lock(mutex_);
    TUSK_TRY(Load());
    const int64_t first_pending_us = pending_.empty() ? INT64_MAX : *pending_.begin();
    next = PositionAt(from.stream(), std::min({last_applied_us_ + 1, first_in_doubt_us_, first_pending_us}));
    page->set_newest_us(newest_record_us_);
  }
  if (request.has_until() && IsBefore(request.until(), next)) next = request.until();
  if (!IsBefore(from, next)) next = from;
  if (!IsBefore(from, next) || page->newest_us() < from.time_us()) return OkStatus();

  const KeyRange rows = KeyRange::From(request.rows());
  const KeysBetween records(database_, ChangeKey(from.time_us(), from.row()), ChangeKey(next.time_us(), next.row()));
  size_t page_bytes = 0, scanned_bytes = 0;
  for (records->SeekToFirst(); records->Valid(); records->Next()) {
    const std::optional<ChangeKeyParts> key = SplitChangeKey(View(records->key()));
    if (!key) return DamagedKey(View(records->key()));
    if (page_bytes >= kChangePageBytes || scanned_bytes >= kMaxScannedChangeBytes) {
      next = PositionAt(from.stream(), key->time_us, std::string(key->row));
      break;
    }
    const size_t bytes = records->key().size() + records->value().size();
    scanned_bytes += bytes;
    if (!rows.Contains(key->row)) continue;
    page_bytes += bytes;
    wire::ChangeRecord& record = *page->add_records();
    if (!record.ParseFromArray(records->value().data(), static_cast<int>(records->value().size()))) {
      return Corruption("a tablet holds a damaged change of row " + QuoteKey(key->row));
    }
    record.set_row_key(std::string(key->row));
    record.set_time_us(key->time_us);
  }
  return records->status();
}

bool IsUnneededChange(std::string_view key, int64_t expires_before_us, const KeyRange& rows) {
  const std::optional<ChangeKeyParts> parts = SplitChangeKey(key);
  return parts && (parts->time_us < expires_before_us || !rows.Contains(parts->row));
}

Status DropExpiredChangeFiles(rocksdb::DB& database, int64_t expires_before_us) {
  const std::string first = ChangeKey(0), end = ChangeKey(expires_before_us);
  const rocksdb::Slice lower(first), upper(end);
  return ToStatus(rocksdb::DeleteFilesInRange(&database, database.DefaultColumnFamily(), &lower, &upper, false));
}

void RecordFamilyDeletion(const Table& table, std::string_view cell_key, wire::ChangeRecord* record) {
  const std::optional<CellKeyParts> cell = SplitCellKey(cell_key);
  if (!cell || table.WasDropped(cell->family, cell->generation)) return;
  if (!record->mutations().empty() && record->mutations().rbegin()->delete_from_family().family_name() == cell->family) return;
  record->add_mutations()->mutable_delete_from_family()->set_family_name(std::string(cell->family));
}

Result<std::vector<wire::ChangeRecord>> RecordsOfDrop(rocksdb::DB& database, const Table& table, KeyRange* rows) {
  auto [first, end] = KeyBounds(*rows);
  const KeysBetween cells(database, std::move(first), std::move(end));
  std::vector<wire::ChangeRecord> records;
  size_t bytes = 0;
  cells->SeekToFirst();
  while (cells->Valid()) {
    const std::string prefix(View(cells->key()).substr(0, RowPrefixSize(View(cells->key()))));
    if (prefix.empty()) return DamagedKey(View(cells->key()));
    if (bytes >= kDropRecordBytes) {
      rows->end = RowOfPrefix(prefix);
      break;
    }
    wire::ChangeRecord record;
    record.set_row_key(RowOfPrefix(prefix));
    for (; cells->Valid() && cells->key().starts_with(prefix); cells->Next())
      RecordFamilyDeletion(table, View(cells->key()), &record);
    if (!record.mutations().empty()) bytes += records.emplace_back(std::move(record)).ByteSizeLong();
  }
  TUSK_TRY(cells->status());
  return records;
}

}  // namespace tusk::tablets

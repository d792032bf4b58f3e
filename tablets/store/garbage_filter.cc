#include "tablets/store/garbage_filter.h"

#include "tablets/model/cell_key.h"
#include "tablets/model/change_stream.h"
#include "tablets/store/change_log.h"
#include "tablets/store/checked_iterator.h"
#include "tablets/store/nonces.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {
namespace {

class GarbageFilter final : public rocksdb::CompactionFilter {
 public:
  GarbageFilter(rocksdb::DB& database, TableSource table, KeyRange range, int64_t now_us)
      : database_(database), source_(std::move(table)), range_(std::move(range)), now_us_(now_us) {
    if (const auto schema = source_()) changes_expire_before_us_ = ChangesExpireBefore(schema->record(), now_us_);
  }

  const char* Name() const override { return "GarbageFilter"; }

  bool Filter(int, const rocksdb::Slice& key, const rocksdb::Slice& value, std::string*, bool*) const override {
    const std::optional<CellKeyParts> cell = SplitCellKey(View(key));
    if (!cell)
      return IsExpiredNonce(View(key), View(value), now_us_) || IsUnneededChange(View(key), changes_expire_before_us_, range_);
    if (cell->row_prefix != row_prefix_) {
      row_prefix_ = cell->row_prefix;
      is_foreign_row_ = !range_.Contains(RowOfPrefix(row_prefix_));
      table_ = source_();
    }
    if (is_foreign_row_) return true;
    if (table_ == nullptr) return false;
    const Family* const family = table_->FindFamily(cell->family, cell->generation);
    if (family == nullptr) return table_->WasDropped(cell->family, cell->generation);
    if (cell->column_prefix != column_prefix_) {
      column_prefix_ = cell->column_prefix;
      versions_seen_ = 0;
      is_rest_garbage_ = false;
    }
    const uint64_t newer_versions = versions_seen_++;
    is_rest_garbage_ = is_rest_garbage_ || family->IsGarbage(0, cell->timestamp, now_us_) ||
                       (family->IsGarbage(newer_versions, cell->timestamp, now_us_) && IsHidden(*family, key, cell->timestamp));
    return is_rest_garbage_;
  }

 private:
  // A compaction can see a newer version without the deletion of it, which may be in another file. So the versions are counted
  // again in the whole database. A later deletion of one of them deletes the hidden versions too. If a read fails, the cell stays.
  bool IsHidden(const Family& family, const rocksdb::Slice& key, int64_t timestamp) const {
    rocksdb::ReadOptions options;
    options.iterate_upper_bound = &key;
    options.fill_cache = false;
    CheckedIterator newer(database_, options);
    uint64_t count = 0;
    for (newer.Seek(column_prefix_); newer.Valid(); newer.Next()) {
      if (family.IsGarbage(++count, timestamp, now_us_)) return true;
    }
    // This cell is the newest but `count`, which also spares the next ones a needless search.
    versions_seen_ = count + 1;
    return false;
  }

  rocksdb::DB& database_;
  const TableSource source_;
  const KeyRange range_;
  const int64_t now_us_;
  int64_t changes_expire_before_us_ = 0;
  // RocksDB calls a filter from one thread, with keys in ascending order.
  mutable std::shared_ptr<const Table> table_;
  mutable std::string row_prefix_, column_prefix_;
  mutable uint64_t versions_seen_ = 0;
  mutable bool is_foreign_row_ = false, is_rest_garbage_ = false;
};

}  // namespace

void GarbageFilterFactory::KeepOnly(KeyRange range) {
  const std::lock_guard lock(mutex_);
  range_ = std::move(range);
}

std::unique_ptr<rocksdb::CompactionFilter> GarbageFilterFactory::CreateCompactionFilter(
    const rocksdb::CompactionFilter::Context&) {
  if (database_ == nullptr) return nullptr;
  const std::lock_guard lock(mutex_);
  return std::make_unique<GarbageFilter>(*database_, table_, range_, clock_.WallMillis() * 1000);
}

}  // namespace tusk::tablets

#include "tablets/store/checked_iterator.h"

#include <rocksdb/version.h>

#include <string>

#include "tablets/store/cache_only.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {
namespace {

// The iterator of a compaction cannot be checked from outside. Up to version 7.8 it does not take the path that drops errors.
constexpr int kRocksdbVersion = ROCKSDB_MAJOR * 100 + ROCKSDB_MINOR;
static_assert(kRocksdbVersion <= 708 || kRocksdbVersion >= 807,
              "compactions of this RocksDB may lose data after a failed read; build with version 7.8, or with 8.7 or later");

thread_local std::string last_read_failure;

rocksdb::Iterator* NewIterator(rocksdb::DB& database, rocksdb::ReadOptions options) {
  if (CacheOnly::IsActive()) options.max_skippable_internal_keys = CacheOnly::kMaxSkippedKeys;
  return database.NewIterator(options);
}

}  // namespace

CheckedIterator::CheckedIterator(rocksdb::DB& database, const rocksdb::ReadOptions& options, rocksdb::WriteBatchWithIndex* batch)
    : iterator_(batch == nullptr ? NewIterator(database, options) : batch->NewIteratorWithBase(NewIterator(database, options))) {}

void CheckedIterator::NoteFailedRead(const Status& failure) {
  ++failed_reads_;
  last_read_failure = failure.message();
}

Status CheckedIterator::status() const {
  return failed_reads_ == earlier_failed_reads_ ? ToStatus(iterator_->status()) : IoError(last_read_failure);
}

}  // namespace tusk::tablets

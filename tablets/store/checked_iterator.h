// An iterator over a tablet's RocksDB that ends at the first failed read of a table file. Use no other.
//
// Before version 8.7, RocksDB's own iterator drops the error of a read at the start of a level's next file, or within a range
// deletion. It goes on without that level, so it misses cells and shows deleted ones. RocksDB reads on the thread that moves the
// iterator, so the file system reports its failures here.
//
// Errors: after a failure, the iterator stays invalid even if it seeks again.
// Thread: the one that has made it.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/utilities/write_batch_with_index.h>

#include <cstdint>
#include <memory>

#include "common/base/status.h"

namespace tusk::tablets {

class CheckedIterator {
 public:
  // If there is a batch, the iterator shows the database as if the batch were applied.
  CheckedIterator(rocksdb::DB& database, const rocksdb::ReadOptions& options, rocksdb::WriteBatchWithIndex* batch = nullptr);

  // Fails the iterators that the calling thread has.
  static void NoteFailedRead(const Status& failure);

  void SeekToFirst() { iterator_->SeekToFirst(); }
  void SeekToLast() { iterator_->SeekToLast(); }
  void Seek(const rocksdb::Slice& key) { iterator_->Seek(key); }
  void SeekForPrev(const rocksdb::Slice& key) { iterator_->SeekForPrev(key); }
  void Next() { iterator_->Next(); }

  bool Valid() const { return failed_reads_ == earlier_failed_reads_ && iterator_->Valid(); }
  rocksdb::Slice key() const { return iterator_->key(); }
  rocksdb::Slice value() const { return iterator_->value(); }
  Status status() const;

 private:
  static inline thread_local uint64_t failed_reads_ = 0;

  const uint64_t earlier_failed_reads_ = failed_reads_;
  std::unique_ptr<rocksdb::Iterator> iterator_;
};

}  // namespace tusk::tablets

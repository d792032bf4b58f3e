// An iterator over a tablet's RocksDB that ends at the first failed read of a table file. Use no other.
//
// Before version 8.7, RocksDB's own iterator drops the error of a read at the start of a level's next file, or within a range
// deletion. It goes on without that level, so it misses cells and shows deleted ones. RocksDB reads on the thread that moves the
// iterator, so the file system reports its failures here.
//
// Errors: after a failure, the iterator stays invalid even if it seeks again.
// Thread: the one that has made it, or to which it has been moved.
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

  // The iterator must have been valid on its last thread, and must not have been made under a CacheOnly.
  void MoveToThisThread() { earlier_failed_reads_ = failed_reads_; }

  void SeekToFirst() {
    Move([&] { iterator_->SeekToFirst(); });
  }
  void SeekToLast() {
    Move([&] { iterator_->SeekToLast(); });
  }
  void Seek(const rocksdb::Slice& key) {
    Move([&] { iterator_->Seek(key); });
  }
  void SeekForPrev(const rocksdb::Slice& key) {
    Move([&] { iterator_->SeekForPrev(key); });
  }
  void Next() {
    Move([&] { iterator_->Next(); });
  }

  bool Valid() const { return is_valid_ && failed_reads_ == earlier_failed_reads_; }
  const rocksdb::Slice& key() const { return key_; }
  const rocksdb::Slice& value() const { return value_; }
  Status status() const;

 private:
  // The entry is kept here, because each look at it would be two virtual calls. A seek would reset RocksDB's error.
  template <class Step>
  void Move(const Step& step) {
    if (!is_valid_ && !iterator_->status().ok()) return;
    step();
    is_valid_ = iterator_->Valid();
    if (!is_valid_) return;
    key_ = iterator_->key();
    value_ = iterator_->value();
  }

  static inline thread_local uint64_t failed_reads_ = 0;

  uint64_t earlier_failed_reads_ = failed_reads_;
  std::unique_ptr<rocksdb::Iterator> iterator_;
  bool is_valid_ = false;
  rocksdb::Slice key_, value_;
};

}  // namespace tusk::tablets

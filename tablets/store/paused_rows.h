// The rows of a tablet that are being read in parts. Each keeps its iterator, so that all parts show one moment. A snapshot of
// RocksDB would not do, because compactions collect garbage without regard to snapshots.
//
// An iterator holds memtables and files, so a row is kept for a short time only, and its reader must be able to begin again.
// Thread: any.
#pragma once

#include <map>
#include <memory>
#include <mutex>

#include "common/base/clock.h"
#include "tablets/model/key_range.h"
#include "tablets/store/row_reader.h"

namespace tusk::tablets {

// An iterator over a range of rows, with what must live as long as it does.
class RowCursor {
 public:
  RowCursor(rocksdb::DB& database, const KeyRange& rows, bool fills_cache);
  RowCursor(const RowCursor&) = delete;

  CheckedIterator& cells() { return cells_; }
  const rocksdb::Slice& first_key() const { return lower_; }

 private:
  const std::pair<std::string, std::string> bounds_;
  const rocksdb::Slice lower_, upper_;
  CheckedIterator cells_;
};

struct PausedRow {
  std::unique_ptr<RowCursor> cursor;
  RowPosition position;
  // The time by which the row's cells expire.
  int64_t now_us = 0;
};

class PausedRows {
 public:
  static constexpr size_t kMaxRows = 64;
  // HBase's scanners have a lease of the same length.
  static constexpr std::chrono::seconds kMaxPause{60};

  explicit PausedRows(const Clock& clock) : clock_(clock) {}

  // Returns an ID for one call of Take. The row that has waited longest makes room.
  uint64_t Keep(PausedRow row);
  std::optional<PausedRow> Take(uint64_t id);
  void DropExpired();

 private:
  struct Entry {
    PausedRow row;
    TimePoint since;
  };

  const Clock& clock_;
  std::mutex mutex_;
  std::map<uint64_t, Entry> rows_;
};

}  // namespace tusk::tablets

// One tablet's RocksDB, without a log of its own. It holds cells under the keys of cell_key.h.
//
// RocksDB is used instead of LevelDB because it has compaction filters, prefix Bloom filters, range deletions, a listing of its
// live files, and memory budgets that many databases can share.
//
// Thread: any.
#pragma once

#include <rocksdb/db.h>
#include <rocksdb/env.h>

#include <atomic>
#include <memory>
#include <optional>
#include <stop_token>
#include <string>

#include "common/base/clock.h"
#include "tablets/store/compaction_plan.h"
#include "tablets/store/expiry_clock.h"
#include "tablets/store/garbage_filter.h"
#include "tablets/store/tablet_files.h"

namespace tusk::tablets {

// What all tablets of a server share. It must outlive them.
struct StoreResources {
  StoreResources(std::shared_ptr<dfs::FileSystem> file_system, const Clock& server_clock, std::string server, size_t cache_bytes,
                 size_t write_buffer_bytes);

  const std::shared_ptr<dfs::FileSystem> dfs;
  const Clock& clock;
  ExpiryClock expiry_clock;
  FileNames file_names;
  rocksdb::Options options;
};

class CellStore {
 public:
  static Result<std::unique_ptr<CellStore>> Open(StoreResources& resources, const std::string& table_directory, TableSource table,
                                                 const KeyRange& range, const wire::Checkpoint& checkpoint);
  // Whatever is not in a committed checkpoint is given up.
  ~CellStore();

  rocksdb::DB& database() const { return *database_; }
  // Fails if table files cannot be written, and RocksDB would therefore soon fail or block Apply.
  Status CheckWritable() const;
  // Whether Apply would wait for flushes or compactions. RocksDB slows writes down before it stops them.
  bool is_stalled() const { return is_stalled_; }
  // The current schema, or null if the table is gone.
  std::shared_ptr<const Table> table() const { return garbage_->table(); }
  // The time by which cells and changes are deleted for their age.
  int64_t ExpiryMicros() const { return expiry_clock_.WallMillis() * 1000; }
  Status Apply(rocksdb::WriteBatch* batch);
  // Returns when all that was applied before the call is in table files.
  Status Flush();
  // Flushes, and merges all table files into the last level. A major compaction also rewrites those that are there already.
  Status Compact(bool is_major);
  // Runs a compaction that frees space or merges small files, and returns false if none is due. One thread at a time.
  Result<bool> Reclaim(const KeyRange& range, int64_t now_us, const std::stop_token& stop);
  // Call this after a range deletion of these rows has been applied.
  void NoteDropped(const KeyRange& rows, bool is_whole_tablet);
  // Adds the checkpoint's files to `held`, if that is given.
  Result<wire::Checkpoint> Capture(HeldFiles* held = nullptr);
  uint64_t file_changes() const { return files_->changes(); }
  // Call this after the log is replayed. During a replay, versions can exist together that never did, and hide older ones.
  void StartReclaiming() { garbage_->Start(database_.get()); }
  void KeepOnly(KeyRange range) { garbage_->KeepOnly(std::move(range)); }

  // The highest timestamp that a server has chosen for a cell. Checkpoints keep it, so raise it before such a cell is applied.
  int64_t server_time_us() const { return server_time_us_; }
  void RaiseServerTime(int64_t time_us);

  // An estimate of the bytes in table files and memory.
  uint64_t Bytes(const KeyRange& range) const;
  wire::TabletUsage Usage(const KeyRange& range) const;
  // Returns a row that has about half of the range's bytes before it, or nothing if the range has fewer than two rows.
  std::optional<std::string> MiddleRow(const KeyRange& range) const;

 private:
  explicit CellStore(const Clock& expiry_clock) : expiry_clock_(expiry_clock) {}
  Status CheckFlushable() const;
  uint64_t BytesBetween(const std::string& first_key, const std::string& last_key, bool with_memory = true) const;
  // The bytes that a compaction of the whole tablet keeps at most: the rows, and the records of their changes.
  uint64_t OwnBytes(const KeyRange& range) const;
  Result<StoreContents> Contents(const Table& table, const KeyRange& range, int64_t now_us);

  const Clock& expiry_clock_;
  std::atomic<bool> is_stalled_ = false;
  std::shared_ptr<TabletFiles> files_;
  std::unique_ptr<rocksdb::Env> env_;
  std::shared_ptr<GarbageFilterFactory> garbage_;
  std::unique_ptr<rocksdb::DB> database_;
  std::atomic<int64_t> server_time_us_ = 0;
  std::atomic<uint64_t> dropped_bytes_ = 0;
  bool knows_dropped_bytes_ = false;
  std::atomic<int64_t> paused_until_us_ = 0, ignores_deletions_until_us_ = 0;
};

// The keys of a range's cells are at least `first` and less than `last`.
std::pair<std::string, std::string> KeyBounds(const KeyRange& range);

}  // namespace tusk::tablets

// The change records of one tablet. They are written in the same batch as the cells that they describe, under keys that sort by
// commit time (docs/developing/formats/tablets.md), so they follow the rows through splits, moves and takeovers.
//
// Invariants: commit times rise, also from one owner to the next and whatever the clocks say. A page covers only times that are
//             closed: every change up to then is applied, and the log or a checkpoint makes all later ones get a later time.
// Thread:     any.
#pragma once

#include <rocksdb/db.h>

#include <atomic>
#include <mutex>
#include <optional>
#include <set>
#include <string_view>
#include <vector>

#include "common/base/clock.h"
#include "common/base/result.h"
#include "tablets/model/key_range.h"
#include "tablets/model/table.h"

namespace tusk::tablets {

class ChangeLog {
 public:
  // The commit times of a batch that is on its way to the log and the store.
  struct Pending {
    int64_t first_us = 0, last_us = 0;
    bool has_records = false;
  };

  ChangeLog(rocksdb::DB& database, const Clock& clock) : database_(database), clock_(clock) {}

  // Gives the records their commit times, and adds them to the batch. Without records, it adds a mark that closes the times up to
  // now; only one such batch may be pending. Readers stay before these times until End is called.
  Result<Pending> Begin(const wire::ChangeStream& stream, std::vector<wire::ChangeRecord> records, rocksdb::WriteBatch* batch);
  // A batch that has failed may be in the log, and would appear in a takeover until the log has acknowledged a later entry. So
  // readers stay before it until a batch that begins after this call is applied.
  void End(const Pending& pending, bool is_applied);
  // Whether a mark would let readers advance: the clock has reached this time and no batch has, or a failed batch holds them up.
  Result<bool> CanClose(int64_t time_us);

  Status Read(const wire::ChangePageRequest& request, wire::ChangePage* page);
  // Until then, Begin may read table files.
  bool is_loaded() const { return is_loaded_; }

 private:
  // Reads the latest times from the store, once. The caller holds the mutex.
  Status Load();

  rocksdb::DB& database_;
  const Clock& clock_;
  std::mutex mutex_;
  std::atomic<bool> is_loaded_ = false;
  int64_t last_given_us_ = 0, last_applied_us_ = 0, newest_record_us_ = 0;
  // The first time of each pending batch.
  std::set<int64_t> pending_;
  // The first time of the failed batches that hold readers up, and the last time that was given when one of them failed.
  int64_t first_in_doubt_us_ = INT64_MAX, last_failure_us_ = 0;
};

// Whether this is the key of a change record that is older than `expires_before_us`, or of a row outside `rows`.
bool IsUnneededChange(std::string_view key, int64_t expires_before_us, const KeyRange& rows);
// Removes the table files that have nothing but older change records. No compaction would come to them.
Status DropExpiredChangeFiles(rocksdb::DB& database, int64_t expires_before_us);

// Returns the records that say that the first rows of the range are deleted, and shortens the range to those rows if there are many.
Result<std::vector<wire::ChangeRecord>> RecordsOfDrop(rocksdb::DB& database, const Table& table, KeyRange* rows);
// Adds a deletion of the cell's family to the record of a row whose cells are passed in order, unless it ends with one.
void RecordFamilyDeletion(const Table& table, std::string_view cell_key, wire::ChangeRecord* record);

}  // namespace tusk::tablets

// The parts of Effects that delete cells.
#include "common/base/try.h"
#include "tablets/model/timestamps.h"
#include "tablets/store/cache_only.h"
#include "tablets/store/change_log.h"
#include "tablets/store/effects.h"
#include "tablets/store/replay.h"
#include "tablets/store/rocksdb_status.h"
#include "tablets/store/row_reader.h"

namespace tusk::tablets {

// Readers of a change stream know only Bigtable's own deletions.
Result<Repeated<bt::Mutation>> Effects::ToColumnDeletions(const std::string& row, const bt::Mutation::DeleteVersions& deletion) {
  TUSK_ASSIGN(const Family* const family, table_.GetFamily(deletion.family_name()));
  const std::string prefix = deletion.has_column_qualifier()
                                 ? ColumnPrefix(row, family->name, family->generation, deletion.column_qualifier())
                                 : FamilyPrefix(row, family->name, family->generation);
  Repeated<bt::Mutation> deletions;
  std::string last_column;
  size_t scanned_bytes = 0;
  CheckedIterator cells = SeekCells(prefix);
  for (; cells.Valid() && cells.key().starts_with(prefix); cells.Next()) {
    const std::optional<CellKeyParts> cell = SplitCellKey(View(cells.key()));
    if (!cell) return DamagedKey(View(cells.key()));
    scanned_bytes += cells.key().size() + cells.value().size();
    TUSK_TRY(CacheOnly::Check(scanned_bytes));
    if (cell->column_prefix == last_column || !InTimestampRange(deletion.time_range(), cell->timestamp)) continue;
    last_column = cell->column_prefix;
    bt::Mutation::DeleteFromColumn& column = *deletions.Add()->mutable_delete_from_column();
    column.set_family_name(family->name);
    AppendUnescaped(cell->escaped_qualifier, column.mutable_column_qualifier());
    *column.mutable_time_range() = deletion.time_range();
    if (deletion.only_newest()) column.mutable_time_range()->set_start_timestamp_micros(cell->timestamp);
  }
  TUSK_TRY(cells.status());
  return deletions;
}

// Expired versions go too. They would otherwise come back when newer ones no longer count against them.
Status Effects::DeleteVersions(const std::string& row, const bt::Mutation::DeleteFromColumn& deletion) {
  TUSK_ASSIGN(const Family* const family, table_.GetFamily(deletion.family_name()));
  uint64_t newer_versions = 0;
  return DeleteCells(ColumnPrefix(row, family->name, family->generation, deletion.column_qualifier()), [&](int64_t timestamp) {
    return family->IsGarbage(newer_versions++, timestamp, now_us_) || InTimestampRange(deletion.time_range(), timestamp);
  });
}

// A range deletion would make every later read of the tablet slower, so cells are deleted one by one.
Status Effects::DeleteCells(const std::string& prefix, const std::function<bool(int64_t)>& selects, bool records_families) {
  // The batch must not change while an iterator reads it.
  std::vector<std::string> keys;
  std::string last_kept;
  size_t bytes = batch_.GetDataSize(), scanned_bytes = 0;
  CheckedIterator cells = SeekCells(prefix);
  for (; cells.Valid() && cells.key().starts_with(prefix); cells.Next()) {
    const std::optional<CellKeyParts> cell = SplitCellKey(View(cells.key()));
    if (!cell) return DamagedKey(View(cells.key()));
    scanned_bytes += cells.key().size() + cells.value().size();
    TUSK_TRY(CacheOnly::Check(scanned_bytes));
    if (!selects(cell->timestamp)) {
      last_kept = View(cells.key());
      continue;
    }
    if (records_families) RecordFamilyDeletion(table_, View(cells.key()), &record_);
    bytes += keys.emplace_back(View(cells.key())).size();
    TUSK_TRY(CheckEffectBytes(bytes));
  }
  TUSK_TRY(cells.status());
  for (const std::string& key : keys) TUSK_TRY(ToStatus(batch_.Delete(key)));
  return NoteEmptySpan(prefix, last_kept, &batch_);
}

}  // namespace tusk::tablets

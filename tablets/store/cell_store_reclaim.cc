// The part of a CellStore that runs the compactions of compaction_plan.h.
#include <algorithm>

#include "common/base/try.h"
#include "tablets/store/cell_store.h"
#include "tablets/store/file_summary.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {

void CellStore::NoteDropped(const KeyRange& rows, bool is_whole_tablet) {
  dropped_bytes_ += Bytes(rows);
  // This is how an operator frees a full DFS.
  if (is_whole_tablet) paused_until_us_ = ignores_deletions_until_us_ = 0;
}

Result<StoreContents> CellStore::Contents(const Table& table, const KeyRange& range, int64_t now_us) {
  using Property = rocksdb::DB::Properties;
  StoreContents contents{.bytes = OwnBytes(range)};
  database_->GetIntProperty(Property::kNumEntriesActiveMemTable, &contents.entries);
  database_->GetIntProperty(Property::kNumDeletesActiveMemTable, &contents.deletions);
  rocksdb::ColumnFamilyMetaData files;
  database_->GetColumnFamilyMetaData(&files);
  rocksdb::TablePropertiesCollection properties;
  TUSK_TRY(ToStatus(database_->GetPropertiesOfAllTables(&properties)));
  for (const auto& [path, file] : properties) {
    contents.entries += file->num_entries;
    contents.deletions += file->num_deletions;
    // Nothing records how much an earlier owner has dropped.
    if (!knows_dropped_bytes_ && file->num_range_deletions > 0) dropped_bytes_ += files.size;
  }
  knows_dropped_bytes_ = true;
  contents.dropped_bytes = dropped_bytes_;
  if (now_us < ignores_deletions_until_us_) contents.dropped_bytes = contents.deletions = 0;
  for (const rocksdb::LevelMetaData& level : files.levels) {
    std::vector<StoredFile>& stored = contents.levels.emplace_back();
    for (const rocksdb::SstFileMetaData& file : level.files) {
      const auto own = properties.find(file.directory + "/" + file.relative_filename);
      const bool has_many_expired = own != properties.end() && HasManyExpiredCells(*own->second, table, now_us);
      stored.push_back({file.smallestkey, file.largestkey, file.size, has_many_expired});
    }
  }
  return contents;
}

Result<bool> CellStore::Reclaim(const KeyRange& range, int64_t now_us, const std::stop_token& stop) {
  constexpr int64_t kPauseUs = 3'600'000'000;
  constexpr uint64_t kCheapBytes = 1 << 20;
  const std::shared_ptr<const Table> schema = table();
  if (schema == nullptr || now_us < paused_until_us_) return false;
  TUSK_ASSIGN(const StoreContents contents, Contents(*schema, range, now_us));
  const std::optional<PlannedCompaction> planned = PlanCompaction(contents);
  if (!planned) return false;
  TUSK_TRY(CheckFlushable());
  std::atomic<bool> is_cancelled = false;
  const std::stop_callback cancel(stop, [&] { is_cancelled = true; });
  rocksdb::CompactRangeOptions options;
  options.exclusive_manual_compaction = false;
  options.allow_write_stall = true;
  options.bottommost_level_compaction = rocksdb::BottommostLevelCompaction::kForceOptimized;
  options.canceled = &is_cancelled;
  const rocksdb::Slice first(planned->first_key), last(planned->last_key);
  const rocksdb::Status done = database_->CompactRange(options, first.empty() ? nullptr : &first, last.empty() ? nullptr : &last);
  if (stop.stop_requested()) return false;
  // Each attempt could take the last free space of the DFS again.
  if (!done.ok()) paused_until_us_ = now_us + kPauseUs;
  TUSK_TRY(ToStatus(done));
  if (planned != PlannedCompaction()) return true;
  dropped_bytes_ -= contents.dropped_bytes;
  // A deletion does not tell the size of its cell, so the estimate may have been far too high.
  if (OwnBytes(range) > std::max(kCheapBytes, contents.bytes - contents.bytes / 8))
    ignores_deletions_until_us_ = now_us + kPauseUs;
  return true;
}

}  // namespace tusk::tablets

#include "tablets/store/paused_rows.h"

#include <algorithm>

#include "common/base/random.h"
#include "tablets/store/cell_store.h"

namespace tusk::tablets {
namespace {

rocksdb::ReadOptions OptionsOfCursor(const rocksdb::Slice& lower, const rocksdb::Slice& upper, bool is_one_row,
                                     bool fills_cache) {
  rocksdb::ReadOptions options;
  options.iterate_lower_bound = &lower;
  options.iterate_upper_bound = &upper;
  options.fill_cache = fills_cache;
  // Bloom filters can only help to find one row.
  options.total_order_seek = !is_one_row;
  options.prefix_same_as_start = is_one_row;
  return options;
}

}  // namespace

RowCursor::RowCursor(rocksdb::DB& database, const KeyRange& rows, bool fills_cache)
    : bounds_(KeyBounds(rows)),
      lower_(bounds_.first),
      upper_(bounds_.second),
      cells_(database, OptionsOfCursor(lower_, upper_, rows.IsOneRow(), fills_cache)) {}

uint64_t PausedRows::Keep(PausedRow row) {
  // A random ID is not taken for that of another tablet's row after a split or a move.
  const uint64_t id = SecureRandom64();
  const std::lock_guard lock(mutex_);
  if (rows_.size() >= kMaxRows)
    rows_.erase(std::ranges::min_element(rows_, {}, [](const auto& one) { return one.second.since; }));
  rows_[id] = {std::move(row), clock_.Now()};
  return id;
}

std::optional<PausedRow> PausedRows::Take(uint64_t id) {
  const std::lock_guard lock(mutex_);
  auto taken = rows_.extract(id);
  if (taken.empty()) return std::nullopt;
  taken.mapped().row.cursor->cells().MoveToThisThread();
  return std::move(taken.mapped().row);
}

void PausedRows::DropExpired() {
  const std::lock_guard lock(mutex_);
  std::erase_if(rows_, [now = clock_.Now()](const auto& one) { return now - one.second.since > kMaxPause; });
}

}  // namespace tusk::tablets

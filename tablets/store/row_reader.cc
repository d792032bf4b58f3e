#include "tablets/store/row_reader.h"

#include <rocksdb/perf_context.h>

#include <algorithm>

#include "common/base/try.h"
#include "tablets/model/cell_key.h"
#include "tablets/model/key_range.h"
#include "tablets/model/limits.h"
#include "tablets/model/row_filter.h"
#include "tablets/store/cache_only.h"
#include "tablets/store/cell_store.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {
namespace {

constexpr size_t kPageBytes = 1 << 20, kMaxScannedBytes = 8 << 20;

Status RowTooLarge(std::string_view key) {
  return FailedPrecondition("row " + QuoteKey(key) + " has more than 256 MiB and cannot be read at once; select fewer of its " +
                            "columns or versions, or give its families a garbage collection rule");
}

// It follows all keys that begin with a row's or a column's prefix, as in AfterPrefix.
constexpr std::string_view kAfterAllKeys = "\xff";

bool CountsVersions(const admin::GcRule& rule) {
  return rule.has_max_num_versions() ||
         std::ranges::any_of((rule.has_union_() ? rule.union_() : rule.intersection()).rules(), CountsVersions);
}

// How many deleted keys the iterators of this thread have stepped over.
uint64_t SkippedDeletions() { return rocksdb::get_perf_context()->internal_delete_skipped_count; }

class PageReader {
 public:
  PageReader(rocksdb::DB& database, const wire::ReadRequest& request, RowFilter& filter, RowReader rows, wire::RowPage* page)
      : database_(database), request_(request), filter_(filter), rows_(std::move(rows)), page_(*page) {}

  Status Read() {
    for (int i = 0; i < request_.ranges_size() && page_.last_row().empty(); ++i) {
      TUSK_TRY(ReadRange(KeyRange::From(request_.ranges(request_.reversed() ? request_.ranges_size() - 1 - i : i))));
    }
    page_.set_rows(encoded_.view().data(), encoded_.view().size());
    return OkStatus();
  }

 private:
  Status ReadRange(const KeyRange& range) {
    const auto [first, last] = KeyBounds(range);
    const rocksdb::Slice lower(first), upper(last);
    rocksdb::ReadOptions options;
    options.iterate_lower_bound = &lower;
    options.iterate_upper_bound = &upper;
    options.fill_cache = !request_.bypasses_cache() && !rows_.table().record().tuning().reads_bypass_cache();
    // Bloom filters can only help to find one row.
    options.total_order_seek = !range.IsOneRow();
    options.prefix_same_as_start = range.IsOneRow();
    CheckedIterator cells(database_, options);
    const bool backward = request_.reversed() && !range.IsOneRow();
    backward ? cells.SeekToLast() : cells.Seek(lower);
    while (cells.Valid() && page_.last_row().empty()) {
      TUSK_TRY(backward ? AddRowAndGoBack(cells) : AddRow(cells));
    }
    return cells.status();
  }

  // The iterator stands at the last cell of a row, but versions must be counted from the newest.
  Status AddRowAndGoBack(CheckedIterator& cells) {
    const std::string row_prefix(View(cells.key()).substr(0, RowPrefixSize(View(cells.key()))));
    cells.Seek(row_prefix);
    if (!cells.Valid()) return cells.status();
    TUSK_TRY(AddRow(cells));
    cells.SeekForPrev(row_prefix);
    return OkStatus();
  }

  Status AddRow(CheckedIterator& cells) {
    TUSK_ASSIGN(RowView* const row, rows_.Read(cells));
    TUSK_TRY(filter_.Apply(row));
    if (!row->cells.empty()) {
      size_t bytes = 0;
      for (const Cell& cell : row->cells) bytes += cell.qualifier.size() + cell.value.size();
      if (bytes > kMaxRowBytes) return RowTooLarge(row->key);
      EncodeRow(*row, &encoded_);
      page_.set_row_count(page_.row_count() + 1);
    }
    const bool has_all_rows = request_.max_rows() > 0 && page_.row_count() >= request_.max_rows();
    if (has_all_rows || encoded_.view().size() >= kPageBytes ||
        rows_.bytes_scanned() >= (CacheOnly::IsActive() ? CacheOnly::kMaxBytes / 2 : kMaxScannedBytes)) {
      page_.set_last_row(row->key.data(), row->key.size());
    }
    return OkStatus();
  }

  rocksdb::DB& database_;
  const wire::ReadRequest& request_;
  RowFilter& filter_;
  RowReader rows_;
  wire::RowPage& page_;
  ByteWriter encoded_;
};

}  // namespace

Status DamagedKey(std::string_view key) { return Corruption("a tablet holds the damaged key " + QuoteKey(key)); }

Result<RowView*> RowReader::Read(CheckedIterator& cells) {
  row_prefix_ = View(cells.key()).substr(0, RowPrefixSize(View(cells.key())));
  if (row_prefix_.empty()) return DamagedKey(View(cells.key()));
  key_.clear();
  AppendUnescaped(row_prefix_, &key_);
  bytes_.clear();
  stored_.clear();
  deletions_before_row_ = SkippedDeletions();
  const Family* family = nullptr;
  auto span = plan_.columns.begin();
  while (cells.Valid() && cells.key().starts_with(row_prefix_)) {
    TUSK_TRY(CacheOnly::Check(bytes_scanned_));
    const std::optional<CellKeyParts> cell = SplitCellKey(View(cells.key()));
    if (!cell || cell->family.starts_with(kAfterAllKeys)) return DamagedKey(View(cells.key()));
    const std::string_view column = cell->column_prefix.substr(row_prefix_.size());
    while (span != plan_.columns.end() && span->last <= column) ++span;
    if (family == nullptr || family->generation != cell->generation) family = table_.FindFamily(cell->family, cell->generation);
    if (span == plan_.columns.end() || stored_.size() >= plan_.max_cells) {
      SkipTo(cells, row_prefix_, kAfterAllKeys);
    } else if (column < span->first) {
      SkipTo(cells, row_prefix_, span->first);
    } else if (family == nullptr) {
      SkipTo(cells, cell->column_prefix, kAfterAllKeys);
    } else {
      column_prefix_ = cell->column_prefix;
      TUSK_TRY(ReadColumn(cells, *family, *cell));
    }
  }
  TUSK_TRY(cells.status());
  return FinishRow();
}

Status RowReader::ReadColumn(CheckedIterator& cells, const Family& family, CellKeyParts cell) {
  const uint64_t max_cells = stored_.size() + std::min(plan_.max_versions, plan_.max_cells - stored_.size());
  for (uint64_t newer = 0; cell.timestamp >= plan_.oldest_us && !family.IsGarbage(newer, cell.timestamp, now_us_); ++newer) {
    TUSK_TRY(CacheOnly::Check(bytes_scanned_ + cells.value().size()));
    const bool is_too_new = cell.timestamp > plan_.newest_us;
    if (!is_too_new) TUSK_TRY(Keep(family, cell, View(cells.value())));
    if (stored_.size() == max_cells || family.IsGarbage(newer + 1, cell.timestamp, now_us_)) break;
    if (is_too_new && !CountsVersions(family.gc_rule)) {
      SkipTo(cells, CellKey(column_prefix_, plan_.newest_us), "");
    } else {
      bytes_scanned_ += cells.key().size() + cells.value().size();
      cells.Next();
    }
    if (!cells.Valid() || !cells.key().starts_with(column_prefix_)) return OkStatus();
    const std::optional<CellKeyParts> older = SplitCellKey(View(cells.key()));
    if (!older) return DamagedKey(View(cells.key()));
    cell = *older;
  }
  SkipTo(cells, column_prefix_, kAfterAllKeys);
  return OkStatus();
}

Status RowReader::Keep(const Family& family, const CellKeyParts& cell, std::string_view value) {
  // What each cell costs besides its bytes, so that a row of empty cells is bounded too.
  constexpr size_t kCellOverhead = 24;
  if (stored_.size() < plan_.cells_without_value) value = {};
  const size_t before = bytes_.size();
  AppendUnescaped(cell.escaped_qualifier, &bytes_);
  stored_.push_back({&family, bytes_.size() - before, value.size(), cell.timestamp});
  bytes_.append(value);
  return bytes_.size() + stored_.size() * kCellOverhead > kMaxRowBytes ? RowTooLarge(key_) : OkStatus();
}

// A few steps are cheaper than a seek, unless they read large values or pass many deleted keys.
void RowReader::SkipTo(CheckedIterator& cells, std::string_view prefix, std::string_view rest) {
  constexpr int kStepsThatCostASeek = 8;
  constexpr uint64_t kManyDeletions = 64, kLargeValueBytes = 16 << 10;
  // The prefix may be a part of the iterator's own key.
  target_.assign(prefix).append(rest);
  for (int step = 0; step < kStepsThatCostASeek; ++step) {
    bytes_scanned_ += cells.key().size() + cells.value().size();
    if (cells.value().size() > kLargeValueBytes || SkippedDeletions() - deletions_before_row_ > kManyDeletions) break;
    cells.Next();
    if (!cells.Valid() || View(cells.key()) >= target_) return;
  }
  cells.Seek(target_);
}

RowView* RowReader::FinishRow() {
  row_.key = key_;
  row_.cells.clear();
  std::string_view rest = bytes_;
  for (const StoredCell& cell : stored_) {
    row_.cells.push_back({cell.family->name, rest.substr(0, cell.qualifier_bytes), cell.timestamp,
                          rest.substr(cell.qualifier_bytes, cell.value_bytes)});
    rest.remove_prefix(cell.qualifier_bytes + cell.value_bytes);
  }
  return &row_;
}

Status ReadPage(rocksdb::DB& database, const Table& table, const wire::ReadRequest& request, int64_t now_us,
                wire::RowPage* page) {
  thread_local Random seeds(SecureRandom64());
  TUSK_ASSIGN(RowFilter filter, RowFilter::Compile(request.filter(), table, seeds()));
  return PageReader(database, request, filter, RowReader(table, now_us, filter.plan()), page).Read();
}

}  // namespace tusk::tablets

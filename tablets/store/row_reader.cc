#include "tablets/store/row_reader.h"

#include "common/base/try.h"
#include "tablets/model/cell_key.h"
#include "tablets/model/key_range.h"
#include "tablets/model/limits.h"
#include "tablets/model/row_filter.h"
#include "tablets/store/cell_store.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {
namespace {

constexpr size_t kPageBytes = 1 << 20, kMaxScannedBytes = 8 << 20;

Status RowTooLarge(std::string_view key) {
  return FailedPrecondition("row " + QuoteKey(key) + " has more than 256 MiB and cannot be read; delete some of its cells, or " +
                            "give its families a garbage collection rule");
}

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
    if (has_all_rows || encoded_.view().size() >= kPageBytes || rows_.bytes_scanned() >= kMaxScannedBytes) {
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
  // What each cell costs besides its bytes, so that a row of empty cells is bounded too.
  constexpr size_t kCellOverhead = 24;
  row_prefix_ = View(cells.key()).substr(0, RowPrefixSize(View(cells.key())));
  if (row_prefix_.empty()) return DamagedKey(View(cells.key()));
  key_.clear();
  AppendUnescaped(row_prefix_, &key_);
  column_prefix_.clear();
  bytes_.clear();
  stored_.clear();
  const Family* family = nullptr;
  uint64_t newer_versions = 0;
  while (cells.Valid() && cells.key().starts_with(row_prefix_)) {
    const std::optional<CellKeyParts> cell = SplitCellKey(View(cells.key()));
    if (!cell) return DamagedKey(View(cells.key()));
    if (cell->column_prefix != column_prefix_) {
      column_prefix_ = cell->column_prefix;
      newer_versions = 0;
      if (family == nullptr || family->generation != cell->generation) family = table_.FindFamily(cell->family, cell->generation);
    }
    bytes_scanned_ += cells.key().size() + cells.value().size();
    if (family == nullptr || newer_versions >= max_versions_ || family->IsGarbage(newer_versions, cell->timestamp, now_us_)) {
      SkipColumn(cells);
      continue;
    }
    const size_t before = bytes_.size();
    AppendUnescaped(cell->escaped_qualifier, &bytes_);
    stored_.push_back({family, bytes_.size() - before, cells.value().size(), cell->timestamp});
    bytes_.append(View(cells.value()));
    if (bytes_.size() + stored_.size() * kCellOverhead > kMaxRowBytes) return RowTooLarge(key_);
    ++newer_versions;
    cells.Next();
  }
  TUSK_TRY(cells.status());
  return FinishRow();
}

void RowReader::SkipColumn(CheckedIterator& cells) {
  constexpr int kStepsThatCostASeek = 8;
  for (int step = 0; step < kStepsThatCostASeek; ++step) {
    cells.Next();
    if (!cells.Valid() || !cells.key().starts_with(column_prefix_)) return;
  }
  cells.Seek(AfterPrefix(column_prefix_));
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
  return PageReader(database, request, filter, RowReader(table, now_us, filter.versions_needed()), page).Read();
}

}  // namespace tusk::tablets

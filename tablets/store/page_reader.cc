#include "tablets/store/page_reader.h"

#include <glog/logging.h>

#include "common/base/try.h"
#include "tablets/model/limits.h"
#include "tablets/model/row_buffer.h"
#include "tablets/model/row_filter.h"
#include "tablets/store/cache_only.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {
namespace {

constexpr size_t kPageBytes = 1 << 20, kMaxScannedBytes = 8 << 20, kMaxScannedBytesOfRow = 2 << 20;

// Applies a request's filter to each row or part of a row, and encodes what passes.
class PageWriter final : public CellVisitor {
 public:
  PageWriter(RowFilter& filter, uint64_t part_cells, int64_t max_rows)
      : filter_(filter), part_cells_(part_cells), max_rows_(max_rows) {}

  Result<CellStep> Visit(std::string_view row, const Cell& cell) override {
    TUSK_TRY(row_.Add(row, cell));
    return CellStep{.pauses = part_cells_ > 0 && (row_.size() >= part_cells_ || row_.counted_bytes() >= kPageBytes)};
  }

  Result<bool> EndRow(std::string_view) override {
    TUSK_ASSIGN(const bool has_cells, EncodeCells());
    if (has_cells) ++rows_;
    return (max_rows_ <= 0 || rows_ < max_rows_) && encoded_.view().size() < kPageBytes;
  }

  // A paused row is not counted.
  Status Finish(wire::RowPage* page) {
    TUSK_TRY(EncodeCells());
    page->set_rows(encoded_.view().data(), encoded_.view().size());
    page->set_row_count(rows_);
    return OkStatus();
  }

 private:
  Result<bool> EncodeCells() {
    if (row_.size() == 0) return false;
    RowView* const row = row_.View();
    TUSK_TRY(filter_.Apply(row));
    size_t bytes = 0;
    for (const Cell& cell : row->cells) bytes += cell.qualifier.size() + cell.value.size();
    if (bytes > kMaxRowBytes) return RowTooLarge(row->key);
    const bool has_cells = !row->cells.empty();
    if (has_cells) EncodeRow(*row, &encoded_);
    row_.Clear();
    return has_cells;
  }

  RowFilter& filter_;
  const uint64_t part_cells_;
  const int64_t max_rows_;
  RowBuffer row_;
  ByteWriter encoded_;
  int64_t rows_ = 0;
};

class PageReader {
 public:
  PageReader(rocksdb::DB& database, const Table& table, const wire::ReadRequest& request, const ReadPlan& plan, int64_t now_us,
             const PageOptions& options, wire::RowPage* page)
      : database_(database), table_(table), request_(request), plan_(plan), now_us_(now_us), options_(options), page_(*page) {}

  Status Read(std::optional<PausedRow> paused) {
    KeyRange unread;
    if (paused) {
      const std::string& key = paused->position.key;
      unread = request_.reversed() ? KeyRange{"", key} : KeyRange{key + '\0', ""};
      TUSK_TRY(Resume(std::move(*paused)));
    }
    for (int i = 0; i < request_.ranges_size() && !has_ended(); ++i) {
      const KeyRange range = KeyRange::From(request_.ranges(request_.reversed() ? request_.ranges_size() - 1 - i : i));
      TUSK_TRY(ReadRange(paused ? range.Intersect(unread) : range));
    }
    return OkStatus();
  }

 private:
  bool has_ended() const { return !page_.last_row().empty(); }

  Status Resume(PausedRow paused) {
    page_.set_is_resumed(true);
    RowReader reader(table_, paused.now_us, plan_, max_bytes_);
    const CellStep step = StepOf(request_.paused());
    TUSK_ASSIGN(const auto pause, reader.Resume(paused.cursor->cells(), *options_.visitor, std::move(paused.position), step));
    return pause ? Pause(*pause, {std::move(paused.cursor), reader.position(), paused.now_us}) : EndRow(reader);
  }

  Status ReadRange(const KeyRange& range) {
    if (range.empty()) return OkStatus();
    const bool fills_cache = !request_.bypasses_cache() && !table_.record().tuning().reads_bypass_cache();
    auto cursor = std::make_unique<RowCursor>(database_, range, fills_cache);
    CheckedIterator& cells = cursor->cells();
    const bool backward = request_.reversed() && !range.IsOneRow();
    backward ? cells.SeekToLast() : cells.Seek(cursor->first_key());
    while (cells.Valid() && !has_ended()) {
      // The iterator stands at the last cell of a row, but versions must be counted from the newest.
      if (backward) cells.Seek(std::string(View(cells.key()).substr(0, RowPrefixSize(View(cells.key())))));
      if (!cells.Valid()) break;
      TUSK_ASSIGN(const auto pause, rows_.Read(cells, *options_.visitor));
      if (pause) return Pause(*pause, {std::move(cursor), rows_.position(), now_us_});
      TUSK_TRY(EndRow(rows_));
      if (backward) cells.SeekForPrev(rows_.position().row_prefix);
    }
    return cells.status();
  }

  Status EndRow(const RowReader& reader) {
    bool wants_more = true;
    if (reader.position().shown_cells > 0) {
      TUSK_ASSIGN(wants_more, options_.visitor->EndRow(reader.position().key));
      page_.set_row_count(page_.row_count() + 1);
    }
    if (!wants_more || reader.bytes_scanned() >= (CacheOnly::IsActive() ? CacheOnly::kMaxBytes / 2 : kMaxScannedBytes))
      page_.set_last_row(reader.position().key);
    return OkStatus();
  }

  Status Pause(const CellStep& step, PausedRow row) {
    if (CacheOnly::IsActive()) return CacheOnly::Refusal();
    CHECK_NOTNULL(options_.paused_rows);
    page_.set_last_row(row.position.key);
    SetStep(step, page_.mutable_paused());
    page_.mutable_paused()->set_id(options_.paused_rows->Keep(std::move(row)));
    return OkStatus();
  }

  rocksdb::DB& database_;
  const Table& table_;
  const wire::ReadRequest& request_;
  const ReadPlan& plan_;
  const int64_t now_us_;
  const PageOptions options_;
  wire::RowPage& page_;
  const uint64_t max_bytes_ = options_.pauses_when_slow ? kMaxScannedBytesOfRow : UINT64_MAX;
  RowReader rows_{table_, now_us_, plan_, max_bytes_};
};

}  // namespace

Status ReadPage(rocksdb::DB& database, const Table& table, const wire::ReadRequest& request, int64_t now_us, wire::RowPage* page,
                const PageOptions& options) {
  // A miss of the cache would spoil the row's iterator.
  if (request.has_paused() && CacheOnly::IsActive()) return CacheOnly::Refusal();
  thread_local Random seeds(SecureRandom64());
  TUSK_ASSIGN(RowFilter filter, RowFilter::Compile(request.filter(), table, seeds()));
  ReadPlan plan = filter.plan();
  NarrowPlan(request.columns(), table, &plan);
  const bool keeps_rows = options.paused_rows != nullptr;
  std::optional<PausedRow> paused =
      keeps_rows && request.has_paused() ? options.paused_rows->Take(request.paused().id()) : std::nullopt;
  if (options.visitor != nullptr) {
    if (request.has_paused() && !paused) return OkStatus();
    return PageReader(database, table, request, plan, now_us, options, page).Read(std::move(paused));
  }
  PageWriter writer(filter, keeps_rows ? request.part_cells() : 0, request.max_rows());
  TUSK_TRY(PageReader(database, table, request, plan, now_us, {options.paused_rows, &writer}, page).Read(std::move(paused)));
  return writer.Finish(page);
}

}  // namespace tusk::tablets

#include "tablets/hbase/matcher.h"

#include <glog/logging.h>

#include "common/base/try.h"
#include "tablets/model/limits.h"

namespace tusk::tablets::hbase {

Matcher::Matcher(Selection selection, std::unique_ptr<Filter> filter)
    : selection_(std::move(selection)),
      filter_(std::move(filter)),
      needs_whole_row_(filter_ != nullptr && filter_->NeedsWholeRow()) {}

Result<CellStep> Matcher::Visit(std::string_view row, const Cell& cell) {
  if (!selection_.HasColumn(cell)) return CellStep{Skip::kColumn};
  if (!has_begun_) BeginRow(row);
  // HBase also shows the filter the cells of a row whose key is rejected, and one of them can end a WHILE.
  if (IsDone() || (is_key_rejected_ && filter_->CanRepeatRow())) return CellStep{Skip::kRow};
  if (const std::optional<CellStep> past = Exclude(cell)) return *past;
  if (filter_ == nullptr) return Count(row, cell, {});
  const Verdict verdict = filter_->Judge(cell);
  TUSK_TRY(CheckFilter());
  return verdict.includes ? Count(row, cell, verdict.step()) : verdict.LongestStep();
}

std::optional<CellStep> Matcher::Exclude(const Cell& cell) const {
  const TimeRange& times = selection_.TimesOf(cell.family);
  const int64_t time_ms = ToMillis(cell.timestamp);
  if (time_ms < times.from_ms) return CellStep{Skip::kColumn};
  return time_ms >= times.to_ms ? std::optional(CellStep()) : std::nullopt;
}

void Matcher::BeginRow(std::string_view row) {
  has_begun_ = true;
  family_.clear();
  sent_bytes_ = 0;
  if (filter_ == nullptr) return;
  filter_->BeginRow();
  is_key_rejected_ = filter_->IsDone() || filter_->RejectsKey(row);
}

Result<CellStep> Matcher::Count(std::string_view row, const Cell& cell, const CellStep& filter_step) {
  if (cell.family != family_) {
    family_ = cell.family;
    cells_of_family_ = 0;
  }
  if (cells_of_family_ == 0 || cell.qualifier != qualifier_) {
    qualifier_ = cell.qualifier;
    versions_ = 0;
  }
  // HBase counts versions after the filter, which therefore sees one more than is returned.
  if (++versions_ > selection_.versions) return CellStep{Skip::kColumn};
  const int64_t place = cells_of_family_++ - selection_.family_offset;
  if (place >= selection_.family_limit) return CellStep{Skip::kFamily};
  // The filter must not count a further cell of the family.
  const CellStep step = place + 1 == selection_.family_limit ? CellStep{Skip::kFamily} : filter_step;
  if (place < 0 || is_key_rejected_) return step;
  if (filter_ == nullptr) return Send(row, cell, step);
  Cell transformed = cell;
  if (!made_.empty()) made_.clear();
  filter_->Transform(&transformed, &made_);
  if (!needs_whole_row_) return Send(row, transformed, step);
  TUSK_TRY(whole_row_.Add(row, transformed));
  return step;
}

Result<CellStep> Matcher::Send(std::string_view row, const Cell& cell, const CellStep& step) {
  sent_bytes_ += CountedBytes(cell);
  if (sent_bytes_ > kMaxRowBytes) return RowTooLarge(row);
  Result<CellStep> wanted = results_->Visit(row, cell);
  if (wanted.ok() && wanted->pauses) sent_bytes_ = 0;
  if (wanted.ok() && wanted->skip != Skip::kRow) {
    wanted->skip = step.skip;
    wanted->qualifier = step.qualifier;
  }
  return wanted;
}

Result<bool> Matcher::EndRow(std::string_view row) {
  if (!has_begun_) return true;
  has_begun_ = false;
  if (needs_whole_row_ && !is_key_rejected_) TUSK_TRY(SendWholeRow());
  TUSK_TRY(CheckFilter());
  TUSK_ASSIGN(const bool wants_more, results_->EndRow(row));
  return wants_more && !IsDone();
}

Status Matcher::SendWholeRow() {
  RowView& row = *whole_row_.View();
  filter_->RemoveCells(&row.cells);
  if (!row.cells.empty() && filter_->RejectsRow()) row.cells.clear();
  PendingSkip skip;
  TUSK_TRY(VisitCells(row, *results_, &skip));
  // A scanner that waits must not hold the memory of a large row.
  constexpr size_t kKeptBytes = 64 << 10;
  if (whole_row_.counted_bytes() > kKeptBytes) std::exchange(whole_row_, {});
  whole_row_.Clear();
  return OkStatus();
}

void Matcher::RepeatRow() {
  CHECK(filter_ == nullptr || filter_->CanRepeatRow());
  Restart(std::move(filter_));
}

void Matcher::Restart(std::unique_ptr<Filter> filter) {
  filter_ = std::move(filter);
  has_begun_ = false;
  whole_row_.Clear();
}

}  // namespace tusk::tablets::hbase

#include "tablets/store/row_reader.h"

#include <rocksdb/perf_context.h>

#include <algorithm>

#include "common/base/try.h"
#include "tablets/model/key_range.h"
#include "tablets/store/cache_only.h"
#include "tablets/store/rocksdb_status.h"

namespace tusk::tablets {
namespace {

// It follows all keys that begin with a row's or a column's prefix, as in AfterPrefix.
constexpr std::string_view kAfterAllKeys = "\xff";

bool CountsVersions(const admin::GcRule& rule) {
  return rule.has_max_num_versions() ||
         std::ranges::any_of((rule.has_union_() ? rule.union_() : rule.intersection()).rules(), CountsVersions);
}

// How many deleted keys the iterators of this thread have stepped over.
uint64_t SkippedDeletions() { return rocksdb::get_perf_context()->internal_delete_skipped_count; }

}  // namespace

Status DamagedKey(std::string_view key) { return Corruption("a tablet holds the damaged key " + QuoteKey(key)); }

Result<RowReader::Pause> RowReader::Read(CheckedIterator& cells, CellVisitor& visitor) {
  at_.row_prefix = View(cells.key()).substr(0, RowPrefixSize(View(cells.key())));
  if (at_.row_prefix.empty()) return DamagedKey(View(cells.key()));
  at_.key.clear();
  AppendUnescaped(at_.row_prefix, &at_.key);
  at_.column_prefix.clear();
  at_.shown_cells = 0;
  deletions_before_row_ = SkippedDeletions();
  return ReadRest(cells, visitor);
}

Result<RowReader::Pause> RowReader::Resume(CheckedIterator& cells, CellVisitor& visitor, RowPosition position,
                                           const CellStep& step) {
  at_ = std::move(position);
  deletions_before_row_ = SkippedDeletions();
  if (std::exchange(at_.is_at_shown_cell, false)) {
    const std::optional<CellKeyParts> cell = Split(cells);
    if (!cell) return DamagedKey(View(cells.key()));
    TakeStep(cells, *cell, step);
  }
  return ReadRest(cells, visitor);
}

Result<RowReader::Pause> RowReader::ReadRest(CheckedIterator& cells, CellVisitor& visitor) {
  auto span = plan_.columns.begin();
  const uint64_t bytes_before = bytes_scanned_;
  while (cells.Valid() && cells.key().starts_with(at_.row_prefix)) {
    TUSK_TRY(CacheOnly::Check(bytes_scanned_));
    if (bytes_scanned_ - bytes_before >= max_bytes_) return Pause(CellStep());
    const std::optional<CellKeyParts> parts = Split(cells);
    if (!parts) return DamagedKey(View(cells.key()));
    const CellKeyParts& cell = *parts;
    const std::string_view column = cell.column_prefix.substr(at_.row_prefix.size());
    while (span != plan_.columns.end() && span->last <= column) ++span;
    if (span == plan_.columns.end() || at_.shown_cells >= plan_.max_cells) {
      SkipTo(cells, at_.row_prefix, kAfterAllKeys);
    } else if (column < span->first) {
      SkipTo(cells, at_.row_prefix, span->first);
    } else if (family_ == nullptr || cell.timestamp < plan_.oldest_us ||
               family_->IsGarbage(at_.passed_versions++, cell.timestamp, now_us_)) {
      SkipTo(cells, at_.column_prefix, kAfterAllKeys);
    } else if (cell.timestamp > plan_.newest_us) {
      CountsVersions(family_->gc_rule) ? TakeStep(cells, cell, {})
                                       : SkipTo(cells, at_.column_prefix, CellKey("", plan_.newest_us));
    } else {
      TUSK_TRY(CacheOnly::Check(bytes_scanned_ + cells.value().size()));
      const Result<CellStep> step = visitor.Visit(at_.key, ToCell(cell, View(cells.value())));
      if (!step.ok()) return step.status();
      ++at_.shown_versions;
      ++at_.shown_cells;
      at_.is_at_shown_cell = step->pauses;
      if (step->pauses) return Pause(*step);
      TakeStep(cells, cell, *step);
    }
  }
  TUSK_TRY(cells.status());
  return Pause();
}

std::optional<CellKeyParts> RowReader::Split(const CheckedIterator& cells) {
  std::optional<CellKeyParts> cell = SplitCellKey(View(cells.key()), at_.row_prefix.size());
  if (cell && cell->family.starts_with(kAfterAllKeys)) cell.reset();
  if (!cell) return cell;
  if (family_ == nullptr || family_->generation != cell->generation) family_ = table_.FindFamily(cell->family, cell->generation);
  if (cell->column_prefix != at_.column_prefix) {
    at_.column_prefix = cell->column_prefix;
    at_.passed_versions = at_.shown_versions = 0;
  }
  return cell;
}

Cell RowReader::ToCell(const CellKeyParts& parts, std::string_view value) {
  std::string_view qualifier = parts.escaped_qualifier.substr(0, parts.escaped_qualifier.size() - 2);
  if (qualifier.find('\0') != std::string_view::npos) {
    qualifier_.clear();
    AppendUnescaped(parts.escaped_qualifier, &qualifier_);
    qualifier = qualifier_;
  }
  return {family_->name, qualifier, parts.timestamp, at_.shown_cells < plan_.cells_without_value ? "" : value};
}

void RowReader::TakeStep(CheckedIterator& cells, const CellKeyParts& cell, const CellStep& step) {
  if (step.skip >= Skip::kRow || at_.shown_cells >= plan_.max_cells) return SkipTo(cells, at_.row_prefix, kAfterAllKeys);
  // A zero byte follows a family's name in its keys.
  if (step.skip == Skip::kFamily) return SkipTo(cells, at_.row_prefix, std::string(cell.family) + '\1');
  if (step.skip == Skip::kToQualifier) {
    const std::string target = ColumnPrefix(at_.key, cell.family, cell.generation, step.qualifier);
    if (target > at_.column_prefix) return SkipTo(cells, at_.row_prefix, std::string_view(target).substr(at_.row_prefix.size()));
  }
  const bool ends_column = step.skip == Skip::kColumn || at_.shown_versions >= plan_.max_versions || family_ == nullptr ||
                           family_->IsGarbage(at_.passed_versions, cell.timestamp, now_us_);
  ends_column ? SkipTo(cells, at_.column_prefix, kAfterAllKeys) : Next(cells);
}

void RowReader::Next(CheckedIterator& cells) {
  bytes_scanned_ += cells.key().size() + cells.value().size();
  cells.Next();
}

// A few steps are cheaper than a seek, unless they read large values or pass many deleted keys.
void RowReader::SkipTo(CheckedIterator& cells, std::string_view prefix, std::string_view rest) {
  constexpr int kStepsThatCostASeek = 8;
  constexpr uint64_t kManyDeletions = 64, kLargeValueBytes = 16 << 10;
  for (int step = 0; step < kStepsThatCostASeek; ++step) {
    if (cells.value().size() > kLargeValueBytes || SkippedDeletions() - deletions_before_row_ > kManyDeletions) break;
    Next(cells);
    if (!cells.Valid() || !View(cells.key()).starts_with(prefix) || View(cells.key()).substr(prefix.size()) >= rest) return;
  }
  bytes_scanned_ += cells.key().size() + cells.value().size();
  cells.Seek(std::string(prefix).append(rest));
}

}  // namespace tusk::tablets

#include "tablets/model/row_filter.h"

#include <algorithm>

#include "tablets/model/filter_node.h"
#include "tablets/model/key_range.h"
#include "tablets/model/timestamps.h"

namespace tusk::tablets {
namespace {

bool InRange(const bt::ColumnRange& range, std::string_view qualifier) {
  return (range.has_start_qualifier_open() ? qualifier > range.start_qualifier_open()
                                           : qualifier >= range.start_qualifier_closed()) &&
         (!range.has_end_qualifier_open() || qualifier < range.end_qualifier_open()) &&
         (!range.has_end_qualifier_closed() || qualifier <= range.end_qualifier_closed());
}

bool InRange(const bt::ValueRange& range, std::string_view value) {
  return (range.has_start_value_open() ? value > range.start_value_open() : value >= range.start_value_closed()) &&
         (!range.has_end_value_open() || value < range.end_value_open()) &&
         (!range.has_end_value_closed() || value <= range.end_value_closed());
}

// Whether a cell passes a filter that looks at one cell at a time.
bool Passes(const FilterNode& node, const Cell& cell) {
  const bt::RowFilter& filter = *node.filter;
  switch (filter.filter_case()) {
    case bt::RowFilter::kFamilyNameRegexFilter: return node.Matches(cell.family);
    case bt::RowFilter::kColumnQualifierRegexFilter: return node.Matches(cell.qualifier);
    case bt::RowFilter::kValueRegexFilter: return node.Matches(cell.value);
    case bt::RowFilter::kColumnRangeFilter:
      return cell.family == filter.column_range_filter().family_name() && InRange(filter.column_range_filter(), cell.qualifier);
    case bt::RowFilter::kTimestampRangeFilter: return InTimestampRange(filter.timestamp_range_filter(), cell.timestamp);
    case bt::RowFilter::kValueRangeFilter: return InRange(filter.value_range_filter(), cell.value);
    case bt::RowFilter::kValueBitmaskFilter:
      return std::ranges::equal(cell.value, filter.value_bitmask_filter().mask(),
                                [](char value, char mask) { return (value & mask) == mask; });
    default: return !filter.has_block_all_filter();
  }
}

void KeepNewestVersions(size_t versions, std::vector<Cell>* cells) {
  size_t kept = 0, in_column = 0;
  for (const Cell& cell : *cells) {
    in_column = kept > 0 && cell.SameColumn((*cells)[kept - 1]) ? in_column + 1 : 0;
    if (in_column < versions) (*cells)[kept++] = cell;
  }
  cells->resize(kept);
}

// The evaluation of a filter for one row.
struct FilterRun {
  std::string_view key;
  Random& random;
  size_t max_cells;
  std::vector<Cell> sunk = {};
  bool is_too_large = false;

  void Append(const std::vector<Cell>& cells, std::vector<Cell>* to) {
    is_too_large = is_too_large || to->size() + cells.size() > max_cells;
    if (!is_too_large) to->insert(to->end(), cells.begin(), cells.end());
  }

  std::vector<Cell> Filtered(const FilterNode& node, std::vector<Cell> cells) {
    Apply(node, &cells);
    return cells;
  }

  void ApplyInterleave(const FilterNode& node, std::vector<Cell>* cells) {
    std::vector<Cell> all;
    for (const FilterNode& part : node.parts) Append(Filtered(part, *cells), &all);
    std::ranges::stable_sort(all, ComesBefore);
    *cells = std::move(all);
  }

  void ApplyCondition(const FilterNode& node, std::vector<Cell>* cells) {
    const bt::RowFilter::Condition& condition = node.filter->condition();
    const bool holds = !Filtered(node.parts[0], *cells).empty();
    if (!(holds ? condition.has_true_filter() : condition.has_false_filter())) return cells->clear();
    Apply(node.parts[holds ? 1 : 2], cells);
  }

  void Apply(const FilterNode& node, std::vector<Cell>* cells) {
    const bt::RowFilter& filter = *node.filter;
    const auto at_most = [&](int32_t count) { return std::min(cells->size(), static_cast<size_t>(count)); };
    switch (filter.filter_case()) {
      case bt::RowFilter::kChain:
        for (const FilterNode& part : node.parts) Apply(part, cells);
        return;
      case bt::RowFilter::kInterleave: return ApplyInterleave(node, cells);
      case bt::RowFilter::kCondition: return ApplyCondition(node, cells);
      case bt::RowFilter::kSink: Append(*cells, &sunk); return cells->clear();
      case bt::RowFilter::kRowKeyRegexFilter: return cells->resize(node.Matches(key) ? cells->size() : 0);
      case bt::RowFilter::kRowSampleFilter: return cells->resize(random.Unit() < filter.row_sample_filter() ? cells->size() : 0);
      case bt::RowFilter::kCellsPerRowOffsetFilter:
        cells->erase(cells->begin(), cells->begin() + static_cast<ptrdiff_t>(at_most(filter.cells_per_row_offset_filter())));
        return;
      case bt::RowFilter::kCellsPerRowLimitFilter: return cells->resize(at_most(filter.cells_per_row_limit_filter()));
      case bt::RowFilter::kCellsPerColumnLimitFilter:
        return KeepNewestVersions(at_most(filter.cells_per_column_limit_filter()), cells);
      case bt::RowFilter::kStripValueTransformer:
        for (Cell& cell : *cells) cell.value = filter.strip_value_transformer() ? std::string_view() : cell.value;
        return;
      case bt::RowFilter::kApplyLabelTransformer:
        for (Cell& cell : *cells) cell.label = filter.apply_label_transformer();
        return;
      case bt::RowFilter::FILTER_NOT_SET: return;
      default: std::erase_if(*cells, [&](const Cell& cell) { return !Passes(node, cell); });
    }
  }
};

}  // namespace

RowFilter::RowFilter(std::unique_ptr<FilterNode> root, ReadPlan plan, uint64_t seed)
    : root_(std::move(root)), plan_(std::move(plan)), random_(seed) {}
RowFilter::RowFilter(RowFilter&&) noexcept = default;
RowFilter::~RowFilter() = default;

Status RowFilter::Apply(RowView* row) {
  constexpr size_t kSpareCells = 100'000, kMaxCopies = 4;
  FilterRun run{row->key, random_, kSpareCells + kMaxCopies * row->cells.size()};
  run.Apply(*root_, &row->cells);
  if (!run.sunk.empty()) {
    run.Append(run.sunk, &row->cells);
    std::ranges::stable_sort(row->cells, ComesBefore);
  }
  if (!run.is_too_large) return OkStatus();
  return InvalidArgument("the filter turns row " + QuoteKey(row->key) + " into more than " + std::to_string(run.max_cells) +
                         " cells; interleave fewer filters that pass the same cells");
}

}  // namespace tusk::tablets

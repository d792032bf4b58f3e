#include "tablets/model/read_plan.h"

#include <algorithm>

#include "tablets/model/cell_key.h"
#include "tablets/model/filter_node.h"

namespace tusk::tablets {
namespace {

using ColumnSpans = std::vector<ColumnSpan>;

ColumnSpans UnionOfSpans(ColumnSpans spans) {
  std::ranges::sort(spans, {}, &ColumnSpan::first);
  ColumnSpans united;
  for (ColumnSpan& span : spans) {
    if (span.last <= span.first) continue;
    if (united.empty() || united.back().last < span.first) {
      united.push_back(std::move(span));
    } else {
      united.back().last = std::max(united.back().last, span.last);
    }
  }
  return united;
}

ColumnSpans IntersectionOfSpans(const ColumnSpans& one, const ColumnSpans& other) {
  ColumnSpans common;
  for (auto a = one.begin(), b = other.begin(); a != one.end() && b != other.end(); a->last < b->last ? ++a : ++b) {
    ColumnSpan both{std::max(a->first, b->first), std::min(a->last, b->last)};
    if (both.first < both.last) common.push_back(std::move(both));
  }
  return common;
}

ColumnSpan SpanOfColumn(const Table& table, const std::string& family, std::string_view qualifier) {
  std::string key = ColumnPrefix("", family, table.record().families().at(family).generation(), qualifier);
  key.erase(0, RowPrefixSize(key));
  return {key, AfterPrefix(key)};
}

// A zero byte follows a family's name in its keys.
ColumnSpan SpanOfFamily(const std::string& family) { return {family + '\0', family + '\1'}; }

ColumnSpan SpanOfRange(const Table& table, const bt::ColumnRange& range) {
  const auto column = [&](const std::string& qualifier) { return SpanOfColumn(table, range.family_name(), qualifier); };
  ColumnSpan span = SpanOfFamily(range.family_name());
  if (range.has_start_qualifier_closed()) span.first = column(range.start_qualifier_closed()).first;
  if (range.has_start_qualifier_open()) span.first = column(range.start_qualifier_open()).last;
  if (range.has_end_qualifier_closed()) span.last = column(range.end_qualifier_closed()).last;
  if (range.has_end_qualifier_open()) span.last = column(range.end_qualifier_open()).first;
  return span;
}

// What a filter may do to the cells in its spans. Each allows less than the one before.
enum class FilterReach { kPassesAll, kDropsColumns, kDropsCells, kLooksAtOtherColumns };

struct FilterShape {
  ColumnSpans columns{ColumnSpan()};
  FilterReach reach = FilterReach::kPassesAll;
};

FilterShape ShapeOfFilter(const FilterNode& node, const Table& table);

FilterShape ShapeOfParts(const FilterNode& node, const Table& table) {
  const bool is_chain = node.filter->has_chain();
  FilterShape shape;
  if (!is_chain) shape.columns.clear();
  for (const FilterNode& part : node.parts) {
    const FilterShape own = ShapeOfFilter(part, table);
    shape.reach = std::max(shape.reach, own.reach);
    if (is_chain) {
      shape.columns = IntersectionOfSpans(shape.columns, own.columns);
    } else {
      shape.columns.insert(shape.columns.end(), own.columns.begin(), own.columns.end());
    }
  }
  shape.columns = UnionOfSpans(std::move(shape.columns));
  return shape;
}

FilterShape ShapeOfFilter(const FilterNode& node, const Table& table) {
  ColumnSpans spans;
  switch (node.filter->filter_case()) {
    case bt::RowFilter::kChain:
    case bt::RowFilter::kInterleave: return ShapeOfParts(node, table);
    case bt::RowFilter::kFamilyNameRegexFilter:
      for (const auto& [name, family] : table.record().families()) {
        if (node.Matches(name)) spans.push_back(SpanOfFamily(name));
      }
      return {UnionOfSpans(std::move(spans))};
    case bt::RowFilter::kColumnQualifierRegexFilter:
      if (!node.exact_name) return {.reach = FilterReach::kDropsColumns};
      for (const auto& [name, family] : table.record().families()) spans.push_back(SpanOfColumn(table, name, *node.exact_name));
      return {UnionOfSpans(std::move(spans))};
    case bt::RowFilter::kColumnRangeFilter: return {UnionOfSpans({SpanOfRange(table, node.filter->column_range_filter())})};
    case bt::RowFilter::kBlockAllFilter: return {ColumnSpans()};
    case bt::RowFilter::FILTER_NOT_SET:
    case bt::RowFilter::kPassAllFilter:
    case bt::RowFilter::kStripValueTransformer:
    case bt::RowFilter::kApplyLabelTransformer: return {};
    case bt::RowFilter::kRowKeyRegexFilter:
    case bt::RowFilter::kRowSampleFilter: return {.reach = FilterReach::kDropsColumns};
    case bt::RowFilter::kTimestampRangeFilter:
    case bt::RowFilter::kCellsPerColumnLimitFilter:
    case bt::RowFilter::kValueRegexFilter:
    case bt::RowFilter::kValueRangeFilter:
    case bt::RowFilter::kValueBitmaskFilter: return {.reach = FilterReach::kDropsCells};
    default: return {.reach = FilterReach::kLooksAtOtherColumns};
  }
}

bool UsesValues(const FilterNode& node) {
  const bt::RowFilter& filter = *node.filter;
  return filter.has_value_regex_filter() || filter.has_value_range_filter() || filter.has_value_bitmask_filter() ||
         filter.has_sink() || std::ranges::any_of(node.parts, UsesValues);
}

// Takes the steps of a chain in their order. A step narrows the plan only if those before it would pass all that the plan counts.
class ReadPlanner {
 public:
  explicit ReadPlanner(const Table& table) : table_(table) {}

  void Add(const FilterNode& step) {
    const bt::RowFilter& filter = *step.filter;
    if (filter.has_chain()) {
      for (const FilterNode& part : step.parts) Add(part);
      return;
    }
    uses_values_ |= UsesValues(step);
    if (filter.strip_value_transformer() && !uses_values_) plan.cells_without_value = UINT64_MAX;
    if (reach_ == FilterReach::kLooksAtOtherColumns || AddPosition(filter) || AddVersions(filter)) return;
    const FilterShape shape = ShapeOfFilter(step, table_);
    reach_ = offset_ > 0 ? FilterReach::kLooksAtOtherColumns : std::max(reach_, shape.reach);
    if (reach_ != FilterReach::kLooksAtOtherColumns) plan.columns = IntersectionOfSpans(plan.columns, shape.columns);
    may_have_copies_ |= filter.has_interleave();
  }

  ReadPlan plan;

 private:
  bool AddPosition(const bt::RowFilter& filter) {
    if (reach_ != FilterReach::kPassesAll) return false;
    if (filter.has_cells_per_row_offset_filter()) {
      offset_ += static_cast<uint64_t>(filter.cells_per_row_offset_filter());
      if (!may_have_copies_) plan.cells_without_value = std::max(plan.cells_without_value, offset_);
      return true;
    }
    if (!filter.has_cells_per_row_limit_filter()) return false;
    plan.max_cells = offset_ + static_cast<uint64_t>(filter.cells_per_row_limit_filter());
    reach_ = FilterReach::kLooksAtOtherColumns;
    return true;
  }

  bool AddVersions(const bt::RowFilter& filter) {
    if (reach_ > FilterReach::kDropsColumns || offset_ > 0) return false;
    if (filter.has_cells_per_column_limit_filter()) {
      plan.max_versions = std::min(plan.max_versions, static_cast<uint64_t>(filter.cells_per_column_limit_filter()));
      // Copies of a version push older ones out.
      if (may_have_copies_) reach_ = FilterReach::kDropsCells;
      return true;
    }
    if (!filter.has_timestamp_range_filter() || plan.max_versions != UINT64_MAX) return false;
    const bt::TimestampRange& range = filter.timestamp_range_filter();
    plan.oldest_us = std::max(plan.oldest_us, range.start_timestamp_micros());
    if (range.end_timestamp_micros() != 0) plan.newest_us = std::min(plan.newest_us, range.end_timestamp_micros() - 1);
    return true;
  }

  const Table& table_;
  FilterReach reach_ = FilterReach::kPassesAll;
  uint64_t offset_ = 0;
  bool uses_values_ = false, may_have_copies_ = false;
};

}  // namespace

ReadPlan PlanRead(const FilterNode& filter, const Table& table) {
  ReadPlanner planner(table);
  planner.Add(filter);
  return std::move(planner.plan);
}

void NarrowPlan(const Repeated<bt::ColumnRange>& columns, const Table& table, ReadPlan* plan) {
  if (columns.empty()) return;
  ColumnSpans spans;
  for (const bt::ColumnRange& range : columns) {
    if (table.record().families().count(range.family_name()) > 0) spans.push_back(SpanOfRange(table, range));
  }
  plan->columns = IntersectionOfSpans(plan->columns, UnionOfSpans(std::move(spans)));
}

}  // namespace tusk::tablets

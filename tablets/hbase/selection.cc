#include "tablets/hbase/selection.h"

#include "common/base/try.h"
#include "tablets/hbase/milliseconds.h"

namespace tusk::tablets::hbase {
namespace {

// With a range for each of 100 families too, a filter stays within its limit.
constexpr size_t kMaxListedBytes = 4000, kBytesPerRange = 80;

}  // namespace

Result<ColumnName> ColumnName::Parse(std::string_view name, const Table& table) {
  const size_t colon = name.find(':');
  ColumnName column{std::string(name.substr(0, colon)), std::nullopt};
  TUSK_TRY(table.GetFamily(column.family).status().WithContext("NoSuchColumnFamilyException"));
  if (colon != std::string_view::npos) column.qualifier = name.substr(colon + 1);
  return column;
}

void ColumnName::CopyTo(bt::ColumnRange* range) const {
  range->set_family_name(family);
  if (!qualifier) return;
  range->set_start_qualifier_closed(*qualifier);
  range->set_end_qualifier_closed(*qualifier);
}

Result<Selection> Selection::Make(const Table& table, const std::vector<std::string_view>& columns, int64_t before_ms,
                                  int64_t versions) {
  TUSK_TRY(CheckNotNegative(before_ms));
  if (versions < 1) return InvalidArgument("numVersions is " + std::to_string(versions) + "; ask for at least one");
  Selection selection;
  selection.before_ms_ = before_ms;
  selection.versions_ = versions;
  for (const std::string_view name : columns) {
    TUSK_ASSIGN(const ColumnName column, ColumnName::Parse(name, table));
    // As in HBase, a family replaces its columns that were named before it, and a column replaces its family.
    auto& qualifiers = selection.families_[column.family];
    if (column.qualifier) {
      qualifiers.insert(*column.qualifier);
    } else {
      qualifiers.clear();
    }
  }
  return selection;
}

void Selection::NarrowTo(const Table& table, const KeyRange& qualifiers) {
  const size_t bytes = table.record().families().size() * (qualifiers.start.size() + qualifiers.end.size());
  if (bytes == 0 || bytes > kMaxListedBytes || qualifiers.empty()) return;
  qualifiers_ = qualifiers;
  if (!families_.empty()) return;
  for (const auto& [name, family] : table.record().families()) families_.try_emplace(name);
}

bt::RowFilter Selection::ToFilter() const {
  bt::RowFilter filter;
  bt::RowFilter::Chain& chain = *filter.mutable_chain();
  if (before_ms_ == 0) {
    chain.add_filters()->set_block_all_filter(true);
  } else if (const int64_t end = EndAfter(before_ms_ - 1); end != 0) {
    chain.add_filters()->mutable_timestamp_range_filter()->set_end_timestamp_micros(end);
  }
  chain.add_filters()->set_cells_per_column_limit_filter(static_cast<int32_t>(versions_));
  if (families_.empty()) return filter;
  bt::RowFilter::Interleave& ranges = *chain.add_filters()->mutable_interleave();
  size_t listed_bytes = 0;
  for (const auto& [family, qualifiers] : families_) {
    for (const std::string& qualifier : qualifiers) listed_bytes += kBytesPerRange + 2 * qualifier.size();
    if (qualifiers.empty() || listed_bytes > kMaxListedBytes) {
      bt::ColumnRange& range = *ranges.add_filters()->mutable_column_range_filter();
      range.set_family_name(family);
      if (!qualifiers_.start.empty()) range.set_start_qualifier_closed(qualifiers_.start);
      if (!qualifiers_.end.empty()) range.set_end_qualifier_open(qualifiers_.end);
      continue;
    }
    for (const std::string& qualifier : qualifiers) {
      ColumnName{family, qualifier}.CopyTo(ranges.add_filters()->mutable_column_range_filter());
    }
  }
  // An interleave copies and sorts the cells.
  if (ranges.filters_size() == 1) *chain.mutable_filters()->rbegin() = bt::RowFilter(ranges.filters(0));
  return filter;
}

void Selection::RemoveOtherColumns(RowView* row) const {
  if (families_.empty()) return;
  std::erase_if(row->cells, [&](const Cell& cell) {
    const auto family = families_.find(cell.family);
    return family == families_.end() || (!family->second.empty() && !family->second.contains(cell.qualifier));
  });
}

}  // namespace tusk::tablets::hbase

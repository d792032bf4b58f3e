#include "tablets/hbase/selection.h"

#include "common/base/try.h"

namespace tusk::tablets::hbase {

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

Result<Selection> Selection::Make(const Table& table, const std::vector<std::string_view>& columns, TimeRange times,
                                  int64_t versions) {
  TUSK_TRY(CheckNotNegative(times.to_ms));
  if (versions < 1) return InvalidArgument("numVersions is " + std::to_string(versions) + "; ask for at least one");
  Selection selection;
  selection.times = times;
  selection.versions = versions;
  for (const std::string_view name : columns) {
    TUSK_ASSIGN(const ColumnName column, ColumnName::Parse(name, table));
    // As in HBase, a family replaces its columns that were named before it, and a column replaces its family.
    auto& qualifiers = selection.families[column.family];
    if (column.qualifier) {
      qualifiers.insert(*column.qualifier);
    } else {
      qualifiers.clear();
    }
  }
  return selection;
}

bt::RowFilter Selection::VersionFilter(bool has_filter) const {
  bt::RowFilter filter;
  if (!times_of_families.empty()) return filter;
  bt::RowFilter::Chain& chain = *filter.mutable_chain();
  if (times.to_ms == 0) {
    chain.add_filters()->set_block_all_filter(true);
  } else if (const int64_t end = EndAfter(times.to_ms - 1); end != 0) {
    chain.add_filters()->mutable_timestamp_range_filter()->set_end_timestamp_micros(end);
  }
  chain.add_filters()->set_cells_per_column_limit_filter(has_filter ? INT32_MAX : static_cast<int32_t>(versions));
  return filter;
}

Repeated<bt::ColumnRange> Selection::Columns() const {
  Repeated<bt::ColumnRange> columns;
  for (const auto& [family, qualifiers] : families) {
    if (qualifiers.empty()) columns.Add()->set_family_name(family);
    for (const std::string& qualifier : qualifiers) ColumnName{family, qualifier}.CopyTo(columns.Add());
  }
  return columns;
}

bool Selection::HasColumn(const Cell& cell) const {
  if (families.empty()) return true;
  const auto family = families.find(cell.family);
  return family != families.end() && (family->second.empty() || family->second.contains(cell.qualifier));
}

const TimeRange& Selection::TimesOf(std::string_view family) const {
  const auto own = times_of_families.find(family);
  return own == times_of_families.end() ? times : own->second;
}

}  // namespace tusk::tablets::hbase

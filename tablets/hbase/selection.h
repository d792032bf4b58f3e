// Which cells of a row a call reads: its columns, their times, and a number of versions.
//
// Thread: values.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tablets/hbase/milliseconds.h"
#include "tablets/model/row_page.h"
#include "tablets/model/table.h"

namespace tusk::tablets::hbase {

// `family:qualifier`, or without a colon a whole family.
struct ColumnName {
  static Result<ColumnName> Parse(std::string_view name, const Table& table);
  void CopyTo(bt::ColumnRange* range) const;

  std::string family;
  std::optional<std::string> qualifier;
};

// From the first millisecond up to, but not including, the second.
struct TimeRange {
  int64_t from_ms = 0, to_ms = kLatestMillis;
};

struct Selection {
  // No column means all.
  static Result<Selection> Make(const Table& table, const std::vector<std::string_view>& columns, TimeRange times,
                                int64_t versions);

  // These two let a tablet seek past other cells. A filter of HBase also sees the versions beyond the selected number.
  bt::RowFilter VersionFilter(bool has_filter) const;
  Repeated<bt::ColumnRange> Columns() const;

  bool HasColumn(const Cell& cell) const;
  const TimeRange& TimesOf(std::string_view family) const;

  // A family without qualifiers is read whole.
  std::map<std::string, std::set<std::string, std::less<>>, std::less<>> families;
  TimeRange times;
  std::map<std::string, TimeRange, std::less<>> times_of_families;
  int64_t versions = 1;
  // Of the cells that remain in each family.
  int64_t family_offset = 0, family_limit = INT32_MAX;
};

}  // namespace tusk::tablets::hbase

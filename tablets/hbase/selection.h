// Which cells of a row a call reads: its columns, the end of its time range, and a number of versions.
//
// Thread: values.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tablets/model/key_range.h"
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

class Selection {
 public:
  static constexpr int64_t kAllVersions = INT32_MAX;

  // No column means all. Only cells older than `before_ms` are read.
  static Result<Selection> Make(const Table& table, const std::vector<std::string_view>& columns, int64_t before_ms,
                                int64_t versions);

  // Lets the tablets seek past all other qualifiers.
  void NarrowTo(const Table& table, const KeyRange& qualifiers);

  // Returns a filter for the tablets. It passes other columns too if there are too many to list.
  bt::RowFilter ToFilter() const;
  void RemoveOtherColumns(RowView* row) const;

 private:
  // A family without qualifiers is read whole.
  std::map<std::string, std::set<std::string, std::less<>>, std::less<>> families_;
  KeyRange qualifiers_;
  int64_t before_ms_ = 0, versions_ = 0;
};

}  // namespace tusk::tablets::hbase

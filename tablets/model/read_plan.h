// Which cells of a row a filter can depend on. A reader seeks past the others, and then applies the filter to what is left.
//
// Thread: a value.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "tablets/model/table.h"

namespace tusk::tablets {

struct FilterNode;

// The keys from `first` up to, but not including, `last`, without their row's prefix. It never divides a column.
struct ColumnSpan {
  std::string first{}, last = "\xff";
};

// The members apply in their order.
struct ReadPlan {
  // They are sorted, and do not overlap.
  std::vector<ColumnSpan> columns{ColumnSpan()};
  int64_t oldest_us = 0, newest_us = INT64_MAX;
  uint64_t max_versions = UINT64_MAX, max_cells = UINT64_MAX;
  // The values of this many cells at the start of a row are not needed.
  uint64_t cells_without_value = 0;
};

ReadPlan PlanRead(const FilterNode& filter, const Table& table);
// Leaves out all other columns, unless the list is empty. A family that does not exist has none.
void NarrowPlan(const Repeated<bt::ColumnRange>& columns, const Table& table, ReadPlan* plan);

}  // namespace tusk::tablets

// Bigtable's row filters: checked and compiled once, then applied to each row.
//
// Errors: kInvalidArgument for a filter that Bigtable refuses, and kNotFound for the exact name of a family that does not exist.
// Thread: one at a time.
#pragma once

#include <cstdint>
#include <memory>

#include "common/base/random.h"
#include "common/base/result.h"
#include "tablets/model/limits.h"
#include "tablets/model/read_plan.h"
#include "tablets/model/row_page.h"
#include "tablets/model/table.h"

namespace tusk::tablets {

struct FilterNode;

class RowFilter {
 public:
  // `filter` must outlive the result, and the cells that it labels. `seed` is for row samples.
  static Result<RowFilter> Compile(const bt::RowFilter& filter, const Table& table, uint64_t seed,
                                   size_t max_bytes = kMaxFilterBytes);
  RowFilter(RowFilter&&) noexcept;
  ~RowFilter();

  // Replaces the cells with those that pass. It fails if interleaved filters multiply them beyond all bounds.
  Status Apply(RowView* row);
  const ReadPlan& plan() const { return plan_; }

 private:
  RowFilter(std::unique_ptr<FilterNode> root, ReadPlan plan, uint64_t seed);

  std::unique_ptr<FilterNode> root_;
  ReadPlan plan_;
  Random random_;
};

}  // namespace tusk::tablets

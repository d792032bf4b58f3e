// The filters of HBase's scans. They keep state from cell to cell and from row to row, and what a combination of them returns
// depends on the order in which each is asked. So they follow HBase's steps, and are not translated into Bigtable's filters.
//
// Thread: one at a time.
#pragma once

#include <deque>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include "tablets/model/cell_visitor.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets::hbase {

// HBase's ReturnCode. Its NEXT_ROW skips only the rest of a family.
struct Verdict {
  bool includes = false;
  Skip skip = Skip::kNothing;
  std::string_view qualifier = {};
  // After a cell that is not included, a step over further such cells, which HBase would judge one by one.
  CellStep shortcut = {};

  CellStep step() const { return {skip, qualifier}; }
  CellStep LongestStep() const { return step().IsShorterThan(shortcut) ? shortcut : step(); }
};

// The bytes of the values that filters have made.
using MadeValues = std::deque<std::string>;

// The steps for a row are declared in their order.
class Filter {
 public:
  virtual ~Filter() = default;

  virtual void BeginRow() {}
  virtual bool RejectsKey(std::string_view) { return false; }
  virtual Verdict Judge(const Cell&) { return {true}; }
  virtual void Transform(Cell*, MadeValues*) {}
  virtual void RemoveCells(std::vector<Cell>*) {}
  virtual bool RejectsRow() { return false; }

  // Whether no further cell can pass.
  virtual bool IsDone() const { return false; }
  // No row outside this range can pass.
  virtual KeyRange Rows() const { return {}; }
  // Whether the last two steps can remove cells of a row whose key has passed. Otherwise a row can be returned in parts.
  virtual bool NeedsWholeRow() const { return false; }
  // Whether a cell that it has judged can change a later result.
  virtual bool RemembersCells() const { return false; }
  // Whether it judges only by the qualifier, and can skip to one. HBase calls that a HintingFilter.
  virtual bool GivesHints() const { return false; }
  // Whether a row can be begun again before its last two steps.
  virtual bool CanRepeatRow() const { return true; }

  // The outermost filter has the first failure of any comparison in it. After one, its verdicts mean nothing.
  std::shared_ptr<const Status> failure;
};

using Filters = std::vector<std::unique_ptr<Filter>>;

// The operators AND, OR, SKIP and WHILE.
// With `takes_later_hints`, as in HBase 2.6 but not 2.4, a cell that one member rejects is still shown to those after it that give
// hints. That changes which cells an earlier member counts.
std::unique_ptr<Filter> AllOf(Filters filters, bool takes_later_hints = false);
std::unique_ptr<Filter> AnyOf(Filters filters);
std::unique_ptr<Filter> SkipRowUnless(std::unique_ptr<Filter> filter);
std::unique_ptr<Filter> ScanWhile(std::unique_ptr<Filter> filter);

}  // namespace tusk::tablets::hbase

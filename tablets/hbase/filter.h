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

#include "tablets/model/key_range.h"
#include "tablets/model/row_page.h"

namespace tusk::tablets::hbase {

// Which of the following cells a filter does not want to see.
enum class Skip { kNothing, kColumn, kToQualifier, kFamily };

// HBase's ReturnCode. Its NEXT_ROW skips only the rest of a family.
struct Verdict {
  bool includes = false;
  Skip skip = Skip::kNothing;
  std::string_view qualifier = {};

  // Whether the verdict on the cell `judged` skips a later cell of the same row.
  bool Skips(const Cell& judged, const Cell& later) const;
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
  // The same cells pass if the filter sees only these qualifiers.
  virtual KeyRange Qualifiers() const { return {}; }

  // The outermost filter has the first failure of any comparison in it. After one, its verdicts mean nothing.
  std::shared_ptr<const Status> failure;
};

using Filters = std::vector<std::unique_ptr<Filter>>;

// The operators AND, OR, SKIP and WHILE.
std::unique_ptr<Filter> AllOf(Filters filters);
std::unique_ptr<Filter> AnyOf(Filters filters);
std::unique_ptr<Filter> SkipRowUnless(std::unique_ptr<Filter> filter);
std::unique_ptr<Filter> ScanWhile(std::unique_ptr<Filter> filter);

// Leaves the newest versions that pass of each column.
void ApplyFilter(Filter& filter, RowView* row, MadeValues* made, size_t versions = 1);

}  // namespace tusk::tablets::hbase

// Cells and rows as HBase's Thrift API returns them.
//
// Thread: one at a time for each ReplySize.
#pragma once

#include <functional>
#include <span>
#include <string_view>

#include "common/base/status.h"
#include "tablets/hbase/thrift_value.h"
#include "tablets/model/row_page.h"

namespace tusk::tablets::hbase {

// Returns a TCell.
ThriftValue ToCellResult(std::string_view value, int64_t timestamp_us);
// Returns a TRowResult, with the cells in a map or in a sorted list.
ThriftValue ToRowResult(std::string_view key, std::span<const Cell> cells, bool is_sorted);

// Takes the size to which the reply under construction grows, and fails if the server has no room for it.
using ReserveReply = std::function<Status(size_t)>;

// The memory that the rows of one reply take.
class ReplySize {
 public:
  explicit ReplySize(ReserveReply reserve) : reserve_(std::move(reserve)) {}

  // Call it before the row is added. It fails if the reply may not be that large.
  Status Add(const RowView& row);

 private:
  const ReserveReply reserve_;
  size_t bytes_ = 0;
};

}  // namespace tusk::tablets::hbase

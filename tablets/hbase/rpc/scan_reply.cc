#include "tablets/hbase/rpc/scan_reply.h"

#include "tablets/hbase/rpc/cell_block.h"
#include "tablets/hbase/rpc/exceptions.h"

namespace tusk::tablets::hbase {
namespace {

// A smaller row is sent to its end even if the reply is full, which costs less than a pause.
constexpr size_t kLargeRowBytes = 64 << 10;

}  // namespace

ScanReply::ScanReply(const ReplyLimits& limits, UnfinishedRow row, pb::ScanResponse* response, std::string* cells)
    : limits_(limits), row_(std::move(row)), response_(*response), cells_(*cells) {
  cells_ = std::exchange(row_.unsent, {});
  // Most replies then need not grow, and the allocator still serves this size from its heap.
  cells_.reserve(120 << 10);
}

Result<CellStep> ScanReply::Visit(std::string_view row, const Cell& cell) {
  const bool is_large = row_.bytes >= kLargeRowBytes;
  const bool ends_result =
      row_.unsent_cells == limits_.batch || (limits_.allows_parts && is_large && cells_.size() >= limits_.bytes);
  if (ends_result) EndResult(true);
  const size_t before = cells_.size();
  AppendCell(row, cell, &cells_);
  row_.bytes += cells_.size() - before;
  ++row_.cells;
  ++row_.unsent_cells;
  return CellStep{.pauses = ends_result && is_large && IsFull()};
}

Result<bool> ScanReply::EndRow(std::string_view) {
  ++seen_rows_;
  if (row_.cells == 0) return true;
  ++returned_rows_;
  // HBase's client counts a row that ends with a short batch twice, and then returns too few rows or too many.
  if (limits_.rows != INT64_MAX && returned_rows_ < limits_.rows && row_.cells > limits_.batch && row_.cells % limits_.batch != 0)
    return NotSupported("setLimit with a setBatch that divides a row");
  EndResult(false);
  row_.cells = row_.bytes = 0;
  return !IsFull();
}

void ScanReply::EndResult(bool is_partial) {
  response_.add_cells_per_result(static_cast<uint32_t>(std::exchange(row_.unsent_cells, 0)));
  response_.add_is_partial(is_partial);
  result_start_ = cells_.size();
}

void ScanReply::Rewind(const Mark& mark) {
  row_ = {};
  result_start_ = mark.bytes;
  cells_.resize(mark.bytes);
  response_.mutable_cells_per_result()->Truncate(mark.results);
  response_.mutable_is_partial()->Truncate(mark.results);
  seen_rows_ = mark.seen_rows;
  returned_rows_ = mark.returned_rows;
}

UnfinishedRow ScanReply::Finish() {
  row_.unsent = cells_.substr(result_start_);
  cells_.resize(result_start_);
  return std::move(row_);
}

bool ScanReply::IsFull() const {
  return response_.cells_per_result_size() >= limits_.results || returned_rows_ >= limits_.rows || result_start_ >= limits_.bytes;
}

}  // namespace tusk::tablets::hbase

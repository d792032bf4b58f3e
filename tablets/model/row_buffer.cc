#include "tablets/model/row_buffer.h"

#include "common/base/try.h"
#include "tablets/model/key_range.h"
#include "tablets/model/limits.h"

namespace tusk::tablets {

Status RowTooLarge(std::string_view key) {
  return FailedPrecondition("row " + QuoteKey(key) + " has more than 256 MiB and cannot be read at once; select fewer of its " +
                            "columns or versions, or give its families a garbage collection rule");
}

Status RowBuffer::Add(std::string_view row, const Cell& cell) {
  counted_bytes_ += CountedBytes(cell);
  if (counted_bytes_ > kMaxRowBytes) return RowTooLarge(row);
  if (stored_.empty()) key_bytes_ = bytes_.assign(row).size();
  bytes_.append(cell.family).append(cell.qualifier).append(cell.value);
  stored_.push_back({static_cast<uint32_t>(cell.family.size()), static_cast<uint32_t>(cell.qualifier.size()), cell.value.size(),
                     cell.timestamp});
  return OkStatus();
}

Result<CellStep> RowBuffer::Visit(std::string_view row, const Cell& cell) {
  TUSK_TRY(Add(row, cell));
  return CellStep();
}

void RowBuffer::Clear() {
  bytes_.clear();
  stored_.clear();
  key_bytes_ = counted_bytes_ = 0;
}

RowView* RowBuffer::View() {
  const char* next = bytes_.data();
  const auto take = [&](size_t bytes) { return std::string_view(std::exchange(next, next + bytes), bytes); };
  view_.key = take(key_bytes_);
  view_.cells.clear();
  for (const StoredCell& cell : stored_)
    view_.cells.push_back({take(cell.family_bytes), take(cell.qualifier_bytes), cell.timestamp, take(cell.value_bytes)});
  return &view_;
}

}  // namespace tusk::tablets

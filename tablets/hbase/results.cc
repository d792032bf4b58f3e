#include "tablets/hbase/results.h"

#include "tablets/hbase/milliseconds.h"
#include "tablets/model/key_range.h"

namespace tusk::tablets::hbase {

ThriftValue ToCellResult(std::string_view value, int64_t timestamp_us) {
  ThriftValue cell = ThriftValue::Struct();
  cell.parts.reserve(2);
  cell.Set(1, ThriftValue::Binary(value));
  cell.Set(2, ThriftValue::Number(ThriftType::kI64, ToMillis(timestamp_us)));
  return cell;
}

ThriftValue ToRowResult(std::string_view key, std::span<const Cell> cells, bool is_sorted) {
  ThriftValue columns =
      is_sorted ? ThriftValue::List(ThriftType::kStruct) : ThriftValue::Map(ThriftType::kBinary, ThriftType::kStruct);
  columns.parts.reserve(is_sorted ? cells.size() : 2 * cells.size());
  for (const Cell& cell : cells) {
    ThriftValue name = ThriftValue::Binary(cell.family);
    name.bytes.append(":").append(cell.qualifier);
    // A TColumn has the same two parts as an entry of the map.
    ThriftValue& holder = is_sorted ? columns.parts.emplace_back(ThriftValue::Struct()) : columns;
    holder.Set(1, std::move(name));
    holder.Set(2, ToCellResult(cell.value, cell.timestamp));
  }
  ThriftValue row = ThriftValue::Struct();
  row.Set(1, ThriftValue::Binary(key));
  row.Set(is_sorted ? 3 : 2, std::move(columns));
  return row;
}

Status ReplySize::Add(const RowView& row) {
  constexpr size_t kMaxReplyBytes = 512 << 20;
  bytes_ += row.key.size() + 3 * sizeof(ThriftValue);
  for (const Cell& cell : row.cells)
    bytes_ += cell.family.size() + cell.qualifier.size() + cell.value.size() + 5 * sizeof(ThriftValue);
  if (bytes_ <= kMaxReplyBytes) return reserve_(bytes_);
  return FailedPrecondition("with row " + QuoteKey(row.key) +
                            ", the reply takes more than 512 MiB; ask for fewer rows or columns, or " +
                            "scan with a batchSize (in happybase, lower batch_size or set scan_batching)");
}

}  // namespace tusk::tablets::hbase

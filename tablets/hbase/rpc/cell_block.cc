#include "tablets/hbase/rpc/cell_block.h"

#include <endian.h>

#include <algorithm>

#include "common/base/try.h"
#include "tablets/hbase/milliseconds.h"
#include "tablets/hbase/rpc/exceptions.h"

namespace tusk::tablets::hbase {
namespace {

// The lengths of the row and of the family, the timestamp, and the type.
constexpr size_t kFixedKeyBytes = 2 + 1 + 8 + 1;

Result<KeyValue> TakeKeyValue(std::string_view* block) {
  bool is_complete = true;
  const auto take = [&](uint64_t bytes) {
    is_complete = is_complete && bytes <= block->size();
    const std::string_view taken = block->substr(0, bytes);
    block->remove_prefix(taken.size());
    return taken;
  };
  const auto take_number = [&](size_t bytes) {
    uint64_t number = 0;
    for (const char byte : take(bytes)) number = number << 8 | static_cast<uint8_t>(byte);
    return number;
  };
  const uint64_t all_bytes = take_number(4), key_bytes = take_number(4), value_bytes = take_number(4);
  KeyValue cell;
  cell.row = take(take_number(2));
  cell.family = take(take_number(1));
  cell.qualifier = take(key_bytes - kFixedKeyBytes - cell.row.size() - cell.family.size());
  cell.timestamp_ms = static_cast<int64_t>(take_number(8));
  cell.type = static_cast<KeyValue::Type>(take_number(1));
  cell.value = take(value_bytes);
  if (!is_complete || all_bytes != 8 + key_bytes + value_bytes) return InvalidArgument("the request's cell block is damaged");
  return cell;
}

}  // namespace

void AppendCell(std::string_view row, const Cell& cell, std::string* block) {
  const size_t key_bytes = kFixedKeyBytes + row.size() + cell.family.size() + cell.qualifier.size();
  const size_t before = block->size();
  block->resize(before + 12 + key_bytes + cell.value.size());
  char* out = block->data() + before;
  const auto put = [&](std::string_view text) { out += text.copy(out, text.size()); };
  const auto put_number = [&](auto big_endian) { put({reinterpret_cast<const char*>(&big_endian), sizeof big_endian}); };
  put_number(htobe32(static_cast<uint32_t>(8 + key_bytes + cell.value.size())));
  put_number(htobe32(static_cast<uint32_t>(key_bytes)));
  put_number(htobe32(static_cast<uint32_t>(cell.value.size())));
  put_number(htobe16(static_cast<uint16_t>(row.size())));
  put(row);
  put_number(static_cast<uint8_t>(cell.family.size()));
  put(cell.family);
  put(cell.qualifier);
  put_number(htobe64(static_cast<uint64_t>(ToMillis(cell.timestamp))));
  put_number(KeyValue::kPut);
  put(cell.value);
}

Result<std::vector<KeyValue>> TakeCells(const pb::Mutation& mutation, std::string_view* block) {
  constexpr KeyValue::Type kDeletions[] = {KeyValue::kDeleteVersion, KeyValue::kDeleteColumn, KeyValue::kDeleteFamily,
                                           KeyValue::kDeleteFamilyVersion};
  std::vector<KeyValue> cells;
  for (int i = 0; i < mutation.cell_count(); ++i) {
    TUSK_ASSIGN(cells.emplace_back(), TakeKeyValue(block));
  }
  for (const pb::FamilyValues& family : mutation.families()) {
    for (const pb::QualifierValue& cell : family.values()) {
      if (!cell.tags().empty() || cell.delete_type() >= std::size(kDeletions))
        return NotSupported("a cell with tags, or of an unknown type,");
      const bool deletes = cell.has_delete_type() || MutationType{mutation.type()} == MutationType::kDelete;
      cells.push_back({mutation.row(), family.family(), cell.qualifier(), cell.value(),
                       cell.has_timestamp() ? cell.timestamp() : mutation.timestamp(),
                       deletes ? kDeletions[cell.delete_type()] : KeyValue::kPut});
    }
  }
  return cells;
}

}  // namespace tusk::tablets::hbase

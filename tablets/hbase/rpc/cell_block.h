// The cells that follow a request or a reply, in the form of HBase's KeyValueCodec.
//
// Thread: pure functions. Owner: a KeyValue points into the request.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.h"
#include "tablets/hbase/rpc/hbase.pb.h"
#include "tablets/model/row_page.h"

namespace tusk::tablets::hbase {

struct KeyValue {
  enum Type : uint8_t { kPut = 4, kDeleteVersion = 8, kDeleteFamilyVersion = 10, kDeleteColumn = 12, kDeleteFamily = 14 };

  std::string_view row, family, qualifier, value;
  int64_t timestamp_ms = 0;
  Type type = kPut;
};

enum class MutationType : uint32_t { kAppend, kIncrement, kPut, kDelete };

void AppendCell(std::string_view row, const Cell& cell, std::string* block);
// Returns the cells of a mutation, which has them in itself or at the front of the block.
Result<std::vector<KeyValue>> TakeCells(const pb::Mutation& mutation, std::string_view* block);

}  // namespace tusk::tablets::hbase

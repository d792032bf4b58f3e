// How much of a segment has been written to a table. It is stored in the file `stream` of a spool (docs/developing/formats/spool.md).
//
// Invariants: the lines from `byte` on, without the refused ones, have the offsets from `offset` on. So the stream's number of rows says
//             which of them it has.
// Thread:     pure functions.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::collect {

struct TableProgress {
  std::string segment{};  // its target
  std::string stream{};   // empty: none yet
  uint64_t byte = 0;
  int64_t offset = 0;            // below 0: so many lines are in the stream before this one
  std::set<uint64_t> refused{};  // where they begin
  uint64_t refused_bytes = 0;    // of the file that keeps such lines
  bool operator==(const TableProgress&) const = default;
};

std::string EncodeTableProgress(const TableProgress& place);
Result<TableProgress> DecodeTableProgress(std::string_view bytes);  // kCorruption

}  // namespace tusk::collect

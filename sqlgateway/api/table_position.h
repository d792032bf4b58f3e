// How far a stream is with a table, as its state has it: docs/developing/formats/streams.md.
//
// Errors: kCorruption. Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "common/base/result.h"

namespace tusk::sql {

// Of the next row.
struct RowPlace {
  bool whole = false;  // among all files that the table had at this version; else among those that the version has added
  int64_t version = 0;
  uint64_t file = 0, row = 0;  // from 0; deleted rows do not count
  bool operator==(const RowPlace&) const = default;
};

struct TablePosition {
  std::string table_id;  // stays when the table is renamed, and is another one when it is made anew
  RowPlace place;
  bool operator==(const TablePosition&) const = default;
};

std::string ToText(const TablePosition& position);
Result<TablePosition> ParseTablePosition(std::string_view text);

}  // namespace tusk::sql

// The rows of one request as entries of the row log, one for each: decided before anything is written, so that whatever is in the log can be moved.
//
// Errors: kInvalidArgument: they would take more than kMaxPackedBytes; those of `check`. Thread: one.
#pragma once

#include <functional>
#include <map>
#include <string>

#include "ingest/write_api/rows/row_source.h"

namespace tusk::sql::ingest {

inline constexpr size_t kMaxPackedBytes = 64 << 20;
inline constexpr size_t kMaxRowErrors = 10'000;  // keeps a reply below what clients take

using RowErrors = std::map<size_t, std::string>;  // by the number of the row

struct PackedBatch {
  std::string entries;  // of no use where there are errors
  int64_t count = 0, dead_letters = 0;
  RowErrors errors{};  // none where rows that do not fit become dead letters
};

struct PackOptions {
  int64_t now_ms = 0;
  bool dead_letters = false;
  size_t expected_bytes = 0;
  // For a schema that needs the engine: the entries that do not fit all the same.
  std::function<Result<RowErrors>(std::string_view entries)> check{};
};

Result<PackedBatch> PackRows(RowSource& rows, const PackOptions& options);

}  // namespace tusk::sql::ingest

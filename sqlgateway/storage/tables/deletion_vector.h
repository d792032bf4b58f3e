// Rows of a data file that are deleted although they are still in it.
//
// Source: the Delta transaction log protocol, "Deletion Vectors"; the bitmaps are those of RoaringFormatSpec, "standard 32-bit".
// Errors: kCorruption; kUnimplemented: it would take too much memory. Thread: pure functions.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"

namespace tusk::sql::tables {

struct DeletionVector {  // what the log says of it
  std::string path{};    // of the file that has it, below the table's folder or absolute; empty: `bytes` are all
  std::string bytes{};
  uint64_t offset = 0, size = 0;
  uint64_t rows = 0;  // that are deleted
};
// As in DataFile::deletion_vector.
Result<DeletionVector> ParseDeletionVector(std::string_view json);

struct RowRange {
  uint64_t begin = 0, end = 0;
  bool operator==(const RowRange&) const = default;
};
using RowRanges = std::vector<RowRange>;  // in order, with other rows between them
uint64_t CountRows(const RowRanges& ranges);

using ReadBytes = std::function<Result<std::string>(const std::string& path, uint64_t offset, uint64_t size)>;
Result<RowRanges> ReadDeletedRows(const DeletionVector& vector, const ReadBytes& read);
// A RoaringBitmapArray.
Result<RowRanges> ParseDeletedRows(std::string_view bytes);

}  // namespace tusk::sql::tables

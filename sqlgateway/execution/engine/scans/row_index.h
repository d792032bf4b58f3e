// A local copy of rows, from which those with given hashes are fetched without a scan.
//
// The rows are sorted by their hashes, and spill to disk like any intermediate result. Only two bytes per row always stay
// in memory.
// Errors: as in engine.h. Thread: that of the engine. Owner: it must not outlive the engine that has made it.
#pragma once

#include <cstdint>
#include <span>
#include <string>

#include "common/base/result.h"
#include "sqlgateway/storage/tables/deletion_vector.h"

namespace tusk::sql::engine {

class RowIndex {
 public:
  virtual ~RowIndex() = default;

  // Appends the rows that have one of the hashes, and whose numbers are not hidden, to a temporary table with the same columns.
  // The hashes are distinct and in ascending order.
  virtual Status CopyMatches(std::span<const uint64_t> hashes, const tables::RowRanges& hidden, const std::string& table) = 0;
  virtual bool MayHaveAny(std::span<const uint64_t> hashes) const = 0;
  // A spilled block has thousands of rows. This moves the rows to small pages of a temporary file, if there is room for one.
  virtual void MoveToFile() = 0;
};

}  // namespace tusk::sql::engine

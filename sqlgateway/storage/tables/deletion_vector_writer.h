// Writes deletion vectors, in the forms that deletion_vector.h reads. Thread: values.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "sqlgateway/storage/tables/deletion_vector.h"

namespace tusk::sql::tables {

// Returns `ranges` together with `rows`, which are in ascending order.
RowRanges WithRows(const RowRanges& ranges, const std::vector<uint64_t>& rows);

// Returns a RoaringBitmapArray in the portable format.
std::string SerializeDeletedRows(const RowRanges& ranges);

// A new file in a table's directory, which holds the deletion vectors of any number of data files.
class DeletionVectorFile {
 public:
  DeletionVectorFile();

  // Returns the descriptor of the new vector, as DataFile::deletion_vector holds it.
  std::string Add(const RowRanges& deleted);

  bool empty() const { return bytes_.size() == 1; }
  std::string name() const;
  const std::string& bytes() const { return bytes_; }

 private:
  std::string uuid_, bytes_;
};

}  // namespace tusk::sql::tables

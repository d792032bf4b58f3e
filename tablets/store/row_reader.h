// Reads rows from a tablet's cells, and leaves out expired versions and dropped families.
//
// Errors: kFailedPrecondition for a row that is too large to read, and the errors of filters and of the store.
// Thread: one at a time.
#pragma once

#include <rocksdb/db.h>

#include <string>
#include <vector>

#include "tablets/model/cell_key.h"
#include "tablets/model/read_plan.h"
#include "tablets/model/row_page.h"
#include "tablets/model/table.h"
#include "tablets/store/checked_iterator.h"

namespace tusk::tablets {

class RowReader {
 public:
  RowReader(const Table& table, int64_t now_us, const ReadPlan& plan) : table_(table), now_us_(now_us), plan_(plan) {}

  // Reads the row at which the iterator stands, and leaves the iterator after it. The row may have no cells. It is valid until
  // the next call.
  Result<RowView*> Read(CheckedIterator& cells);
  const Table& table() const { return table_; }
  uint64_t bytes_scanned() const { return bytes_scanned_; }

 private:
  // A cell whose qualifier and value are the next bytes of `bytes_`.
  struct StoredCell {
    const Family* family;
    size_t qualifier_bytes, value_bytes;
    int64_t timestamp;
  };

  // Begins at the column's newest cell, and leaves the iterator after the column.
  Status ReadColumn(CheckedIterator& cells, const Family& family, CellKeyParts cell);
  Status Keep(const Family& family, const CellKeyParts& cell, std::string_view value);
  // Moves to the first key that is not less than the two parts together.
  void SkipTo(CheckedIterator& cells, std::string_view prefix, std::string_view rest);
  RowView* FinishRow();

  const Table& table_;
  const int64_t now_us_;
  const ReadPlan& plan_;
  uint64_t bytes_scanned_ = 0;
  std::string row_prefix_, column_prefix_, key_, bytes_, target_;
  uint64_t deletions_before_row_ = 0;
  std::vector<StoredCell> stored_;
  RowView row_;
};

// Reads the first rows of the request. A page ends after about a megabyte, or when much has been filtered out.
Status ReadPage(rocksdb::DB& database, const Table& table, const wire::ReadRequest& request, int64_t now_us, wire::RowPage* page);

// The error for a key that this program cannot have written.
Status DamagedKey(std::string_view key);

}  // namespace tusk::tablets

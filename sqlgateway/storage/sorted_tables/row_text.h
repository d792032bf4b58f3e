// Turns the rows of a sorted table into the rows of a foreign table, in the text format of COPY.
//
// Errors: SQL errors that name the row and the column. Thread: any.
#pragma once

#include <string>
#include <vector>

#include "sqlgateway/storage/remote/sorted_table.h"
#include "sqlgateway/values/protocol/copy_writer.h"
#include "tablets/client/rows.h"

namespace tusk::sql::sorted {

class RowText {
 public:
  static Result<RowText> For(const remote::SortedScan& scan);

  // It passes what the columns need, and at least one cell of each row, so that the rows do not depend on the columns.
  tablets::bt::RowFilter Filter() const;
  Status Append(const tablets::Row& row, std::string* out) const;

 private:
  RowText(const remote::SortedScan& scan, std::vector<remote::SortedColumn> columns, CopyFormat format)
      : table_(scan.table), layout_(scan.layout), columns_(std::move(columns)), writer_(std::move(format)) {}
  // `cell` is null in the layout kRows.
  Status AppendLine(const tablets::Row& row, const tablets::RowCell* cell, std::string* out) const;

  std::string table_;
  remote::SortedLayout layout_;
  std::vector<remote::SortedColumn> columns_;
  CopyWriter writer_;
};

}  // namespace tusk::sql::sorted

// The rows of a map's share of a table, one after the other.
//
// A split names the file with the job's plan, and which share of it (table_plan.h).
// Errors: Next answers false and status() tells. Thread: one.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "mapreduce/api/job.h"
#include "sqlgateway/api/row_codec.h"

namespace tusk::sql {

class FileRows;

class TableReader {
 public:
  TableReader(dfs::FileSystem& fs, const mr::InputSplit& split, mr::TaskProgress& progress);
  ~TableReader();

  bool Next();
  std::string_view row() const { return row_; }  // as PostgreSQL's clients get it, binary
  std::string ColumnName(size_t column) const;
  const Status& status() const { return status_; }
  void Fail(Status status) { status_ = std::move(status); }
  uint64_t records() const { return records_; }
  uint64_t bytes() const { return bytes_; }

 private:
  Status Begin();
  Result<bool> Advance();

  dfs::FileSystem& fs_;
  const mr::InputSplit split_;
  mr::TaskProgress& progress_;
  std::unique_ptr<FileRows> rows_;
  std::string_view row_;
  uint64_t records_ = 0, bytes_ = 0;
  Status status_;
};

template <TableRow Row>
class TableRows {
 public:
  TableRows(dfs::FileSystem& fs, const mr::InputSplit& split, mr::TaskProgress& progress) : reader_(fs, split, progress) {}

  bool Next() {
    if (!reader_.Next()) return false;
    row_internal::Taken taken{};
    const size_t column = row_internal::TakeRow(reader_.row(), &row_, &taken);
    if (taken == row_internal::Taken::kValue) return true;
    reader_.Fail(taken == row_internal::Taken::kNull
                     ? InvalidArgument("column \"" + reader_.ColumnName(column) +
                                       "\" has a NULL, but the job's field cannot hold it; make it a std::optional")
                     : Corruption("column \"" + reader_.ColumnName(column) + "\" is not what its type says"));
    return false;
  }
  template <class F>
  void Apply(F&& call) {
    call(row_);
  }
  const Status& status() const { return reader_.status(); }
  uint64_t row() const { return reader_.records(); }
  uint64_t records() const { return reader_.records(); }
  uint64_t bytes() const { return reader_.bytes(); }

 private:
  TableReader reader_;
  Row row_{};
};

}  // namespace tusk::sql

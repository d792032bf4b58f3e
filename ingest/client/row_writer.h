// Writes rows to one stream of a table, each once: it gathers them into requests, keeps several on their way, and after any failure
// sends again what the stream does not have.
//
// Errors:     a failure that passes is tried again for IngestOptions::timeout. After any other, every call answers it, and which of the
//             rows since the last Flush have arrived is told by the stream's `rows`. A row that does not fit is no failure: see on_refused.
// Thread:     one; it has none of its own, so rows of a request that is not full wait for Flush.
// Durability: of the rows before a Flush or Finish that has succeeded. The destructor sends nothing.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/base/result.h"
#include "ingest/client/proto_row.h"

namespace tusk::sql {

inline constexpr size_t kMaxRowBytes = 16 << 20;

// Programs written for earlier releases use this name.
inline constexpr size_t kMostRowBytes = kMaxRowBytes;

struct RowError {
  uint64_t tag = 0;  // as given to Add
  std::string message;
  std::string row;  // as it was sent
};

struct WriterOptions {
  size_t request_bytes = 1 << 20;
  size_t requests_in_flight = 8;
  // For a program that begins again and repeats its rows: the offset of the first one that it adds. Those that the stream has are passed
  // over. Nothing: rows follow what the stream has.
  std::optional<int64_t> from{};
  // Hears of rows that the table refuses, before any row behind them is written. They are left out and take no offset; a failure that
  // it answers ends the writer instead. Without it they are kept for TakeErrors.
  std::function<Status(const std::vector<RowError>&)> on_refused{};
};

// Rows are JSON objects, with the names of columns as keys.
class RowWriter {
 public:
  virtual ~RowWriter() = default;
  // Waits while too many requests are on their way. kInvalidArgument for a row beyond kMaxRowBytes, and the writer goes on.
  virtual Status Add(std::string_view row, uint64_t tag = 0) = 0;
  // For the rows from now on: whether a key that is no column is passed over. At first such a row does not fit.
  virtual void IgnoreUnknownFields(bool ignore) = 0;
  virtual Status Flush() = 0;
  // Flushes and ends the stream, as a commit needs it. Answers how many rows the stream has.
  virtual Result<int64_t> Finish() = 0;

  virtual std::vector<RowError> TakeErrors() = 0;
  virtual int64_t next_offset() const = 0;
  // Rows that the table has put among its dead letters, as far as answers have arrived.
  virtual int64_t dead_letters() const = 0;
};

// Rows are structs (sqlgateway/api/columns.h). An empty std::optional is NULL; a column that the struct lacks gets its default.
template <TableRow Row>
class StructWriter {
 public:
  explicit StructWriter(std::unique_ptr<RowWriter> rows) : rows_(std::move(rows)) {}
  // The tag of a row is its number, from 0.
  Status Add(const Row& row) {
    bytes_.clear();
    AppendProtoRow(row, &bytes_);
    return rows_->Add(bytes_, count_++);
  }
  Status Flush() { return rows_->Flush(); }
  Result<int64_t> Finish() { return rows_->Finish(); }
  std::vector<RowError> TakeErrors() { return rows_->TakeErrors(); }
  int64_t dead_letters() const { return rows_->dead_letters(); }

 private:
  std::unique_ptr<RowWriter> rows_;
  std::string bytes_;
  uint64_t count_ = 0;
};

}  // namespace tusk::sql

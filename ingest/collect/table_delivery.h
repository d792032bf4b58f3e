// Sends the lines of segments into a table, each once: a segment is a COMMITTED stream, and a line a row.
//
// Errors:     of the server and the disk; any step may be tried again. kInvalidArgument: there is no such table.
// Thread:     one.
// Durability: the name of a stream is on disk before its first row is sent, and a refused line before the rows behind it take its offset.
// Recovery:   the stream says how many rows it has (table_progress.h). If it has expired, what was not noted as sent is sent again.
#pragma once

#include <map>
#include <optional>

#include "ingest/client/ingest_client.h"
#include "ingest/collect/source.h"
#include "ingest/collect/spool.h"
#include "ingest/collect/table_progress.h"

namespace tusk::collect {

class TableDelivery {
 public:
  TableDelivery(const FlowSettings& flow, Spool& spool, sql::IngestClient client, WarningHandler warn)
      : flow_(flow), spool_(spool), client_(std::move(client)), warn_(std::move(warn)) {}

  // Sends some of what the oldest segment has. False: there is nothing to do now.
  Result<bool> Step(const Segment& oldest);
  uint64_t sent_bytes() const { return sent_bytes_; }
  uint64_t refused() const { return refused_; }

 private:
  Result<bool> Send(const Segment& segment);
  void WarnOfLostRows(int64_t rows) const;
  Status CheckLastStream() const;
  Status Recall();
  Status OpenStream();
  Status SendLines(const Segment& segment);
  // Returns the rows for the marked lines of CSV in `lines_`, by their offsets in the segment. It keeps the other ones as refused.
  Result<std::map<uint64_t, std::string>> RespellCsvLines();
  Status Keep(const std::vector<sql::RowError>& errors);
  Result<uint64_t> RefusedBytesOnDisk() const;
  Status Store(TableProgress next);
  std::string PathOf(std::string_view file) const { return storage::JoinPath(spool_.folder(), file); }

  const FlowSettings& flow_;
  Spool& spool_;
  const sql::IngestClient client_;
  const WarningHandler warn_;
  std::optional<TableProgress> place_;
  std::unique_ptr<sql::RowWriter> writer_;  // at that place
  // The columns of the stream, and the number of rows that it had when it was opened.
  std::vector<sql::StreamColumn> columns_;
  int64_t stored_rows_ = 0;
  bool has_unparsed_column_ = false;
  std::string lines_;
  uint64_t sent_bytes_ = 0, refused_ = 0;
};

}  // namespace tusk::collect

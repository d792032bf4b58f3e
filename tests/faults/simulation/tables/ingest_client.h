// An ingest server's writer of the row log, and a client that uses offsets. Every machine has both, so the servers take the log from
// each other all the time.
//
// Errors: a step may fail for any reason that the faults give it. Thread: one of the client's.
#pragma once

#include <functional>
#include <memory>
#include <optional>

#include "ingest/write_api/log_writer.h"
#include "tests/faults/simulation/tables/stored_tables.h"

namespace tusk::sim {

class IngestClient {
 public:
  IngestClient(std::shared_ptr<dfs::FileSystem> fs, StoredTables& tables, std::function<void()> promised);
  Status Step();

 private:
  struct Stream {
    sql::rowlog::StreamId id;
    sql::ingest::SchemaPtr schema;
    int64_t end = 0;
  };
  // Repeats the request a few times. It succeeds also if the answer says that an earlier try has.
  Result<sql::ingest::Answer> Ask(const sql::ingest::Request& request);
  Result<Stream> CreateStream(sql::rowlog::StreamType type);
  Status Append(const Rows& rows, Stream* stream);
  Status AppendVisibly();
  Status CommitPendingStream();
  Status FlushAndTrim();

  StoredTables& tables_;
  TableRun& run_;
  const std::function<void()> promised_;
  sql::ingest::LogWriter writer_;
  std::optional<Stream> visible_stream_;
};

}  // namespace tusk::sim

// Rows into tables, through `tusk ingest` (docs/ingest/write-api.md; ingest/examples/write_readings.cc is a whole program).
//
// Errors: calls are tried again while the server is away or asks to wait, for IngestOptions::timeout; then kUnavailable, kDeadlineExceeded
//         or kResourceExhausted. kNotFound: no such table, or the stream has expired.
// Thread: any; copies share the connection, which is made when it is first needed.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "common/config/config.h"
#include "common/net/endpoint.h"
#include "ingest/client/row_writer.h"

namespace tusk::sql {

namespace client {
class IngestService;
}

struct IngestOptions {
  net::Endpoint address{"127.0.0.1", 9060};
  std::string user{};  // where the server asks for no token; empty: the server's own
  bool tls = false;
  std::vector<std::string> authorities{};        // PEM files of those who vouch for the server; none: the system's
  std::function<Result<std::string>()> token{};  // asked for each call, as tokens expire; needs `tls`
  std::chrono::milliseconds timeout{60'000};     // how long it keeps trying without any success
  std::chrono::milliseconds answer_timeout{60'000};
  std::vector<net::Endpoint> fallbacks{};  // further servers, which are tried in turn when one does not answer

  // `config` has the settings of dfs, sql, ingest and security, the last in use (security::Use).
  static Result<IngestOptions> FromConfig(const config::Config& config);
  // From TUSK_CONF or /etc/tusk/tusk.toml, and TUSK_INGEST_ADDRESS and its like. Before the program starts threads.
  static Result<IngestOptions> FromEnvironment();
};

struct StreamColumn {
  enum class Kind { kText, kNumber, kDay, kOther };  // kDay: dates and timestamps
  std::string name;
  Kind kind = Kind::kText;
};

struct WriteStream {
  enum class Type { kCommitted, kPending };  // rows can be read when they are written; at Commit
  std::string name;
  int64_t rows = 0;  // with dead letters: the next offset
  int64_t created_ms = 0;
  bool is_finalized = false;
  std::vector<StreamColumn> columns{};
};

class IngestClient {
 public:
  static Result<IngestClient> Connect(const IngestOptions& options);
  IngestClient(std::shared_ptr<client::IngestService> service, std::chrono::milliseconds timeout)
      : service_(std::move(service)), timeout_(timeout) {}

  // `table`: SCHEMA.TABLE, or TABLE in public.
  Result<WriteStream> CreateStream(std::string_view table, WriteStream::Type type) const;
  Result<WriteStream> GetStream(const std::string& name) const;
  Result<WriteStream> GetTable(std::string_view table) const;  // its columns, and when it was created

  // A stream has one writer at a time.
  Result<std::unique_ptr<RowWriter>> WriteJson(const std::string& stream, WriterOptions options = {}) const {
    return Write(stream, {}, std::move(options));
  }
  template <TableRow Row>
  Result<StructWriter<Row>> WriteStructs(const std::string& stream, WriterOptions options = {}) const {
    auto rows = Write(stream, FieldsOf<Row>(), std::move(options));
    if (!rows.ok()) return rows.status();
    return StructWriter<Row>(std::move(*rows));
  }

  // Nothing can be written to it any more; answers its rows. May be repeated.
  Result<int64_t> Finalize(const std::string& stream) const;
  // Shows the rows of pending streams of one table that are finished, all or none. May be repeated.
  Status Commit(const std::vector<std::string>& streams) const;

 private:
  Result<std::unique_ptr<RowWriter>> Write(const std::string& stream, std::vector<RowField> fields, WriterOptions options) const;

  std::shared_ptr<client::IngestService> service_;
  std::chrono::milliseconds timeout_;
};

// projects/tusk/datasets/SCHEMA/tables/TABLE, as the names of its streams begin. kInvalidArgument.
Result<std::string> PathOfTable(std::string_view table);

}  // namespace tusk::sql

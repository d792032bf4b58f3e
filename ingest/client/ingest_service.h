// The calls of `tusk ingest` as values, each tried once: gRPC's (grpc_service.cc), or a test's.
//
// Thread: the service any, a call one.
#pragma once

#include <map>

#include "common/base/clock.h"
#include "ingest/client/ingest_client.h"

namespace tusk::sql::client {

// The rows of one request.
struct RowBatch {
  struct Row {
    size_t begin = 0, size = 0;
    uint64_t tag = 0;
  };
  std::string bytes;
  std::vector<Row> rows;
  bool ignores_unknown_fields = false;
  std::string_view operator[](size_t row) const { return std::string_view(bytes).substr(rows[row].begin, rows[row].size); }
};

using RefusedRows = std::map<size_t, std::string>;  // why, by their place in the request

struct Outcome {
  // kAlreadyExists, kAborted: the offset is too low, too high; kFailedPrecondition: the stream is finalized.
  Status status{};
  std::chrono::milliseconds wait{0};  // that the server asks for
  RefusedRows refused{};
  int64_t dead_letters = 0;
  bool ends_call = false;  // what has no answer gets none, and may have been written or not
};

class AppendCall {
 public:
  virtual ~AppendCall() = default;
  virtual void Send(const RowBatch& batch, int64_t offset) = 0;  // a failure shows in Receive
  virtual Outcome Receive() = 0;                                 // of the oldest request without one
};

class IngestService {
 public:
  virtual ~IngestService() = default;
  virtual Outcome Create(const std::string& table_path, WriteStream::Type type, WriteStream* stream) = 0;
  virtual Outcome Get(const std::string& name, WriteStream* stream) = 0;
  virtual Outcome Finalize(const std::string& name, int64_t* rows) = 0;
  // Also succeeds if all of them are committed already.
  virtual Outcome Commit(const std::string& table_path, const std::vector<std::string>& names) = 0;
  // No fields: rows are JSON.
  virtual std::unique_ptr<AppendCall> Append(const std::string& name, const std::vector<RowField>& fields) = 0;

  virtual TimePoint Now() const = 0;
  virtual void Pause(std::chrono::milliseconds time) = 0;
};

}  // namespace tusk::sql::client

// The client's values as messages of the API, and back. Thread: pure functions.
#pragma once

#include "ingest/client/ingest_service.h"
#include "ingest/protocol/storage_write.pb.h"

namespace tusk::sql::client {

namespace api = google::cloud::bigquery::storage::v1;

Outcome OutcomeOf(const google::rpc::Status& error);
Outcome OutcomeOf(const api::AppendRowsResponse& response);
Outcome OutcomeOf(const api::BatchCommitWriteStreamsResponse& response, size_t streams);
WriteStream FromMessage(const api::WriteStream& message);

// `first`: of its call. No fields: rows are JSON.
void FillRequest(const RowBatch& batch, const std::vector<RowField>& fields, bool first, api::AppendRowsRequest* request);

}  // namespace tusk::sql::client

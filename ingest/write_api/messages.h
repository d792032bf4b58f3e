// The server's values as messages of the API. Thread: pure functions.
#pragma once

#include "ingest/protocol/storage_write.pb.h"
#include "ingest/write_api/refusal.h"
#include "ingest/write_api/rows/column.h"

namespace tusk::sql::ingest {

namespace api = google::cloud::bigquery::storage::v1;

api::TableSchema ToMessage(const Schema& schema);
google::protobuf::Timestamp TimestampOf(int64_t wall_ms);
// `entity`: the stream or table, as the client has named it.
api::StorageError StorageErrorOf(const Refusal& refusal, const std::string& entity);
google::rpc::Status ToMessage(const Refusal& refusal, const std::string& entity);

}  // namespace tusk::sql::ingest

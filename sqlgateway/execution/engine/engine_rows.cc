#include "sqlgateway/execution/engine/engine_rows.h"

#include <utility>

#include "sqlgateway/execution/engine/errors.h"
#include "sqlgateway/execution/engine/types.h"

namespace tusk::sql::engine {

std::vector<Column> ColumnsOf(const duckdb::vector<duckdb::Identifier>& names, const duckdb::vector<duckdb::LogicalType>& types) {
  std::vector<Column> columns;
  for (size_t i = 0; i < names.size(); ++i)
    columns.push_back({names[i].GetIdentifierName(), ClientTypeOf(types[i]), types[i].ToString()});
  return columns;
}

EngineRows::EngineRows(duckdb::ClientContext& context, duckdb::unique_ptr<duckdb::QueryResult> result,
                       std::vector<std::shared_ptr<void>> kept)
    : kept_(std::move(kept)),
      context_(context),
      columns_(ColumnsOf(result->GetNames(), result->GetTypes())),
      encoder_(result->GetTypes()),
      stream_(std::make_unique<duckdb::QueryResultStream<>>(std::move(result))) {}

EngineRows::EngineRows(duckdb::ClientContext& context, duckdb::PreparedStatement& statement,
                       const duckdb::vector<duckdb::Value>& row)
    : context_(context),
      columns_(ColumnsOf(statement.GetNames(), statement.GetTypes())),
      encoder_(statement.GetTypes()),
      known_row_(duckdb::make_uniq<duckdb::DataChunk>()) {
  known_row_->Initialize(context, statement.GetTypes(), 1);
  for (size_t i = 0; i < row.size(); ++i) known_row_->data[i].Append(row[i]);
  known_row_->SetChildCardinality(1);
}

EngineRows::~EngineRows() { stream_.reset(); }

Result<size_t> EngineRows::Next() {
  return Try<size_t>([&]() -> size_t {
    if (!encoder_.error().ok()) Raise(encoder_.error());
    auto chunk = TakeChunk();
    if (!chunk) return 0;
    const size_t rows = chunk->size();
    encoder_.Take(context_, std::unique_ptr<duckdb::DataChunk>(chunk.release()));
    return rows;
  });
}

duckdb::unique_ptr<duckdb::DataChunk> EngineRows::TakeChunk() {
  auto chunk = ended_ ? nullptr : Fetch();
  if (stream_ && stream_->HasError()) stream_->GetErrorObject().Throw();
  ended_ = !chunk || chunk->size() == 0;
  return ended_ ? nullptr : std::move(chunk);
}

void EngineRows::Gather() {
  if (!stream_) return;
  while (const auto chunk = Fetch()) {
    if (!gathered_) gathered_ = std::make_unique<duckdb::ColumnDataCollection>(context_, chunk->GetTypes());
    gathered_->Append(*chunk);
  }
  if (stream_->HasError()) stream_->GetErrorObject().Throw();
  stream_.reset();
  if (gathered_) gathered_->InitializeScan(scan_);
}

std::unique_ptr<duckdb::ColumnDataCollection> EngineRows::TakeAll() {
  Gather();
  return std::move(gathered_);
}

// The stream's own Fetch looks for work without a pause while other threads do the last of it.
duckdb::unique_ptr<duckdb::DataChunk> EngineRows::Fetch() {
  using State = duckdb::QueryResultState;
  if (known_row_) return std::move(known_row_);
  if (!stream_) {
    auto chunk = duckdb::make_uniq<duckdb::DataChunk>();
    if (gathered_) gathered_->InitializeScanChunk(*chunk);
    return gathered_ && gathered_->Scan(scan_, *chunk) ? std::move(chunk) : nullptr;
  }
  while (true) {
    duckdb::unique_ptr<duckdb::DataChunk> chunk;
    if (duckdb::IsTerminal(stream_->TryFetch(chunk)) || chunk) return chunk;
    const State state = stream_->ExecuteTask();
    if (state == State::BLOCKED || state == State::NO_TASKS_AVAILABLE) stream_->WaitForTask();
  }
}

}  // namespace tusk::sql::engine

// The rows of a query of DuckDB's, as they come. Thread: one.
#pragma once

#include <memory>
#include <vector>

#include <duckdb/common/types/column/column_data_collection.hpp>
#include <duckdb/main/client_context.hpp>
#include <duckdb/main/prepared_statement.hpp>
#include <duckdb/main/query_result_stream.hpp>
#include "sqlgateway/execution/engine/codecs/row_encoder.h"
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::engine {

std::vector<Column> ColumnsOf(const duckdb::vector<duckdb::Identifier>& names, const duckdb::vector<duckdb::LogicalType>& types);

class EngineRows final : public Rows {
 public:
  // `kept`: what must live as long, such as a connection of its own.
  EngineRows(duckdb::ClientContext& context, duckdb::unique_ptr<duckdb::QueryResult> result,
             std::vector<std::shared_ptr<void>> kept);
  // The only row of a statement, which is known without running it.
  EngineRows(duckdb::ClientContext& context, duckdb::PreparedStatement& statement, const duckdb::vector<duckdb::Value>& row);
  ~EngineRows() override;
  void Gather();  // all rows, before other queries run; throws their error
  // Gathers the rows and gives them away. Returns null if there are none.
  std::unique_ptr<duckdb::ColumnDataCollection> TakeAll();
  // Gives the next rows away, instead of Next. Returns null at the end, and throws the query's error.
  duckdb::unique_ptr<duckdb::DataChunk> TakeChunk();

  const std::vector<Column>& columns() const override { return columns_; }
  void SetFormats(std::vector<int16_t> formats) override { encoder_.SetFormats(std::move(formats)); }
  Result<size_t> Next() override;
  void SetTypes(const std::vector<types::Type>& types) override { encoder_.SetTypes(types, &columns_); }
  Status AppendRow(size_t row, std::string* out) override { return encoder_.AppendRow(row, out); }
  bool AppendText(size_t row, size_t column, std::string* out) override { return encoder_.AppendText(row, column, out); }

 private:
  duckdb::unique_ptr<duckdb::DataChunk> Fetch();

  const std::vector<std::shared_ptr<void>> kept_;
  duckdb::ClientContext& context_;
  std::vector<Column> columns_;
  RowEncoder encoder_;
  std::unique_ptr<duckdb::QueryResultStream<>> stream_;  // null: all rows are gathered
  std::unique_ptr<duckdb::ColumnDataCollection> gathered_;
  duckdb::ColumnDataScanState scan_;
  duckdb::unique_ptr<duckdb::DataChunk> known_row_;
  bool ended_ = false;
};

}  // namespace tusk::sql::engine

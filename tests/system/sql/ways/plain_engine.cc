#include "tests/system/sql/ways/plain_engine.h"

#include <duckdb.hpp>
#include <duckdb/common/vector_operations/vector_operations.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/codecs/row_encoder.h"
#include "sqlgateway/execution/engine/engine.h"

namespace tusk::sql::jobs {

struct PlainEngine::Database {
  duckdb::DuckDB database;
  duckdb::Connection connection{database};
  void Do(const std::string& sql) { connection.Query(sql)->ThrowIfError(); }
};

PlainEngine::PlainEngine() : database_(std::make_unique<Database>()) {
  database_->Do("SET default_null_order = 'nulls_last_on_asc_first_on_desc'; SET integer_division = true; SET threads = 1");
}
PlainEngine::~PlainEngine() = default;

void PlainEngine::Add(const std::string& table, const std::vector<std::string>& files) {
  std::string list;
  for (const std::string& file : files) list += (list.empty() ? "" : ", ") + text::QuoteSqlString(file);
  database_->Do(FormatSql("CREATE TABLE {} AS SELECT * FROM read_parquet([{}])", SqlName(table), RawSql(list)));
}

PlainEngine::Answer PlainEngine::Run(const std::string& sql) {
  const auto result = database_->connection.Query(sql);
  if (result->HasError()) return {{}, result->GetError()};
  const size_t columns = result->GetTypes().size();
  // The encoder needs casts of Tusk's engine for a sum of integers, so DuckDB prints that itself.
  duckdb::vector<duckdb::LogicalType> types = result->GetTypes();
  for (duckdb::LogicalType& type : types) {
    if (type.id() == duckdb::LogicalTypeId::HUGEINT) type = duckdb::LogicalType::VARCHAR;
  }
  engine::RowEncoder encoder(types);
  Answer answer;
  while (auto chunk = result->Fetch()) {
    const size_t rows = chunk->size();
    if (rows == 0) break;
    auto cast = std::make_unique<duckdb::DataChunk>();
    cast->Initialize(duckdb::Allocator::DefaultAllocator(), types);
    for (size_t column = 0; column < columns; ++column)
      duckdb::VectorOperations::DefaultCast(chunk->data[column], cast->data[column], rows);
    cast->SetChildCardinality(rows);
    encoder.Take(*database_->connection.context, std::move(cast));
    for (size_t row = 0; row < rows; ++row) {
      auto& values = answer.rows.emplace_back(columns);
      for (size_t column = 0; column < columns; ++column) {
        if (!encoder.AppendText(row, column, &values[column])) values[column] = "NULL";
      }
    }
  }
  return answer;
}

}  // namespace tusk::sql::jobs

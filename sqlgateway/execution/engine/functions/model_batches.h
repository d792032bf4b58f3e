// Passes rows between the engine and sqlgateway/learning. Their types are those of analyzer/model_inputs.h.
//
// Errors: SQL errors. Thread: that of the engine's owner.
#pragma once

#include <cstdint>
#include <functional>
#include <span>
#include <string>
#include <vector>

#include "sqlgateway/execution/engine/engine.h"
#include "sqlgateway/learning/batch.h"

namespace duckdb {
class DatabaseInstance;
class Vector;
}  // namespace duckdb

namespace tusk::sql::engine {

// Runs the query, and gives its rows to `take` until that returns false. Returns whether all rows were taken.
Result<bool> ReadBatches(Engine& engine, const std::string& sql, std::span<const Parameter> parameters,
                         const std::function<Result<bool>(learning::Batch)>& take);

// Lets queries read batches that ReadBatches has made. The batches must outlive this object, and it must outlive the queries.
class LentBatches {
 public:
  // `types` are the engine's types of the columns.
  LentBatches(const std::vector<learning::Batch>& batches, std::vector<std::string> types);
  ~LentBatches();
  LentBatches(const LentBatches&) = delete;

  // Returns a FROM item with the columns c0, c1 and so on.
  std::string Sql() const;
  const std::vector<learning::Batch>& batches() const { return batches_; }
  const std::vector<std::string>& types() const { return types_; }

 private:
  const std::vector<learning::Batch>& batches_;
  const std::vector<std::string> types_;
  // Nobody else can guess it.
  const uint64_t number_;
};

// These two are for the engine's functions, and call Raise.
learning::Batch BatchOf(std::span<const duckdb::Vector> columns, size_t rows);
void AddBatchScan(duckdb::DatabaseInstance& database);

}  // namespace tusk::sql::engine

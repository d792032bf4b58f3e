// The rows of a training query, which is run once although training reads them in many passes. They stay in memory if they fit.
// Otherwise they are written to Parquet files that only the user can read, and each pass is a job over those files, or a scan in the
// worker if there is no cluster.
//
// Recovery: a task that is lost is run again like any other, and its partial result is counted once.
// Errors: SQL errors. Thread: that of the context.
#pragma once

#include <functional>
#include <memory>
#include <string>
#include <vector>

#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/execution/warehouse/rows/write_rows.h"
#include "sqlgateway/language/analyzer/model_inputs.h"
#include "sqlgateway/learning/training.h"

namespace tusk::sql::models {

// What the session offers to training.
struct TrainingHost {
  uint64_t memory_bytes = 0;
  // The argument is from 0 to 1. This fails once the statement has been cancelled.
  std::function<Status(double progress)> report{};
  // Whether the rows go to files even if they would fit into memory.
  bool prefers_jobs = false;
  // Runs the query, in the worker or as a job. If the second argument is not empty, it is as for a warehouse::WriteRunner.
  warehouse::WriteRunner run_query{};
  // Returns the number of tasks for a pass over files of this size, or 0 if the worker must read them.
  std::function<uint32_t(uint64_t bytes)> count_tasks{};
  std::function<Result<std::unique_ptr<engine::Rows>>(jobs::BatchPlan plan)> run_plan{};
};

class TrainingRows {
 public:
  static Result<std::unique_ptr<TrainingRows>> Read(warehouse::Context& context, const analyzer::TrainingQuery& query,
                                                    const TrainingHost& host);
  virtual ~TrainingRows() = default;

  // Adds all rows to `total`, which was created from `pass`. `progress` is what to report meanwhile.
  virtual Status RunPass(const std::string& pass, learning::Accumulator& total, double progress) = 0;
  // Returns a FROM item of the engine with the columns c0, c1 and so on.
  virtual std::string Sql() const = 0;
  // Runs a query that reads that item.
  virtual Result<std::unique_ptr<engine::Rows>> Run(const std::string& sql) = 0;
};

// Returns the engine's expression for a record of the first `count` of those columns.
std::string PackedColumns(size_t count);

}  // namespace tusk::sql::models

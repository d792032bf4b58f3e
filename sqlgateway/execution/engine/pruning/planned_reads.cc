#include "sqlgateway/execution/engine/pruning/planned_reads.h"

#include <algorithm>
#include <utility>

#include <duckdb/main/config.hpp>
#include <duckdb/optimizer/optimizer.hpp>
#include <duckdb/optimizer/optimizer_extension.hpp>
#include <duckdb/planner/operator/logical_limit.hpp>
#include "sqlgateway/execution/engine/pruning/log_counts.h"
#include "sqlgateway/execution/engine/query_profile.h"
#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

// DuckDB shows a statement's plan only to its optimizers, which run on the caller's thread. PlanReads sets this for them.
thread_local std::optional<PlannedReads>* requested_reads = nullptr;

std::optional<uint64_t> BytesBelowLimit(duckdb::ClientContext& context, const duckdb::LogicalLimit& limit) {
  const bool has_offset = limit.offset_val.Type() != duckdb::LimitNodeType::UNSET;
  if (limit.limit_val.Type() != duckdb::LimitNodeType::CONSTANT_VALUE) return std::nullopt;
  if (has_offset && limit.offset_val.Type() != duckdb::LimitNodeType::CONSTANT_VALUE) return std::nullopt;
  const std::optional<ScanFiles> files = WholeFilesOf(context, *limit.children[0]);
  if (!files) return std::nullopt;
  const uint64_t wanted = limit.limit_val.GetConstantValue() + (has_offset ? limit.offset_val.GetConstantValue() : 0);
  uint64_t rows = 0;
  for (const uint32_t place : files->places) rows += tables::RowsOf(files->table.snapshot->files[place]);
  if (wanted >= rows) return std::nullopt;
  return static_cast<uint64_t>(static_cast<double>(files->CountBytes()) * static_cast<double>(wanted) /
                               static_cast<double>(rows));
}

uint64_t BytesReadBy(duckdb::ClientContext& context, const LogicalOperator& op) {
  if (const std::optional<ScanFiles> files = FilesOfScan(op)) return files->CountBytes();
  if (op.type == LogicalOperatorType::LOGICAL_LIMIT) {
    if (const auto limited = BytesBelowLimit(context, op.Cast<duckdb::LogicalLimit>())) return *limited;
  }
  uint64_t bytes = 0;
  for (const auto& child : op.children) bytes += BytesReadBy(context, *child);
  return bytes;
}

std::optional<CountedFiles> FilesCountedBy(duckdb::ClientContext& context, const LogicalOperator& query) {
  if (query.type == LogicalOperatorType::LOGICAL_PROJECTION) return FilesCountedBy(context, *query.children[0]);
  std::optional<LogCount> count = CountFromLog(context, query);
  if (!count) return std::nullopt;
  return CountedFiles{count->files.table.snapshot, std::move(count->files.places), count->rows};
}

void OptimizeWithLog(duckdb::OptimizerExtensionInput& input, duckdb::unique_ptr<LogicalOperator>& plan) {
  // Other queries may run while the requested one is bound.
  const bool is_requested = requested_reads != nullptr && plan->type == LogicalOperatorType::LOGICAL_EXPLAIN;
  if (is_requested) *requested_reads = PlannedReads{.counted = FilesCountedBy(input.context, *plan->children[0])};
  ReplaceLogCounts(input.optimizer.binder, plan);
  if (is_requested) (*requested_reads)->bytes = BytesReadBy(input.context, *plan);
}

}  // namespace

std::optional<PlannedReads> PlanReads(Engine& engine, const std::string& query, std::span<const Parameter> parameters) {
  const std::string explain = "EXPLAIN (FORMAT json) " + query;
  std::optional<PlannedReads> reads;
  // The client has not asked for this query, so it is left out of the statement's profile.
  boost::json::array* const profiles = OpenProfileList();
  const size_t profiled = profiles == nullptr ? 0 : profiles->size();
  requested_reads = &reads;
  const bool is_planned = engine.RunToEnd(explain, parameters).ok();
  requested_reads = nullptr;
  if (profiles != nullptr) profiles->resize(profiled);
  if (!is_planned) return std::nullopt;
  return reads;
}

void AddLogOptimizer(duckdb::DatabaseInstance& database) {
  duckdb::OptimizerExtension extension;
  extension.optimize_function = OptimizeWithLog;
  duckdb::OptimizerExtension::Register(duckdb::DBConfig::GetConfig(database), std::move(extension));
}

}  // namespace tusk::sql::engine

#include "sqlgateway/execution/engine/pruning/log_counts.h"

#include <algorithm>
#include <utility>

#include <duckdb/planner/expression/bound_aggregate_expression.hpp>
#include <duckdb/planner/expression/bound_constant_expression.hpp>
#include <duckdb/planner/filter/expression_filter.hpp>
#include <duckdb/planner/operator/logical_aggregate.hpp>
#include <duckdb/planner/operator/logical_dummy_scan.hpp>
#include <duckdb/planner/operator/logical_projection.hpp>
#include "sqlgateway/execution/engine/pruning/partition_filter.h"

namespace tusk::sql::engine {
namespace {

using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

bool IsPlainCount(const duckdb::unique_ptr<duckdb::Expression>& expression) {
  if (expression->GetExpressionClass() != duckdb::ExpressionClass::BOUND_AGGREGATE) return false;
  const auto& call = expression->Cast<duckdb::BoundAggregateExpression>();
  return call.Function().GetName() == "count_star" && !call.GetFilter() && !call.IsDistinct() &&
         call.StateExportMode() == duckdb::AggregateStateExportMode::NONE;
}

using ScanConditions = std::vector<std::pair<ScanColumns, const duckdb::Expression*>>;

ScanConditions TableFiltersOf(const duckdb::LogicalGet& get) {
  ScanConditions conditions;
  const auto add = [&](const duckdb::ExpressionFilter& filter, const duckdb::vector<duckdb::ProjectionIndex>& positions) {
    ScanColumns columns;
    for (const duckdb::ProjectionIndex position : positions)
      columns.fields.push_back(get.GetColumnIndex(position).GetPrimaryIndex());
    conditions.emplace_back(std::move(columns), filter.expr.get());
  };
  for (const auto& entry : get.table_filters)
    add(duckdb::ExpressionFilter::GetExpressionFilter(entry.Filter(), "TableFiltersOf"), {entry.GetIndex()});
  for (const auto& entry : get.table_filters.GetMultiColumnFilters()) {
    const auto& filter = duckdb::ExpressionFilter::GetExpressionFilter(*entry, "TableFiltersOf");
    add(filter, filter.column_indexes);
  }
  return conditions;
}

}  // namespace

std::optional<ScanFiles> WholeFilesOf(duckdb::ClientContext& context, const LogicalOperator& op) {
  if (op.type == LogicalOperatorType::LOGICAL_PROJECTION) {
    if (std::ranges::any_of(op.expressions, [](const auto& value) { return value->IsVolatile(); })) return std::nullopt;
    return WholeFilesOf(context, *op.children[0]);
  }
  const bool is_filter = op.type == LogicalOperatorType::LOGICAL_FILTER;
  const LogicalOperator& scan = is_filter ? *op.children[0] : op;
  std::optional<ScanFiles> files = FilesOfScan(scan);
  if (!files) return std::nullopt;
  const auto& get = scan.Cast<duckdb::LogicalGet>();
  if (get.extra_info.sample_options) return std::nullopt;
  ScanConditions conditions = TableFiltersOf(get);
  if (is_filter) {
    for (const auto& condition : op.expressions) conditions.emplace_back(ScanColumns::Of(get), condition.get());
  }
  for (const auto& [columns, condition] : conditions) {
    std::optional<FilePlaces> matched = MatchPartitions(context, *files, columns, *condition);
    if (!matched) return std::nullopt;
    files->places = std::move(*matched);
  }
  return files;
}

std::optional<LogCount> CountFromLog(duckdb::ClientContext& context, const LogicalOperator& op) {
  if (op.type != LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY) return std::nullopt;
  const auto& aggregate = op.Cast<duckdb::LogicalAggregate>();
  if (!aggregate.groups.empty() || aggregate.grouping_sets.size() > 1 || !aggregate.grouping_functions.empty())
    return std::nullopt;
  if (op.expressions.empty() || !std::ranges::all_of(op.expressions, IsPlainCount)) return std::nullopt;
  std::optional<ScanFiles> files = WholeFilesOf(context, *op.children[0]);
  if (!files) return std::nullopt;
  LogCount count{std::move(*files)};
  for (const uint32_t place : count.files.places) {
    const std::optional<uint64_t> rows = tables::CountLiveRows(count.files.table.snapshot->files[place]);
    if (!rows) return std::nullopt;
    count.rows += *rows;
  }
  return count;
}

void ReplaceLogCounts(duckdb::Binder& binder, duckdb::unique_ptr<LogicalOperator>& plan) {
  for (auto& child : plan->children) ReplaceLogCounts(binder, child);
  const std::optional<LogCount> count = CountFromLog(binder.context, *plan);
  if (!count) return;
  duckdb::vector<duckdb::unique_ptr<duckdb::Expression>> values;
  while (values.size() < plan->expressions.size())
    values.push_back(
        duckdb::make_uniq<duckdb::BoundConstantExpression>(duckdb::Value::BIGINT(static_cast<int64_t>(count->rows))));
  plan = duckdb::make_uniq<duckdb::LogicalProjection>(plan->Cast<duckdb::LogicalAggregate>().aggregate_index, std::move(values));
  plan->children.push_back(duckdb::make_uniq<duckdb::LogicalDummyScan>(binder.GenerateTableIndex()));
  plan->SetEstimatedCardinality(1);
  plan->ResolveOperatorTypes();
}

}  // namespace tusk::sql::engine

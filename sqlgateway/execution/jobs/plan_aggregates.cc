// GROUP BY, grouping sets and percentiles.
#include <algorithm>
#include <utility>

#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_function_expression.hpp>
#include <duckdb/planner/expression_iterator.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/jobs/fragmenter.h"
#include "sqlgateway/execution/jobs/partial_aggregation.h"

namespace tusk::sql::jobs {

using duckdb::Expression;
using duckdb::ExpressionClass;
using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

namespace {

Aggregation DescribeAggregation(duckdb::LogicalAggregate& aggregate) {
  Aggregation described{.fields = FieldsOfOperator(*aggregate.children[0]), .groups = PointersTo(aggregate.groups)};
  for (const auto& call : aggregate.expressions) described.calls.push_back({&call->Cast<duckdb::BoundAggregateExpression>()});
  if (aggregate.grouping_sets.size() <= 1 && aggregate.grouping_functions.empty()) return described;
  for (const auto& set : aggregate.grouping_sets) {
    auto& groups = described.grouping_sets.emplace_back();
    for (const auto group : set) groups.insert(group.GetIndex());
  }
  if (described.grouping_sets.empty()) {
    auto& groups = described.grouping_sets.emplace_back();
    for (size_t group = 0; group < aggregate.groups.size(); ++group) groups.insert(group);
  }
  for (const auto& function : aggregate.grouping_functions) {
    auto& arguments = described.grouping_functions.emplace_back();
    for (const auto group : function) arguments.push_back(group.GetIndex());
  }
  return described;
}

Expressions GroupsOfEverySet(const Aggregation& aggregation) {
  Expressions common;
  for (size_t group = 0; group < aggregation.groups.size(); ++group) {
    if (std::ranges::all_of(aggregation.grouping_sets, [&](const auto& set) { return set.contains(group); }))
      common.push_back(aggregation.groups[group]);
  }
  return common;
}

bool CanAggregateInSteps(const Aggregation& aggregation) {
  if (aggregation.groups.empty() && aggregation.calls.empty()) return false;
  return std::ranges::all_of(aggregation.calls,
                             [](const AggregateCall& call) { return call.percentile || HasMergeableState(*call.aggregate); });
}

// Returns no arguments unless the expression calls this function.
Expressions ArgumentsOfCall(const Expression& expression, const char* function) {
  if (expression.GetExpressionClass() != ExpressionClass::BOUND_FUNCTION) return {};
  const auto& call = expression.Cast<duckdb::BoundFunctionExpression>();
  return call.Function().GetName() == function ? PointersTo(call.GetChildren()) : Expressions();
}

// Returns null unless the expression is a column with the result of one of the operator's calls.
const duckdb::BoundAggregateExpression* CallBehindColumn(const Expression& column, const duckdb::LogicalAggregate& aggregate) {
  if (column.GetExpressionClass() != ExpressionClass::BOUND_COLUMN_REF) return nullptr;
  const duckdb::ColumnBinding& binding = column.Cast<duckdb::BoundColumnRefExpression>().Binding();
  if (binding.table_index != aggregate.aggregate_index) return nullptr;
  return &aggregate.expressions[binding.column_index.GetIndex()]->Cast<duckdb::BoundAggregateExpression>();
}

// Recognizes the translations of percentile_cont and percentile_disc (language/functions/numbers.sig).
std::optional<AggregateCall> MatchPercentile(const Expression& expression, const duckdb::LogicalAggregate& aggregate) {
  const duckdb::BoundAggregateExpression* list = nullptr;
  const duckdb::Value* fraction = nullptr;
  Percentile percentile;
  if (const Expressions arguments = ArgumentsOfCall(expression, "tusk_percentile_cont"); !arguments.empty()) {
    const duckdb::Value* is_descending = ConstantOf(*arguments[2]);
    if (is_descending == nullptr) return std::nullopt;
    list = CallBehindColumn(*arguments[0], aggregate);
    fraction = ConstantOf(*arguments[1]);
    percentile.is_continuous = true;
    percentile.is_descending = is_descending->GetValue<bool>();
  } else if (const Expressions extract = ArgumentsOfCall(expression, "list_extract"); extract.size() == 2) {
    const Expressions filter = ArgumentsOfCall(*extract[0], "list_filter");
    const Expressions subscript = ArgumentsOfCall(*extract[1], "tusk_percentile_subscript");
    if (filter.empty() || subscript.empty()) return std::nullopt;
    list = CallBehindColumn(*filter[0], aggregate);
    if (list == nullptr || !list->GetOrderBys() || list->GetOrderBys()->orders.size() != 1) return std::nullopt;
    fraction = ConstantOf(*subscript[0]);
    percentile.is_descending = list->GetOrderBys()->orders[0].type == duckdb::OrderType::DESCENDING;
  }
  if (list == nullptr || fraction == nullptr || list->Function().GetName() != "list" || list->IsDistinct()) return std::nullopt;
  // Another fraction is an error even without rows, which only the original expression reports.
  if (const double value = fraction->GetValue<double>(); !(value >= 0 && value <= 1)) return std::nullopt;
  percentile.fraction = FormatSql("CAST({} AS DOUBLE)", SqlString(fraction->ToString()));
  return AggregateCall{list, std::move(percentile)};
}

// Turns each percentile and each other aggregate that the expression reads into a new one of `calls`, with a column in `results`.
void ExtractAggregateCalls(duckdb::unique_ptr<Expression>& expression, const duckdb::LogicalAggregate& aggregate,
                           std::vector<AggregateCall>& calls, PlanFields& results) {
  const AggregateCall call =
      MatchPercentile(*expression, aggregate).value_or(AggregateCall{CallBehindColumn(*expression, aggregate)});
  if (call.aggregate == nullptr) {
    duckdb::ExpressionIterator::EnumerateChildren(
        *expression, [&](duckdb::unique_ptr<Expression>& child) { ExtractAggregateCalls(child, aggregate, calls, results); });
    return;
  }
  const duckdb::ColumnBinding binding(aggregate.aggregate_index, duckdb::ProjectionIndex(calls.size()));
  calls.push_back(call);
  results.push_back({binding, expression->GetReturnType()});
  expression = duckdb::make_uniq<duckdb::BoundColumnRefExpression>(results.back().type, binding);
}

}  // namespace

Distribution Fragmenter::VisitAggregate(duckdb::LogicalAggregate& aggregate, FragmentInputs& parts) {
  const Aggregation aggregation = DescribeAggregation(aggregate);
  const Expressions keys = GroupsOfEverySet(aggregation);
  if (!CanAggregateInSteps(aggregation))
    return VisitRepartitioned(aggregate, keys, false, "aggregate that needs all values", parts);
  return VisitKeyed(aggregate, keys, parts, [&](Distribution distribution, const FragmentInputs& below) {
    const Dataset rows = builder_.Export(*aggregate.children[0], distribution, below);
    return builder_.Replace(aggregate, AggregateInSteps(builder_, rows.Named("aggregate"), aggregation).Named("aggregate"),
                            parts);
  });
}

// In the plan, an aggregate collects a list, and the projection or HAVING above it picks the percentile. All three are replaced.
std::optional<Distribution> Fragmenter::VisitPercentiles(LogicalOperator& projection, FragmentInputs& parts) {
  Expressions originals = PointersTo(projection.expressions);
  LogicalOperator* source = projection.children[0].get();
  if (source->type == LogicalOperatorType::LOGICAL_FILTER) {
    for (const auto& condition : source->expressions) originals.push_back(condition.get());
    source = source->children[0].get();
  }
  if (source->type != LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY) return std::nullopt;
  auto& aggregate = source->Cast<duckdb::LogicalAggregate>();
  Aggregation aggregation = DescribeAggregation(aggregate);
  aggregation.calls.clear();
  const PlanFields fields = FieldsOfOperator(aggregate);
  PlanFields results(fields.begin(), fields.begin() + std::ssize(aggregate.groups));
  std::vector<duckdb::unique_ptr<Expression>> expressions;
  for (const Expression* original : originals) {
    expressions.push_back(original->Copy());
    ExtractAggregateCalls(expressions.back(), aggregate, aggregation.calls, results);
  }
  results.insert(results.end(), fields.end() - std::ssize(aggregate.grouping_functions), fields.end());
  const bool has_percentile =
      std::ranges::any_of(aggregation.calls, [](const AggregateCall& call) { return call.percentile.has_value(); });
  if (!has_percentile || !CanAggregateInSteps(aggregation) || !IsLarge(*aggregate.children[0])) return std::nullopt;

  return VisitKeyed(aggregate, GroupsOfEverySet(aggregation), parts, [&](Distribution distribution, const FragmentInputs& below) {
    Keys values;
    std::string having = "WHERE true";
    for (const auto& expression : expressions) {
      const std::string sql = builder_.Export(*expression, results)->ToString();
      if (values.size() < projection.expressions.size()) {
        values.push_back(sql);
      } else {
        having += FormatSql(" AND ({})", RawSql(sql));
      }
    }
    const Dataset rows = builder_.Export(*aggregate.children[0], distribution, below);
    const Dataset groups = AggregateInSteps(builder_, rows.Named("aggregate"), aggregation).Named("aggregate");
    return builder_.Replace(projection, groups.Select(values, AllColumns(values.size()), having), parts);
  });
}

}  // namespace tusk::sql::jobs

// Window functions. Those with a common partition key share a shuffle. Without PARTITION BY, ranks are computed over a range
// exchange, and aggregates of all rows are computed in steps and broadcast.
#include <algorithm>
#include <map>
#include <utility>

#include <duckdb/function/window_function.hpp>
#include <duckdb/planner/expression/bound_columnref_expression.hpp>
#include <duckdb/planner/expression/bound_comparison_expression.hpp>
#include <duckdb/planner/expression/bound_window_expression.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/jobs/fragmenter.h"
#include "sqlgateway/execution/jobs/partial_aggregation.h"
#include "sqlgateway/execution/jobs/range_exchange.h"

namespace tusk::sql::jobs {

using duckdb::BoundWindowExpression;
using duckdb::Expression;
using duckdb::ExpressionType;
using duckdb::LogicalOperator;

namespace {

using WindowIndexes = std::vector<size_t>;

const BoundWindowExpression& WindowAt(const LogicalOperator& op, size_t index) {
  return op.expressions[index]->Cast<BoundWindowExpression>();
}

Keys WindowColumns(const WindowIndexes& windows) {
  Keys names;
  for (const size_t index : windows) names.push_back(FormatSql("w{}", index));
  return names;
}

// Returns those of `keys` by which the window is partitioned.
Expressions SharedPartitionKeys(Expressions keys, const BoundWindowExpression& window) {
  std::erase_if(keys, [&](const Expression* key) {
    return std::none_of(window.Partitions().begin(), window.Partitions().end(),
                        [&](const auto& other) { return key->Equals(*other); });
  });
  return keys;
}

struct KeyedWindows {
  Expressions keys;
  WindowIndexes windows;
};

// Windows with the same keys get into the same group, so they see tied rows in the same order.
std::vector<KeyedWindows> GroupWindowsByKeys(const LogicalOperator& op) {
  std::vector<KeyedWindows> groups;
  for (size_t i = 0; i < op.expressions.size(); ++i) {
    const BoundWindowExpression& window = WindowAt(op, i);
    if (window.Partitions().empty()) continue;
    const auto group =
        std::ranges::find_if(groups, [&](const KeyedWindows& other) { return !SharedPartitionKeys(other.keys, window).empty(); });
    if (group == groups.end()) {
      groups.push_back({PointersTo(window.Partitions()), {i}});
      continue;
    }
    group->keys = SharedPartitionKeys(group->keys, window);
    group->windows.push_back(i);
  }
  return groups;
}

bool IsIntegerRank(const BoundWindowExpression& window) {
  const ExpressionType type = window.GetExpressionType();
  return window.ArgOrders().empty() && (type == ExpressionType::WINDOW_ROW_NUMBER || type == ExpressionType::WINDOW_RANK ||
                                        type == ExpressionType::WINDOW_RANK_DENSE);
}

// Returns whether the result follows from a row's rank in its own task and from counts of the other tasks.
bool IsRankOverRanges(const BoundWindowExpression& window) {
  const ExpressionType type = window.GetExpressionType();
  if (!window.ArgOrders().empty()) return false;
  if (window.OrderBy().empty()) return type == ExpressionType::WINDOW_ROW_NUMBER;
  if (type == ExpressionType::WINDOW_NTILE) {
    const duckdb::Value* tiles = ConstantOf(*window.GetChildren()[0]);
    return tiles != nullptr && tiles->GetValue<int64_t>() > 0;
  }
  return IsIntegerRank(window) || type == ExpressionType::WINDOW_PERCENT_RANK || type == ExpressionType::WINDOW_CUME_DIST;
}

// `counts` are of distinct keys for dense_rank, and otherwise of rows.
std::string RankOverRanges(const BoundWindowExpression& window, const std::string& sort_key, const TaskCounts& counts) {
  const std::string order = sort_key.empty() ? "" : FormatSql("ORDER BY {}", RawSql(sort_key));
  const auto global = [&](const char* call) {
    return RawSql(FormatSql("({} + {} OVER ({}))", RawSql(counts.preceding), RawSql(call), RawSql(order)));
  };
  const Sql total = RawSql(counts.total), row = global("row_number()");
  switch (window.GetExpressionType()) {
    case ExpressionType::WINDOW_RANK: return global("rank()").sql();
    case ExpressionType::WINDOW_RANK_DENSE: return global("dense_rank()").sql();
    case ExpressionType::WINDOW_PERCENT_RANK:
      return FormatSql("CAST({} - 1 AS DOUBLE) / greatest({} - 1, 1)", global("rank()"), total);
    case ExpressionType::WINDOW_CUME_DIST: return FormatSql("CAST({} AS DOUBLE) / {}", global("count(*)"), total);
    case ExpressionType::WINDOW_NTILE: {
      // The first total % tiles tiles have one more row. The first term is exact for them, and the second for the others.
      const auto tiles = ConstantOf(*window.GetChildren()[0])->GetValue<int64_t>();
      return FormatSql("1 + greatest(({} - 1) // ({} // {} + 1), ({} - 1 - {} % {}) // greatest({} // {}, 1))", row, total, tiles,
                       row, total, tiles, total, tiles);
    }
    default: return row.sql();
  }
}

// Returns the aggregate that the window computes over all rows, or null if it is no such window or has no mergeable state.
duckdb::unique_ptr<duckdb::BoundAggregateExpression> AggregateOfAllRows(const BoundWindowExpression& window) {
  using duckdb::WindowBoundary;
  const bool has_all_rows =
      window.WindowStart() == WindowBoundary::UNBOUNDED_PRECEDING &&
      window.WindowExclude() == duckdb::WindowExcludeMode::NO_OTHER &&
      (window.WindowEnd() == WindowBoundary::UNBOUNDED_FOLLOWING || window.WindowEnd() == WindowBoundary::CURRENT_ROW_RANGE);
  if (!window.AggregateFunction() || !window.OrderBy().empty() || !window.ArgOrders().empty() || !has_all_rows) return nullptr;
  const auto copy = window.Copy();
  auto& call = copy->Cast<BoundWindowExpression>();
  auto aggregate = duckdb::make_uniq<duckdb::BoundAggregateExpression>(
      *call.AggregateFunction(), std::move(call.GetChildrenMutable()), std::move(call.FilterMutable()),
      std::move(call.BindInfoMutable()), call.Distinct() ? duckdb::AggregateType::DISTINCT : duckdb::AggregateType::NON_DISTINCT);
  if (!HasMergeableState(*aggregate)) return nullptr;
  return aggregate;
}

// Returns the highest rank that passes the filter, if the operator computes nothing but that rank.
std::optional<int64_t> HighestRankKept(LogicalOperator& op, const LogicalOperator* filter) {
  if (filter == nullptr || op.expressions.size() != 1 || !IsIntegerRank(WindowAt(op, 0))) return std::nullopt;
  const duckdb::BoundColumnRefExpression rank(op.types.back(), op.GetColumnBindings().back());
  for (const auto& condition : filter->expressions) {
    const ExpressionType type = condition->GetExpressionType();
    if (type != ExpressionType::COMPARE_LESSTHANOREQUALTO && type != ExpressionType::COMPARE_LESSTHAN &&
        type != ExpressionType::COMPARE_EQUAL)
      continue;
    const auto& comparison = condition->Cast<duckdb::BoundFunctionExpression>();
    const duckdb::Value* bound = ConstantOf(duckdb::BoundComparisonExpression::Right(comparison));
    if (bound != nullptr && rank.Equals(duckdb::BoundComparisonExpression::Left(comparison))) return bound->GetValue<int64_t>();
  }
  return std::nullopt;
}

Dataset AppendTotals(FragmentBuilder& builder, LogicalOperator& op, const WindowIndexes& windows, const Dataset& input) {
  std::vector<duckdb::unique_ptr<duckdb::BoundAggregateExpression>> calls;
  Aggregation aggregation{.fields = FieldsOfOperator(*op.children[0])};
  for (const size_t index : windows) {
    calls.push_back(AggregateOfAllRows(WindowAt(op, index)));
    aggregation.calls.push_back({calls.back().get()});
  }
  Dataset rows = builder.ShuffleEvenly(input);
  const Dataset totals = builder.Broadcast(AggregateInSteps(builder, rows, aggregation));
  rows.sources.Merge(totals.sources);
  return rows.Append({"totals.*"}, WindowColumns(windows), FormatSql("CROSS JOIN ({}) AS totals", RawSql(totals.query)));
}

Dataset AppendRanks(FragmentBuilder& builder, const LogicalOperator& op, const WindowIndexes& windows,
                    const std::string& sort_key, Dataset ranges) {
  std::map<std::string, TaskCounts> counts;
  Keys values;
  for (const size_t index : windows) {
    const BoundWindowExpression& window = WindowAt(op, index);
    const bool is_dense = window.GetExpressionType() == ExpressionType::WINDOW_RANK_DENSE;
    const std::string count = is_dense ? FormatSql("count(DISTINCT {})", RawSql(sort_key)) : "count(*)";
    if (!counts.contains(count)) counts[count] = CountAcrossTasks(builder, ranges, count);
    values.push_back(RankOverRanges(window, sort_key, counts[count]));
  }
  return ranges.Append(values, WindowColumns(windows));
}

}  // namespace

// Returns the operator's columns.
Dataset Fragmenter::AppendWindows(LogicalOperator& op, Dataset rows) {
  LogicalOperator& child = *op.children[0];
  const PlanFields fields = FieldsOfOperator(child);
  WindowIndexes all, totals;
  std::map<std::string, WindowIndexes> ranks;
  for (size_t i = 0; i < op.expressions.size(); ++i) {
    const BoundWindowExpression& window = WindowAt(op, i);
    all.push_back(i);
    if (!window.Partitions().empty()) continue;
    if (IsRankOverRanges(window)) {
      ranks[window.OrderBy().empty() ? "" : SortKeyOf(window.OrderBy(), child)].push_back(i);
    } else {
      totals.push_back(i);
    }
  }
  for (const auto& [key, windows] : ranks) {
    // Without ORDER BY, the rows are numbered in the order of the tasks that have made them.
    rows = key.empty()
               ? builder_.Shuffle(rows, FormatSql("getvariable('task') * {} // getvariable('tasks')", options_.partitions))
               : ShuffleInOrder(child, rows, key);
    rows = AppendRanks(builder_, op, windows, key, rows);
  }
  for (const KeyedWindows& group : GroupWindowsByKeys(op)) {
    Keys keys, values;
    for (const Expression* key : group.keys) keys.push_back(builder_.Export(*key, fields)->ToString());
    for (const size_t index : group.windows) values.push_back(builder_.Export(WindowAt(op, index), fields)->ToString());
    rows = builder_.ShuffleByHash(rows, keys).Append(values, WindowColumns(group.windows)).Named("window");
  }
  if (!totals.empty()) rows = AppendTotals(builder_, op, totals, rows);
  return rows.Select(Concatenated(AllColumns(fields.size()), WindowColumns(all)), AllColumns(op.types.size()));
}

Distribution Fragmenter::VisitWindow(LogicalOperator& op, const LogicalOperator* filter, FragmentInputs& parts) {
  LogicalOperator& child = *op.children[0];
  if (op.expressions.empty()) return Visit(child, parts);
  const bool is_large = options_.partitions > 1 && IsLarge(child);
  Expressions common = PointersTo(WindowAt(op, 0).Partitions());
  bool can_divide = true;
  for (size_t i = 0; i < op.expressions.size(); ++i) {
    const BoundWindowExpression& window = WindowAt(op, i);
    common = SharedPartitionKeys(common, window);
    if (window.Partitions().empty())
      can_divide = can_divide && is_large && (IsRankOverRanges(window) || AggregateOfAllRows(window));
  }
  return VisitKeyed(op, common, parts, [&](Distribution distribution, const FragmentInputs& below) {
    Dataset rows = builder_.Export(child, distribution, below);
    if (const auto highest = HighestRankKept(op, filter)) {
      // A row's rank among all rows is at least its rank in its own task.
      const std::string rank = builder_.Export(WindowAt(op, 0), FieldsOfOperator(child))->ToString();
      rows = rows.Select(rows.columns, rows.columns, FormatSql("QUALIFY {} <= {}", RawSql(rank), *highest));
      const RowSlice kept{0, static_cast<uint64_t>(std::max<int64_t>(*highest, 0))};
      if (common.empty() && !IsLargeSlice(op, kept)) return builder_.Replace(child, builder_.Gather(rows), parts);
    }
    if (!can_divide) return builder_.Replace(child, builder_.Gather(rows, "window without PARTITION BY"), parts);
    return builder_.Replace(op, AppendWindows(op, rows).Named("window"), parts);
  });
}

}  // namespace tusk::sql::jobs

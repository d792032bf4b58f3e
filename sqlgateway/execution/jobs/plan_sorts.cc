// ORDER BY, LIMIT and OFFSET.
#include <algorithm>
#include <utility>

#include <duckdb/planner/operator/logical_limit.hpp>
#include <duckdb/planner/operator/logical_order.hpp>
#include <duckdb/planner/operator/logical_top_n.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/engine/functions/range_function.h"
#include "sqlgateway/execution/jobs/fragmenter.h"
#include "sqlgateway/execution/jobs/range_exchange.h"

namespace tusk::sql::jobs {

using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

namespace {

LogicalOperator& SkipProjections(LogicalOperator& op) {
  return op.type == LogicalOperatorType::LOGICAL_PROJECTION ? SkipProjections(*op.children[0]) : op;
}

}  // namespace

void Fragmenter::ReadInTaskOrder(const LogicalOperator& op) {
  read_in_task_order_.insert(&op);
  if (op.type == LogicalOperatorType::LOGICAL_PROJECTION || op.type == LogicalOperatorType::LOGICAL_FILTER)
    ReadInTaskOrder(*op.children[0]);
}

std::string Fragmenter::SortKeyOf(const duckdb::vector<duckdb::BoundOrderByNode>& orders, LogicalOperator& child) const {
  Keys terms;
  for (const duckdb::BoundOrderByNode& order : orders) {
    std::string value = builder_.Export(*order.expression, FieldsOfOperator(child))->ToString();
    // The plan has applied the collation of a text, and applying it twice could change the order.
    if (order.expression->GetReturnType() != duckdb::LogicalType::VARCHAR) value = FormatSql("tusk_key({})", RawSql(value));
    terms.push_back(FormatSql("{}, {}", RawSql(value), SqlString(order.GetOrderModifier())));
  }
  return engine::SortKeySql(terms);
}

// The sample needs a second pass. A scan or the last step of an aggregate is repeated for it, and other rows are stored first.
Dataset Fragmenter::ShuffleInOrder(LogicalOperator& child, const Dataset& rows, const std::string& sort_key) {
  const LogicalOperatorType source = SkipProjections(child).type;
  const bool is_cheap =
      source == LogicalOperatorType::LOGICAL_GET ||
      (source == LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY && rows.distribution == Distribution::kPartitioned);
  return ShuffleByRange(builder_, is_cheap ? rows : builder_.ShuffleEvenly(rows), sort_key);
}

Distribution Fragmenter::VisitSort(LogicalOperator& op, FragmentInputs& parts) {
  LogicalOperator& child = *op.children[0];
  // Other operators may depend on the order of a subquery, as string_agg does.
  if (!read_in_task_order_.contains(&op)) return VisitInSingleTask(op, "ORDER BY in a subquery or into one file", parts);
  if (options_.partitions == 1 || !IsLarge(child)) return VisitInSingleTask(op, "ORDER BY", parts);
  return VisitKeyed(op, {}, parts, [&](Distribution distribution, const FragmentInputs& below) {
    const std::string key = SortKeyOf(op.Cast<duckdb::LogicalOrder>().orders, child);
    return builder_.Replace(child, ShuffleInOrder(child, builder_.Export(child, distribution, below), key), parts);
  });
}

// Returns whether the first `slice.end` rows of all tasks are too many for one task.
bool Fragmenter::IsLargeSlice(LogicalOperator& op, const RowSlice& slice) const {
  constexpr uint64_t kRowBytes = 64;
  return options_.partitions > 1 && slice.end > options_.large_bytes / kRowBytes / options_.partitions &&
         IsLarge(*op.children[0]);
}

Dataset Fragmenter::KeepSlice(Dataset ranges, const std::string& sort_key, const RowSlice& slice) {
  const TaskCounts counts = CountAcrossTasks(builder_, ranges, "count(*)");
  const std::string position = FormatSql("{} + row_number() OVER (ORDER BY {})", RawSql(counts.preceding), RawSql(sort_key));
  return ranges.Append({position}, {"n"})
      .Select(ranges.columns, ranges.columns, FormatSql("WHERE n > {} AND n <= {} ORDER BY n", slice.begin, slice.end))
      .Named("top-N");
}

Distribution Fragmenter::VisitTopN(LogicalOperator& op, FragmentInputs& parts) {
  auto& top = op.Cast<duckdb::LogicalTopN>();
  LogicalOperator& child = *op.children[0];
  const RowSlice slice{top.offset, std::min<uint64_t>(top.offset + top.limit, RowSlice::kNoEnd)};
  return VisitKeyed(op, {}, parts, [&](Distribution distribution, const FragmentInputs& below) {
    const bool is_large = IsLargeSlice(op, slice);
    if (is_large && read_in_task_order_.contains(&op)) {
      const std::string key = SortKeyOf(top.orders, child);
      const Dataset ranges = ShuffleInOrder(child, builder_.Export(child, distribution, below), key);
      return builder_.Replace(op, KeepSlice(ranges, key, slice), parts);
    }
    // Each task also keeps the rows that the offset may skip.
    const uint64_t limit = std::exchange(top.limit, slice.end);
    top.offset = 0;
    const Dataset first = builder_.Export(op, distribution, below);
    top.limit = limit;
    top.offset = slice.begin;
    return builder_.Replace(child, builder_.Gather(first, is_large ? "LIMIT or OFFSET" : ""), parts);
  });
}

Distribution Fragmenter::VisitLimit(LogicalOperator& op, FragmentInputs& parts) {
  using enum duckdb::LimitNodeType;
  const auto& limit = op.Cast<duckdb::LogicalLimit>();
  LogicalOperator &child = *op.children[0], &sort = SkipProjections(child);
  // OFFSET 0 only keeps conditions in their place.
  if (limit.limit_val.Type() == UNSET && limit.offset_val.Type() == CONSTANT_VALUE && limit.offset_val.GetConstantValue() == 0) {
    if (read_in_task_order_.contains(&op)) ReadInTaskOrder(child);
    return Visit(child, parts);
  }
  ReadInTaskOrder(child);
  for (const auto type : {limit.limit_val.Type(), limit.offset_val.Type()}) {
    if (type != UNSET && type != CONSTANT_VALUE) return VisitInSingleTask(op, "LIMIT or OFFSET", parts);
  }
  RowSlice slice;
  if (limit.offset_val.Type() != UNSET) slice.begin = limit.offset_val.GetConstantValue();
  if (limit.limit_val.Type() != UNSET)
    slice.end = std::min<uint64_t>(slice.begin + limit.limit_val.GetConstantValue(), RowSlice::kNoEnd);
  const bool is_large = IsLargeSlice(op, slice);
  if (is_large && sort.type == LogicalOperatorType::LOGICAL_ORDER_BY && read_in_task_order_.contains(&op)) {
    return VisitKeyed(sort, {}, parts, [&](Distribution distribution, const FragmentInputs& below) {
      LogicalOperator& input = *sort.children[0];
      const std::string key = SortKeyOf(sort.Cast<duckdb::LogicalOrder>().orders, input);
      const Dataset ranges = ShuffleInOrder(input, builder_.Export(input, distribution, below), key);
      FragmentInputs sliced;
      builder_.Replace(input, KeepSlice(ranges, key, slice), sliced);
      builder_.Replace(op, child, sliced, parts);
      return Distribution::kPartitioned;
    });
  }
  return VisitKeyed(op, {}, parts, [&](Distribution distribution, const FragmentInputs& below) {
    Dataset rows = builder_.Export(child, distribution, below);
    // The engine refuses larger limits.
    const bool has_end = slice.end < RowSlice::kNoEnd / 2;
    if (has_end) rows = rows.Select(rows.columns, rows.columns, FormatSql("LIMIT {}", slice.end)).Named("limit");
    return builder_.Replace(child, builder_.Gather(rows, is_large || !has_end ? "LIMIT or OFFSET" : ""), parts);
  });
}

}  // namespace tusk::sql::jobs

// Joins: broadcast, co-located and shuffled.
#include <array>
#include <utility>

#include <duckdb/planner/operator/logical_comparison_join.hpp>
#include "common/text/delimited.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/jobs/fragmenter.h"
#include "sqlgateway/execution/jobs/hot_keys.h"
#include "sqlgateway/execution/jobs/join_sides.h"
#include "sqlgateway/execution/jobs/plan_determinism.h"
#include "sqlgateway/execution/jobs/runtime_filter.h"

namespace tusk::sql::jobs {

using duckdb::ExpressionType;
using duckdb::JoinType;
using duckdb::LogicalOperator;

namespace {

// Returns the distribution of a join of these rows with a broadcast input.
Distribution Beside(Distribution distribution) {
  return distribution == Distribution::kReplicated ? Distribution::kSingle : distribution;
}

bool CanDivideSide(JoinType type, size_t side) { return side == 0 ? KeepsLeft(type) : KeepsRight(type); }

}  // namespace

// Where one side is small, each task joins its part of the other with all of it.
std::optional<Distribution> Fragmenter::VisitBroadcastJoin(LogicalOperator& op, JoinType type, FragmentInputs& parts) {
  for (const size_t side : {size_t{1}, size_t{0}}) {
    LogicalOperator& copied = *op.children[side];
    if (!CanDivideSide(type, 1 - side) || !sizes_.IsSmall(copied)) continue;
    if (DrawsRandomly(copied)) {
      // All tasks must see the same draw.
      builder_.Replace(copied, builder_.Broadcast(RowsOf(copied)), parts);
    } else {
      VisitReplicated(copied, parts);
    }
    return Visit(*op.children[1 - side], parts);
  }
  return std::nullopt;
}

// The side of which each task had better get a copy; 2: neither.
size_t Fragmenter::BroadcastSide(LogicalOperator& op, JoinType type) const {
  for (const size_t side : {size_t{1}, size_t{0}}) {
    LogicalOperator &copied = *op.children[side], &other = *op.children[1 - side];
    if (!CanDivideSide(type, 1 - side)) continue;
    if (HasOneRow(copied) || sizes_.IsWorthBroadcasting(copied, other)) return side;
  }
  return 2;
}

Distribution Fragmenter::VisitNonEquiJoin(LogicalOperator& op, JoinType type, FragmentInputs& parts) {
  if (const auto distribution = VisitBroadcastJoin(op, type, parts)) return *distribution;
  const size_t copied = BroadcastSide(op, type);
  if (copied == 2) return VisitInSingleTask(op, type == JoinType::MARK ? "subquery" : "join without an equality", parts);
  const Distribution distribution = Visit(*op.children[1 - copied], parts);
  builder_.Replace(*op.children[copied], builder_.Broadcast(RowsOf(*op.children[copied])), parts);
  return Beside(distribution);
}

// A mark join gives each left row the result of IN or EXISTS: true, false or NULL.
Distribution Fragmenter::VisitMarkJoin(LogicalOperator& op, FragmentInputs& parts) {
  const auto& conditions = op.Cast<duckdb::LogicalComparisonJoin>().conditions;
  LogicalOperator &left = *op.children[0], &right = *op.children[1];
  // In a row or an array, a NULL may make the comparison with a value of any other hash unknown.
  const bool is_scalar_in = conditions.size() == 1 && conditions[0].IsComparison() &&
                            conditions[0].GetComparisonType() == ExpressionType::COMPARE_EQUAL &&
                            !conditions[0].GetLHS().GetReturnType().IsNested();
  std::array<Expressions, 2> equal;
  for (const auto& condition : conditions) {
    // Rows that differ in a null-safe key cannot affect each other.
    const bool is_null_safe =
        condition.IsComparison() && condition.GetComparisonType() == ExpressionType::COMPARE_NOT_DISTINCT_FROM;
    if (!is_scalar_in && !is_null_safe) continue;
    equal[0].push_back(&condition.GetLHS());
    equal[1].push_back(&condition.GetRHS());
  }
  const Keys left_keys = KeysOf(equal[0], left), right_keys = KeysOf(equal[1], right);
  if (left_keys.empty() || right_keys.empty() || sizes_.IsSmall(right) || BroadcastSide(op, JoinType::MARK) == 1)
    return VisitNonEquiJoin(op, JoinType::MARK, parts);

  std::string left_task = TaskOfHash(HashOf(left_keys), options_.partitions);
  std::string right_task = TaskOfHash(HashOf(right_keys), options_.partitions);
  Dataset values = RowsOf(right);
  if (right_keys.size() == conditions.size())
    values.query = FormatSql("SELECT DISTINCT ON ({}) * FROM {}", RawSql(text::Join(right_keys)), RawSql(values.From()));
  if (is_scalar_in) {
    // Each task must know whether the right side has any row, and whether it has a NULL. So it gets an example of both.
    right_task = FormatSql("CASE WHEN {} IS NULL OR row_number() OVER () = 1 THEN {} ELSE {} END", RawSql(right_keys[0]),
                           kEveryTask, RawSql(right_task));
    left_task = FormatSql("CASE WHEN {} IS NULL THEN {} ELSE {} END", RawSql(left_keys[0]), kAnyTask, RawSql(left_task));
  }
  builder_.Replace(right, builder_.Shuffle(values, right_task), parts);
  return builder_.Replace(left, builder_.Shuffle(RowsOf(left), left_task), parts);
}

// Reads a side of a join once more, and gives all tasks a filter of its keys. One task merges the parts of the filter first.
Dataset Fragmenter::AddRuntimeFilter(LogicalOperator& side, const Expressions& keys) {
  Dataset filter = RowsOf(side);
  filter.query = FilterOfRows(filter.From(), HashOf(KeysOf(keys, side)));
  filter.columns = AllColumns(2);
  filter = builder_.Gather(filter.Named("runtime filter"));
  filter.query = FiltersAsOne(filter.From());
  return builder_.Broadcast(filter.Named("runtime filter"));
}

// Sends the rows of one side of a join to the tasks that `task` names, through a runtime filter if that is worthwhile.
bool Fragmenter::SendSide(LogicalOperator& join, const std::array<Expressions, 2>& keys, size_t side, Distribution distribution,
                          const FragmentInputs& from, FragmentInputs& reader, const std::string& task) {
  LogicalOperator &sent = *join.children[side], &other = *join.children[1 - side];
  Dataset rows = builder_.Export(sent, distribution, from);
  const bool is_filtered = options_.partitions > 1 &&
                           DropsUnmatchedRows(join.Cast<duckdb::LogicalComparisonJoin>().join_type, side) &&
                           sizes_.IsWorthFilter(other, sent);
  if (is_filtered) {
    const Dataset filter = AddRuntimeFilter(other, keys[1 - side]);
    const std::string kept = RowsInFilter(rows.From(), HashOf(KeysOf(keys[side], sent)), FormatSql("({})", RawSql(filter.query)));
    rows.query = FormatSql("SELECT * FROM {}", RawSql(kept));
    rows.sources.Merge(filter.sources);
  }
  builder_.Replace(sent, builder_.Shuffle(rows, task), reader);
  return is_filtered;
}

JoinSkew Fragmenter::FindSkew(LogicalOperator& join, const std::array<Expressions, 2>& keys, size_t larger) const {
  if (options_.partitions == 1) return {};
  const auto& measured = options_.feedback.hot_partitions;
  const auto is_measured = [&](size_t side) { return measured.contains(sizes_.NumberOf(*join.children[side])); };
  const size_t first = is_measured(1 - larger) ? 1 - larger : larger;
  for (const size_t side : {first, 1 - first}) {
    if (!CanDivideSide(join.Cast<duckdb::LogicalComparisonJoin>().join_type, side)) continue;
    JoinSkew skew{side, table_keys_.Hot(keys[side], *join.children[side])};
    if (is_measured(side)) skew.partitions = measured.at(sizes_.NumberOf(*join.children[side]));
    if (!skew.empty()) return skew;
  }
  return {};
}

JoinInput Fragmenter::DescribeJoinInput(LogicalOperator& input) const {
  return {.op = sizes_.NumberOf(input), .estimated_bytes = sizes_.EstimatedBytes(input)};
}

Distribution Fragmenter::VisitJoin(LogicalOperator& op, FragmentInputs& parts) {
  const auto& join = op.Cast<duckdb::LogicalComparisonJoin>();
  if (join.join_type == JoinType::MARK) return VisitMarkJoin(op, parts);
  const std::array<LogicalOperator*, 2> sides{op.children[0].get(), op.children[1].get()};
  std::array<Expressions, 2> equal;
  bool nulls_match = false;
  for (const auto& condition : join.conditions) {
    // Equal values have equal hashes, and so have NULLs, which the second kind counts as equal.
    if (!condition.IsComparison() || (condition.GetComparisonType() != ExpressionType::COMPARE_EQUAL &&
                                      condition.GetComparisonType() != ExpressionType::COMPARE_NOT_DISTINCT_FROM)) {
      continue;
    }
    if (KeyOf(condition.GetLHS(), *sides[0]).empty() || KeyOf(condition.GetRHS(), *sides[1]).empty()) continue;
    nulls_match = nulls_match || condition.GetComparisonType() == ExpressionType::COMPARE_NOT_DISTINCT_FROM;
    equal[0].push_back(&condition.GetLHS());
    equal[1].push_back(&condition.GetRHS());
  }
  if (equal[0].empty()) return VisitNonEquiJoin(op, join.join_type, parts);
  if (const auto distribution = VisitBroadcastJoin(op, join.join_type, parts)) return *distribution;

  std::array<FragmentInputs, 2> below;
  std::array<Distribution, 2> spreads{};
  for (const size_t side : {size_t{0}, size_t{1}}) spreads[side] = Visit(*sides[side], below[side]);
  if (spreads[0] == Distribution::kBySplit && spreads[1] == Distribution::kBySplit && options_.partitions > 1) {
    for (size_t i = 0; i < equal[0].size(); ++i) {
      auto partitioning = table_keys_.Colocate({below[0].partitioning, *equal[0][i], *sides[0]},
                                               {below[1].partitioning, *equal[1][i], *sides[1]});
      if (!partitioning) continue;
      for (FragmentInputs& side : below) parts.Take(std::move(side));
      parts.partitioning = std::move(*partitioning);
      return Distribution::kBySplit;
    }
  }
  const size_t copied = BroadcastSide(op, join.join_type);
  const size_t larger = sizes_.EstimatedBytes(*sides[0]) >= sizes_.EstimatedBytes(*sides[1]) ? 0 : 1;
  const bool has_better_copies = copied < 2 && sizes_.IsWorthBroadcasting(*sides[copied], *sides[1 - copied], true);
  const JoinSkew hot = has_better_copies ? JoinSkew() : FindSkew(op, equal, larger);
  // Only the rows of one side travel, each to where the other has its key.
  for (const size_t staying : {larger, 1 - larger}) {
    if ((staying == copied && has_better_copies) || !hot.empty()) continue;
    for (size_t i = 0; i < equal[0].size(); ++i) {
      if (!AreColocated(spreads[staying], below[staying], {equal[staying][i]}, *sides[staying])) continue;
      const size_t sent = 1 - staying;
      below[staying].partitioning.is_settled = true;
      const std::string task = TaskOfKey(KeyOf(*equal[sent][i], *sides[sent]), below[staying].partitioning.bounds);
      parts.Take(std::move(below[staying]));
      SendSide(op, equal, sent, spreads[sent], below[sent], parts, task);
      return Distribution::kBySplit;
    }
  }
  if (copied < 2) {
    parts.Take(std::move(below[1 - copied]));
    builder_.Replace(*sides[copied], builder_.Broadcast(builder_.Export(*sides[copied], spreads[copied], below[copied])), parts);
    builder_.MarkJoinInput(builder_.last_fragment(), DescribeJoinInput(*sides[copied]));
    return Beside(spreads[1 - copied]);
  }
  std::array<JoinInput, 2> inputs{DescribeJoinInput(*sides[0]), DescribeJoinInput(*sides[1])};
  for (const size_t side : {size_t{0}, size_t{1}}) {
    const Keys keys = KeysOf(equal[side], *sides[side]);
    std::string task = TaskOfHash(HashOf(keys), options_.partitions, hot, side == hot.side ? kAnyTask : kEveryTask);
    // A row with NULL is nobody's partner, and need not go to all tasks where NULL is hot.
    for (const std::string& key : side != hot.side && !hot.empty() && !nulls_match ? keys : Keys()) {
      task = "CASE WHEN " + key + " IS NULL THEN " + std::to_string(kAnyTask) + " ELSE " + task + " END";
    }
    inputs[side].is_filtered = SendSide(op, equal, side, spreads[side], below[side], parts, task);
    inputs[side].can_broadcast = !inputs[side].is_filtered && CanDivideSide(join.join_type, 1 - side);
    inputs[side].can_split = CanDivideSide(join.join_type, side) && (hot.empty() || side == hot.side);
    inputs[1 - side].other_fragment = builder_.last_fragment();
  }
  for (const size_t side : {size_t{0}, size_t{1}}) builder_.MarkJoinInput(inputs[1 - side].other_fragment, inputs[side]);
  return Distribution::kPartitioned;
}

}  // namespace tusk::sql::jobs

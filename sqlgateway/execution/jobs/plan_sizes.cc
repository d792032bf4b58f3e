// What one side of a join makes goes whole to all tasks where that is less to send (IsWorthBroadcasting).
#include "sqlgateway/execution/jobs/plan_sizes.h"

#include <algorithm>
#include <string>

#include <duckdb/planner/filter/expression_filter.hpp>
#include <duckdb/planner/operator/logical_aggregate.hpp>
#include <duckdb/planner/operator/logical_cteref.hpp>
#include "sqlgateway/execution/jobs/plan_determinism.h"
#include "sqlgateway/execution/jobs/runtime_filter.h"
#include "sqlgateway/execution/jobs/table_split.h"
#include "sqlgateway/storage/tables/row_count.h"

namespace tusk::sql::jobs {

using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

namespace {

// A column compared with constants: most rows are left out. Two columns compared with each other say nothing of the kind.
bool HasConstantFilter(const duckdb::LogicalGet& get) {
  const auto& filters = get.table_filters;
  for (const auto& entry : filters) {
    const auto& filter = duckdb::ExpressionFilter::GetExpressionFilter(entry.Filter(), "PlanSizes");
    if (filter.expr->GetExpressionType() != duckdb::ExpressionType::OPERATOR_IS_NOT_NULL) return true;
  }
  return false;
}

// Some of the rows of one table.
bool IsPartOfTable(const LogicalOperator& op, bool is_filtered = false) {
  if (op.type == LogicalOperatorType::LOGICAL_GET) return is_filtered || HasConstantFilter(op.Cast<duckdb::LogicalGet>());
  if (op.type == LogicalOperatorType::LOGICAL_FILTER) return IsPartOfTable(*op.children[0], true);
  return op.type == LogicalOperatorType::LOGICAL_PROJECTION && IsPartOfTable(*op.children[0], is_filtered);
}

bool FiltersSomeTable(const LogicalOperator& op) {
  return IsPartOfTable(op) || std::ranges::any_of(op.children, [](const auto& child) { return FiltersSomeTable(*child); });
}

// Returns whether the operators only scan, filter and join, and so give the same rows each time. It counts `joins_left` down.
bool IsPlainJoin(const LogicalOperator& op, int& joins_left) {
  using enum LogicalOperatorType;
  if (op.type == LOGICAL_GET) return op.children.empty();
  if (op.type == LOGICAL_COMPARISON_JOIN) --joins_left;
  const bool is_plain = op.type == LOGICAL_COMPARISON_JOIN || op.type == LOGICAL_FILTER || op.type == LOGICAL_PROJECTION;
  return is_plain && joins_left >= 0 &&
         std::ranges::all_of(op.children, [&](const auto& child) { return IsPlainJoin(*child, joins_left); });
}

}  // namespace

bool HasOneRow(const LogicalOperator& op) {
  if (op.type == LogicalOperatorType::LOGICAL_PROJECTION || op.type == LogicalOperatorType::LOGICAL_FILTER) {
    return HasOneRow(*op.children[0]);
  }
  if (op.type == LogicalOperatorType::LOGICAL_CROSS_PRODUCT) return HasOneRow(*op.children[0]) && HasOneRow(*op.children[1]);
  return op.type == LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY && op.Cast<duckdb::LogicalAggregate>().groups.empty();
}

std::optional<uint64_t> ScannedTableOf(const LogicalOperator& op) {
  if (op.type != LogicalOperatorType::LOGICAL_GET) return std::nullopt;
  const auto& get = op.Cast<duckdb::LogicalGet>();
  // The scans of a TableData are tusk_scan and, for files of other formats than Parquet, tusk_FORMAT_scan.
  const std::string function = get.function.GetName().GetIdentifierName();
  if (!function.starts_with("tusk_") || !function.ends_with("_scan") || get.parameters.empty()) return std::nullopt;
  return std::stoull(get.parameters[0].ToString());
}

const engine::TableData* PlanSizes::TableOf(const duckdb::LogicalGet& get, uint64_t* number) const {
  const std::optional<uint64_t> table = ScannedTableOf(get);
  if (!table) return nullptr;
  *number = *table;
  return &tables_.at(*number);
}

void PlanSizes::NumberOperators(const LogicalOperator& plan) {
  numbers_.emplace(&plan, static_cast<uint32_t>(numbers_.size()));
  for (const auto& child : plan.children) NumberOperators(*child);
}

LogicalOperator* PlanSizes::InlinedCteOf(const LogicalOperator& op) const {
  if (op.type != LogicalOperatorType::LOGICAL_CTE_REF) return nullptr;
  const auto found = inlined_ctes_.find(op.Cast<duckdb::LogicalCTERef>().cte_index);
  return found == inlined_ctes_.end() ? nullptr : found->second.get();
}

bool PlanSizes::IsSmall(const LogicalOperator& op) const {
  if (const LogicalOperator* rows = InlinedCteOf(op)) return IsSmall(*rows);
  if (op.type == LogicalOperatorType::LOGICAL_GET) {
    uint64_t number = 0;
    const engine::TableData* table = TableOf(op.Cast<duckdb::LogicalGet>(), &number);
    return table == nullptr || BytesOf(*table) <= options_.small_bytes;
  }
  return std::all_of(op.children.begin(), op.children.end(), [&](const auto& child) { return IsSmall(*child); });
}

// The engine takes a fifth for each condition that it knows nothing of, and several of them make a large table look small. What is sent to many tasks had
// better be small for sure.
double PlanSizes::MinRows(const LogicalOperator& op) const {
  constexpr double kMinShare = 0.2, kMinFilteredShare = 0.02;
  if (op.type == LogicalOperatorType::LOGICAL_LIMIT || op.type == LogicalOperatorType::LOGICAL_TOP_N || HasOneRow(op)) return 0;
  if (const LogicalOperator* again = InlinedCteOf(op)) return MinRows(*again);
  double rows = 0;
  if (op.type == LogicalOperatorType::LOGICAL_GET) {
    const auto& get = op.Cast<duckdb::LogicalGet>();
    uint64_t number = 0;
    const engine::TableData* table = TableOf(get, &number);
    if (table == nullptr) return 0;
    for (const tables::DataFile& file : table->snapshot->files) rows += static_cast<double>(tables::RowsOf(file));
    return rows * (HasConstantFilter(get) ? kMinFilteredShare : kMinShare);
  }
  for (const auto& child : op.children) rows = std::max(rows, MinRows(*child));
  return rows;
}

double PlanSizes::EstimatedBytes(LogicalOperator& op) const {
  constexpr double kTextBytes = 24;
  const auto& measured = options_.feedback.bytes;
  if (const auto found = measured.find(NumberOf(op)); found != measured.end()) return found->second;
  double row = 0;
  for (const auto& type : op.types) {
    const auto physical = type.InternalType();
    row += physical == duckdb::PhysicalType::VARCHAR ? kTextBytes : static_cast<double>(duckdb::GetTypeIdSize(physical));
  }
  return std::max(static_cast<double>(op.EstimateCardinality(context_)), MinRows(op)) * row;
}

bool PlanSizes::IsWorthBroadcasting(LogicalOperator& op, LogicalOperator& other, bool may_stay) const {
  const double bytes = EstimatedBytes(op);
  return IsBroadcastCheaper(bytes, (may_stay ? 0 : bytes) + EstimatedBytes(other), options_.partitions, options_.broadcast_bytes);
}

uint64_t PlanSizes::ScannedBytes(const LogicalOperator& op) const {
  const std::optional<uint64_t> table = ScannedTableOf(op);
  uint64_t bytes = table ? BytesOf(tables_.at(*table)) : 0;
  for (const auto& child : op.children) bytes += ScannedBytes(*child);
  return bytes;
}

bool PlanSizes::IsWorthFilter(LogicalOperator& op, LogicalOperator& sent) const {
  const uint64_t keys = op.EstimateCardinality(context_);
  // A second reading would draw other rows.
  if (DrawsRandomly(op)) return false;
  // One task writes a copy of the filter for each partition.
  constexpr uint64_t kMaxCopiedWords = 256 * kFilterWords;
  if (std::min(keys, kFilterWords) * options_.partitions > kMaxCopiedWords) return false;
  int joins_left = 3;
  const bool is_cheap_join = IsPlainJoin(op, joins_left) && FiltersSomeTable(op) && 3 * ScannedBytes(op) <= ScannedBytes(sent);
  return (IsPartOfTable(op) || is_cheap_join) && keys <= kMaxFilteredKeys && keys <= sent.EstimateCardinality(context_) &&
         EstimatedBytes(sent) >= static_cast<double>(options_.large_bytes);
}

}  // namespace tusk::sql::jobs

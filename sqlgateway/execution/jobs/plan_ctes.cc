// WITH queries, including those that the optimizer makes of correlated subqueries. Each is either inlined, so that every reader
// computes it, or shared, so that one fragment has several readers.
#include <algorithm>
#include <utility>

#include <duckdb/planner/operator/logical_cteref.hpp>
#include <duckdb/planner/operator/logical_materialized_cte.hpp>
#include "sqlgateway/execution/jobs/fragmenter.h"
#include "sqlgateway/execution/jobs/plan_determinism.h"

namespace tusk::sql::jobs {

using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

namespace {

size_t CountCteReaders(duckdb::TableIndex with, const LogicalOperator& op) {
  size_t readers = op.type == LogicalOperatorType::LOGICAL_CTE_REF && op.Cast<duckdb::LogicalCTERef>().cte_index == with ? 1 : 0;
  for (const auto& child : op.children) readers += CountCteReaders(with, *child);
  return readers;
}

bool ContainsAggregation(const LogicalOperator& op) {
  return op.type == LogicalOperatorType::LOGICAL_AGGREGATE_AND_GROUP_BY ||
         std::any_of(op.children.begin(), op.children.end(), [](const auto& child) { return ContainsAggregation(*child); });
}

}  // namespace

void Fragmenter::ExtractCtes(duckdb::unique_ptr<LogicalOperator>& op) {
  while (op->type == LogicalOperatorType::LOGICAL_MATERIALIZED_CTE && !sizes_.IsSmall(*op) &&
         !HasOuterReference(*op->children[0])) {
    const duckdb::TableIndex index = op->Cast<duckdb::LogicalMaterializedCTE>().table_index;
    duckdb::unique_ptr<LogicalOperator> rows = std::move(op->children[0]), body = std::move(op->children[1]);
    ExtractCtes(rows);
    if (!ShouldInline(*rows, CountCteReaders(index, *body))) shared_ctes_.emplace(rows.get(), std::nullopt);
    ctes_[index] = std::move(rows);
    op = std::move(body);
  }
  for (auto& child : op->children) ExtractCtes(child);
}

// Reading a table again is cheaper than shuffling it, whereas an aggregate is usually far smaller than its input.
bool Fragmenter::ShouldInline(LogicalOperator& rows, size_t readers) const {
  constexpr size_t kMaxReaders = 3, kMaxOperators = 128;
  if (IsNondeterministic(rows) || readers * CountInlinedOperators(rows) > kMaxOperators) return false;
  return sizes_.IsSmall(rows) || (readers <= kMaxReaders && !ContainsAggregation(rows));
}

size_t Fragmenter::CountInlinedOperators(const LogicalOperator& op) const {
  const LogicalOperator* rows = sizes_.InlinedCteOf(op);
  if (rows != nullptr && !shared_ctes_.contains(rows)) return CountInlinedOperators(*rows);
  size_t count = 1;
  for (const auto& child : op.children) count += CountInlinedOperators(*child);
  return count;
}

bool Fragmenter::HasOuterReference(const LogicalOperator& op, std::vector<duckdb::TableIndex> inner) const {
  if (op.type == LogicalOperatorType::LOGICAL_DELIM_GET) return true;
  if (op.type == LogicalOperatorType::LOGICAL_MATERIALIZED_CTE || op.type == LogicalOperatorType::LOGICAL_RECURSIVE_CTE)
    inner.push_back(static_cast<const duckdb::LogicalCTE&>(op).table_index);
  if (op.type == LogicalOperatorType::LOGICAL_CTE_REF) {
    const duckdb::TableIndex read = op.Cast<duckdb::LogicalCTERef>().cte_index;
    return !ctes_.contains(read) && std::find(inner.begin(), inner.end(), read) == inner.end();
  }
  return std::any_of(op.children.begin(), op.children.end(), [&](const auto& child) { return HasOuterReference(*child, inner); });
}

Distribution Fragmenter::VisitCteReader(LogicalOperator& reader, FragmentInputs& parts) {
  LogicalOperator& rows = *sizes_.InlinedCteOf(reader);
  if (reader.types.size() != rows.types.size()) throw duckdb::NotImplementedException("a WITH has lost columns");
  const auto shared = shared_ctes_.find(&rows);
  if (shared == shared_ctes_.end()) {
    FragmentInputs below;
    const Distribution distribution = Visit(rows, below);
    builder_.Replace(reader, rows, below, parts);
    return distribution;
  }
  std::optional<Dataset>& output = shared->second;
  if (!output) {
    const Dataset made = RowsOf(rows);
    if (IsPartitioned(made.distribution)) {
      output = builder_.ShuffleEvenly(made);
    } else {
      output = sizes_.IsSmall(rows) ? builder_.Broadcast(made) : builder_.Gather(made);
    }
  }
  return builder_.Replace(reader, *output, parts);
}

}  // namespace tusk::sql::jobs

#include "sqlgateway/execution/jobs/plan_fragmenter.h"

#include <algorithm>
#include <utility>

#include <duckdb/planner/operator/logical_any_join.hpp>
#include <duckdb/planner/operator/logical_distinct.hpp>
#include <duckdb/planner/operator/logical_get.hpp>
#include "common/text/sql_template.h"
#include "sqlgateway/execution/jobs/fragmenter.h"
#include "sqlgateway/execution/jobs/sorted_output.h"
#include "sqlgateway/execution/jobs/table_split.h"

namespace tusk::sql::jobs {

using duckdb::Expression;
using duckdb::JoinType;
using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;
using duckdb::unique_ptr;

BatchPlan Fragmenter::Cut(unique_ptr<LogicalOperator> plan) {
  plan->ResolveOperatorTypes();
  sizes_.NumberOperators(*plan);
  SeedSamples(*plan);
  ExtractCtes(plan);
  if (!CanDivideDraws(*plan) || !std::ranges::all_of(ctes_, [&](const auto& cte) { return CanDivideDraws(*cte.second); }))
    throw duckdb::NotImplementedException("a query whose functions answer differently each time cannot be divided");
  if (!options_.files.starts_with(kSortIntoOneFile)) ReadInTaskOrder(*plan);
  Dataset rows = RowsOf(*plan);
  const bool has_files = !options_.files.empty();
  if (has_files) rows = ArrangeForFiles(*plan, std::move(rows)).Named("write");
  // Maps write no result, so their rows, or their reports about files, pass through reducers.
  if (rows.sources.inputs.empty() && !has_files && IsPartitioned(rows.distribution))
    rows = builder_.ShuffleByHash(rows, rows.columns);
  builder_.Gather(rows);
  plan_.fragments = builder_.TakeFragments();
  plan_.fragments.back().files = options_.files;
  if (rows.sources.inputs.empty()) {
    const auto last = static_cast<uint32_t>(plan_.fragments.size() - 1);
    plan_.fragments.push_back({.sql = FormatSql("SELECT * FROM x{}", last), .inputs = {last}, .name = "gather"});
  }
  Finish();
  return std::move(plan_);
}

Distribution Fragmenter::Visit(LogicalOperator& op, FragmentInputs& parts) {
  using enum LogicalOperatorType;
  if (sizes_.IsSmall(op)) return VisitReplicated(op, parts);
  switch (op.type) {
    case LOGICAL_GET: {
      uint64_t number = 0;
      sizes_.TableOf(op.Cast<duckdb::LogicalGet>(), &number);
      parts.partitioning.tables = {{number, ""}};
      parts.partitioning.scans = {&op};
      return Distribution::kBySplit;
    }
    case LOGICAL_FILTER:
      if (op.children[0]->type == LOGICAL_WINDOW) return VisitWindow(*op.children[0], &op, parts);
      return Visit(*op.children[0], parts);
    case LOGICAL_PROJECTION:
      if (const auto distribution = VisitPercentiles(op, parts)) return *distribution;
      return Visit(*op.children[0], parts);
    case LOGICAL_UNNEST: return Visit(*op.children[0], parts);
    case LOGICAL_COMPARISON_JOIN: return VisitJoin(op, parts);
    case LOGICAL_ANY_JOIN: return VisitNonEquiJoin(op, op.Cast<duckdb::LogicalAnyJoin>().join_type, parts);
    case LOGICAL_CROSS_PRODUCT: return VisitNonEquiJoin(op, JoinType::INNER, parts);
    case LOGICAL_AGGREGATE_AND_GROUP_BY: return VisitAggregate(op.Cast<duckdb::LogicalAggregate>(), parts);
    case LOGICAL_DISTINCT: {
      const auto& distinct = op.Cast<duckdb::LogicalDistinct>();
      const bool is_plain = distinct.distinct_type == duckdb::DistinctType::DISTINCT;
      return VisitRepartitioned(op, PointersTo(distinct.distinct_targets), is_plain, "DISTINCT", parts);
    }
    case LOGICAL_WINDOW: return VisitWindow(op, nullptr, parts);
    case LOGICAL_UNION:
    case LOGICAL_EXCEPT:
    case LOGICAL_INTERSECT: return VisitSetOperation(op, parts);
    case LOGICAL_ORDER_BY: return VisitSort(op, parts);
    case LOGICAL_TOP_N: return VisitTopN(op, parts);
    case LOGICAL_LIMIT: return VisitLimit(op, parts);
    case LOGICAL_SAMPLE: return VisitSample(op, parts);
    case LOGICAL_CTE_REF: return VisitCteReader(op, parts);
    case LOGICAL_RECURSIVE_CTE: return VisitInSingleTask(op, "recursive WITH", parts);
    default: return VisitInSingleTask(op, duckdb::LogicalOperatorToString(op.type), parts);
  }
}

Dataset Fragmenter::RowsOf(LogicalOperator& op) {
  FragmentInputs parts;
  const Distribution distribution = Visit(op, parts);
  return builder_.Export(op, distribution, parts);
}

Distribution Fragmenter::VisitReplicated(LogicalOperator& op, FragmentInputs& parts) {
  if (sizes_.InlinedCteOf(op) == nullptr) {
    for (const auto& child : op.children) VisitReplicated(*child, parts);
  } else if (sizes_.IsSmall(op)) {
    VisitCteReader(op, parts);
  } else {
    // A table function counts as small, whatever its input is.
    builder_.Replace(op, builder_.Broadcast(RowsOf(op)), parts);
  }
  return Distribution::kReplicated;
}

Distribution Fragmenter::VisitInSingleTask(LogicalOperator& op, const std::string& bottleneck, FragmentInputs& parts) {
  for (const auto& child : op.children) {
    FragmentInputs below;
    const Distribution distribution =
        HasOuterReference(*child) ? VisitInSingleTask(*child, bottleneck, below) : Visit(*child, below);
    if (IsPartitioned(distribution)) {
      builder_.Replace(*child, builder_.Gather(builder_.Export(*child, distribution, below), bottleneck), parts);
    } else {
      parts.Take(std::move(below));
    }
  }
  return Distribution::kSingle;
}

bool Fragmenter::AreColocated(Distribution distribution, FragmentInputs& below, const Expressions& keys, LogicalOperator& child) {
  if (distribution != Distribution::kBySplit || options_.partitions == 1) return false;
  for (const Expression* key : keys) {
    auto partitioning = table_keys_.ByKey(below.partitioning, *key, child);
    if (!partitioning) continue;
    below.partitioning = std::move(*partitioning);
    return true;
  }
  return false;
}

Distribution Fragmenter::VisitKeyed(LogicalOperator& op, const Expressions& keys, FragmentInputs& parts,
                                    const Distribute& distribute) {
  FragmentInputs below;
  LogicalOperator& child = *op.children[0];
  const Distribution distribution = Visit(child, below);
  if (IsPartitioned(distribution) && !AreColocated(distribution, below, keys, child)) return distribute(distribution, below);
  parts.Take(std::move(below));
  return IsPartitioned(distribution) ? distribution : Distribution::kSingle;
}

Distribution Fragmenter::VisitRepartitioned(LogicalOperator& op, const Expressions& keys, bool is_idempotent,
                                            const std::string& bottleneck, FragmentInputs& parts) {
  return VisitKeyed(op, keys, parts, [&](Distribution distribution, const FragmentInputs& below) {
    LogicalOperator& child = *op.children[0];
    const Dataset rows = builder_.Export(is_idempotent ? op : child, distribution, below);
    const Keys hashed = KeysOf(keys, child);
    return builder_.Replace(child, hashed.empty() ? builder_.Gather(rows, bottleneck) : builder_.ShuffleByHash(rows, hashed),
                            parts);
  });
}

void Fragmenter::Finish() {
  SetLevels(plan_.fragments);
  for (Fragment& fragment : plan_.fragments) {
    if (!fragment.bounds.empty()) fragment.tasks = static_cast<uint32_t>(fragment.bounds.size() + 1);
    // A fragment that reads a shuffle keeps one task for each partition.
    if (fragment.divided.empty() || fragment.tasks > 1) continue;
    uint64_t bytes = 0, max_splits = 1;
    for (const auto& [number, key] : fragment.divided) {
      bytes += BytesOf(tables_.at(number));
      max_splits = std::max(max_splits, MaxSplits(tables_.at(number)));
    }
    const uint64_t splits = (bytes + options_.split_bytes - 1) / options_.split_bytes;
    constexpr uint64_t kMinShare = 32ull << 20;  // what is less takes no longer to read than a task to begin
    const uint64_t few = std::min<uint64_t>(bytes / kMinShare, options_.partitions);
    const uint64_t wanted = fragment.level == 0 ? std::max(splits, few) : options_.partitions;
    fragment.tasks = static_cast<uint32_t>(std::clamp<uint64_t>(wanted, 1, max_splits));
  }
  plan_.tables = tables_;
  plan_.partitions = options_.partitions;
}

BatchPlan FragmentPlan(duckdb::ClientContext& context, unique_ptr<LogicalOperator> plan,
                       const std::map<uint64_t, engine::TableData>& tables, const FragmenterOptions& options) {
  return Fragmenter(context, tables, options).Cut(std::move(plan));
}

}  // namespace tusk::sql::jobs

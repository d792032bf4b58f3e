// UNION, INTERSECT and EXCEPT. In UNION ALL, each task concatenates its shares of the inputs.
#include <algorithm>
#include <utility>
#include <vector>

#include <duckdb/planner/operator/logical_set_operation.hpp>
#include "sqlgateway/execution/jobs/fragmenter.h"

namespace tusk::sql::jobs {

namespace {

// A fragment divides each table in one way only, and ranges of a key would fix its number of tasks.
bool CanDivideTogether(const TablePartitioning& added, const TablePartitioning& present) {
  return added.bounds.empty() && std::none_of(added.tables.begin(), added.tables.end(),
                                              [&](const auto& table) { return present.tables.contains(table.first); });
}

}  // namespace

Distribution Fragmenter::VisitSetOperation(Operator& op, FragmentInputs& parts) {
  if (op.type != duckdb::LogicalOperatorType::LOGICAL_UNION || !op.Cast<duckdb::LogicalSetOperation>().setop_all) {
    // Equal rows meet in one task.
    for (const auto& child : op.children) {
      const Dataset rows = RowsOf(*child);
      builder_.Replace(*child, builder_.ShuffleByHash(rows, rows.columns), parts);
    }
    return Distribution::kPartitioned;
  }
  std::vector<FragmentInputs> below(op.children.size());
  std::vector<Distribution> distributions;
  for (size_t i = 0; i < below.size(); ++i) distributions.push_back(Visit(*op.children[i], below[i]));
  if (std::none_of(distributions.begin(), distributions.end(), IsPartitioned)) {
    for (FragmentInputs& input : below) parts.Take(std::move(input));
    return Distribution::kSingle;
  }
  Distribution result = Distribution::kBySplit;
  for (size_t i = 0; i < below.size(); ++i) {
    if (IsPartitioned(distributions[i]) && CanDivideTogether(below[i].partitioning, parts.partitioning)) {
      if (distributions[i] == Distribution::kPartitioned) result = Distribution::kPartitioned;
      parts.Take(std::move(below[i]));
      continue;
    }
    Operator& child = *op.children[i];
    const Dataset rows = builder_.Export(child, distributions[i], below[i]);
    if (distributions[i] == Distribution::kReplicated) {
      builder_.Replace(child, rows.Select(rows.columns, rows.columns, "WHERE getvariable('task') = 0"), parts);
    } else {
      result = builder_.Replace(child, builder_.ShuffleEvenly(rows), parts);
    }
  }
  return result;
}

}  // namespace tusk::sql::jobs

// TABLESAMPLE and random(). Every attempt of a task must draw the same sample, and different tasks must draw independently.
#include <algorithm>
#include <cmath>

#include <duckdb/planner/operator/logical_sample.hpp>
#include "common/base/random.h"
#include "common/text/sql_template.h"
#include "sqlgateway/execution/jobs/fragmenter.h"
#include "sqlgateway/execution/jobs/plan_determinism.h"

namespace tusk::sql::jobs {

using duckdb::LogicalOperator;
using duckdb::LogicalOperatorType;

// Every task computes a small input for itself, and the keys of other operators are computed on both sides of a shuffle.
bool Fragmenter::CanDivideDraws(LogicalOperator& op) const {
  using enum LogicalOperatorType;
  const Volatility volatility = VolatilityOf(op);
  const bool is_row_by_row = op.type == LOGICAL_FILTER || op.type == LOGICAL_PROJECTION;
  if (volatility == Volatility::kOther) return false;
  if (volatility == Volatility::kOnlyRandom && (!is_row_by_row || sizes_.IsSmall(op))) return false;
  // A table function counts as small, whatever its input is.
  if (op.type == LOGICAL_GET && DrawsRandomly(op)) return false;
  return std::ranges::all_of(op.children, [&](const auto& child) { return CanDivideDraws(*child); });
}

void Fragmenter::SeedSamples(LogicalOperator& op) {
  for (const auto& child : op.children) SeedSamples(*child);
  if (op.type != LogicalOperatorType::LOGICAL_SAMPLE) return;
  duckdb::SampleOptions& sample = *op.Cast<duckdb::LogicalSample>().sample_options;
  if (sample.repeatable) {
    repeatable_samples_.insert(&op);
    return;
  }
  sample.SetSeed(SecureRandom64() % INT32_MAX);
  sample.repeatable = true;
}

Distribution Fragmenter::VisitSample(LogicalOperator& op, FragmentInputs& parts) {
  if (repeatable_samples_.contains(&op)) {
    // The sample must not depend on how the table is divided, so one task reads all of it.
    VisitReplicated(op, parts);
    parts.bottlenecks.insert("TABLESAMPLE with REPEATABLE");
    return Distribution::kSingle;
  }
  const duckdb::SampleOptions& sample = *op.Cast<duckdb::LogicalSample>().sample_options;
  if (!sample.is_percentage || sample.method == duckdb::SampleMethod::RESERVOIR_SAMPLE)
    return VisitInSingleTask(op, "reservoir sample", parts);
  constexpr int64_t kScale = int64_t{1} << 53;
  const int64_t threshold = std::llround(sample.sample_size.GetValue<double>() / 100 * static_cast<double>(kScale));
  const Dataset rows = RowsOf(*op.children[0]);
  return builder_.Replace(op, rows.Select(rows.columns, rows.columns, FormatSql("WHERE random() * {} < {}", kScale, threshold)),
                          parts);
}

}  // namespace tusk::sql::jobs

// Aggregates in steps, so that no task needs all rows of a group:
//
// 1. Each task reduces its rows to states. The arguments of DISTINCT aggregates and percentiles are further keys.
// 2. The task copies the states into each grouping set, and merges them there.
// 3. If there are further keys, the rows are shuffled by all keys, and these aggregates become states too.
// 4. The states are shuffled by group, merged and finalized.
//
// Errors: NotImplementedException.
// Thread: the connection's.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include <duckdb/planner/expression/bound_aggregate_expression.hpp>
#include "sqlgateway/execution/jobs/fragment_builder.h"

namespace tusk::sql::jobs {

struct Percentile {
  // SQL for a constant from 0 to 1.
  std::string fraction;
  bool is_continuous = false, is_descending = false;
};

struct AggregateCall {
  const duckdb::BoundAggregateExpression* aggregate = nullptr;
  // If this is set, the aggregate is a list(), and the result is this percentile of its values.
  std::optional<Percentile> percentile{};
};

struct Aggregation {
  // The columns that the expressions read.
  PlanFields fields{};
  Expressions groups{};
  std::vector<AggregateCall> calls{};
  // These hold indexes of `groups`. Without grouping sets, all of `groups` form the only set.
  std::vector<std::set<size_t>> grouping_sets{};
  std::vector<std::vector<size_t>> grouping_functions{};
};

bool HasMergeableState(const duckdb::BoundAggregateExpression& aggregate);

// Returns the groups, the results of the calls, and the grouping functions, as c0, c1 ...
Dataset AggregateInSteps(FragmentBuilder& builder, const Dataset& rows, const Aggregation& aggregation);

}  // namespace tusk::sql::jobs

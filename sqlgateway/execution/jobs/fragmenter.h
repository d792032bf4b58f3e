// The walk over a plan behind FragmentPlan. Each family of operators has a source file.
//
// A Visit function ends the fragments that an operator's inputs need, adds to `parts` what the operator's own fragment reads, and
// returns how the operator's rows are distributed. It leaves the operator unchanged, because an operator may be visited again.
//
// Errors: as for FragmentPlan.
// Thread: the connection's.
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <duckdb/planner/bound_result_modifier.hpp>
#include <duckdb/planner/operator/logical_aggregate.hpp>
#include "sqlgateway/execution/jobs/fragment_builder.h"
#include "sqlgateway/execution/jobs/hot_keys.h"
#include "sqlgateway/execution/jobs/plan_fragmenter.h"
#include "sqlgateway/execution/jobs/plan_sizes.h"
#include "sqlgateway/execution/jobs/table_keys.h"

namespace tusk::sql::jobs {

class Fragmenter {
 public:
  using Operator = duckdb::LogicalOperator;

  Fragmenter(duckdb::ClientContext& context, const std::map<uint64_t, engine::TableData>& tables,
             const FragmenterOptions& options)
      : context_(context),
        tables_(tables),
        options_(options),
        sizes_(context, tables, options_, ctes_),
        table_keys_(context, tables, options_, sizes_),
        builder_(context, tables, options.partitions) {}

  BatchPlan Cut(duckdb::unique_ptr<Operator> plan);

 private:
  // plan_fragmenter.cc
  // The operator must not read a WITH query that is still in the plan above it.
  Distribution Visit(Operator& op, FragmentInputs& parts);
  // Visits the operator in a fragment of its own.
  Dataset RowsOf(Operator& op);
  Distribution VisitReplicated(Operator& op, FragmentInputs& parts);
  Distribution VisitInSingleTask(Operator& op, const std::string& bottleneck, FragmentInputs& parts);
  // Visits the only input of `op`, which needs the rows with equal `keys` in one task. If they are, `op` runs in its input's
  // fragment. Otherwise `distribute` is called with the input's distribution and parts.
  using Distribute = std::function<Distribution(Distribution, const FragmentInputs&)>;
  Distribution VisitKeyed(Operator& op, const Expressions& keys, FragmentInputs& parts, const Distribute& distribute);
  // Shuffles the input by `keys`, or gathers it if there are none. With `is_idempotent`, `op` also runs before the shuffle.
  Distribution VisitRepartitioned(Operator& op, const Expressions& keys, bool is_idempotent, const std::string& bottleneck,
                                  FragmentInputs& parts);
  // Returns whether rows with equal keys are in one task. It divides the tables by a key if that makes it so.
  bool AreColocated(Distribution distribution, FragmentInputs& below, const Expressions& keys, Operator& child);
  // Returns whether the operator's rows are worth further stages that keep them from going to one task.
  bool IsLarge(Operator& op) const { return sizes_.EstimatedBytes(op) >= static_cast<double>(options_.large_bytes); }
  void Finish();

  // plan_aggregates.cc
  Distribution VisitAggregate(duckdb::LogicalAggregate& aggregate, FragmentInputs& parts);
  // Returns nothing unless the projection computes percentiles of a large input.
  std::optional<Distribution> VisitPercentiles(Operator& projection, FragmentInputs& parts);

  // plan_ctes.cc
  // Moves the WITH queries from the plan to `ctes_`, and decides which of them are shared.
  void ExtractCtes(duckdb::unique_ptr<Operator>& op);
  bool ShouldInline(Operator& rows, size_t readers) const;
  size_t CountInlinedOperators(const Operator& op) const;
  // Returns whether `op` reads rows that an operator above it defines. `inner` are the WITH queries that do not count.
  bool HasOuterReference(const Operator& op, std::vector<duckdb::TableIndex> inner = {}) const;
  Distribution VisitCteReader(Operator& reader, FragmentInputs& parts);

  // plan_joins.cc
  Distribution VisitJoin(Operator& op, FragmentInputs& parts);
  Distribution VisitMarkJoin(Operator& op, FragmentInputs& parts);
  Distribution VisitNonEquiJoin(Operator& op, duckdb::JoinType type, FragmentInputs& parts);
  std::optional<Distribution> VisitBroadcastJoin(Operator& op, duckdb::JoinType type, FragmentInputs& parts);
  size_t BroadcastSide(Operator& op, duckdb::JoinType type) const;
  Dataset AddRuntimeFilter(Operator& side, const Expressions& keys);
  // Returns whether a runtime filter drops some of the rows.
  bool SendSide(Operator& join, const std::array<Expressions, 2>& keys, size_t side, Distribution distribution,
                const FragmentInputs& from, FragmentInputs& reader, const std::string& task);
  // Returns the keys and partitions of one input whose rows all tasks share, if there are any.
  JoinSkew FindSkew(Operator& join, const std::array<Expressions, 2>& keys, size_t larger) const;
  JoinInput DescribeJoinInput(Operator& input) const;

  // plan_samples.cc
  // Returns whether each call of random() will be made in exactly one task, and the plan has no other volatile function.
  bool CanDivideDraws(Operator& op) const;
  void SeedSamples(Operator& op);
  Distribution VisitSample(Operator& op, FragmentInputs& parts);

  // plan_set_operations.cc
  Distribution VisitSetOperation(Operator& op, FragmentInputs& parts);

  // plan_sorts.cc
  // The rows at the positions from `begin` to before `end`, counted from 0.
  struct RowSlice {
    static constexpr uint64_t kNoEnd = INT64_MAX;
    uint64_t begin = 0, end = kNoEnd;
  };
  // Notes that the tasks' rows are read one task after another, so that a sort which yields them may be divided by ranges.
  void ReadInTaskOrder(const Operator& op);
  Distribution VisitSort(Operator& op, FragmentInputs& parts);
  Distribution VisitTopN(Operator& op, FragmentInputs& parts);
  Distribution VisitLimit(Operator& op, FragmentInputs& parts);
  bool IsLargeSlice(Operator& op, const RowSlice& slice) const;
  std::string SortKeyOf(const duckdb::vector<duckdb::BoundOrderByNode>& orders, Operator& child) const;
  Dataset ShuffleInOrder(Operator& child, const Dataset& rows, const std::string& sort_key);
  Dataset KeepSlice(Dataset ranges, const std::string& sort_key, const RowSlice& slice);

  // plan_windows.cc
  // `filter` is the operator above the window, if that is a filter.
  Distribution VisitWindow(Operator& op, const Operator* filter, FragmentInputs& parts);
  Dataset AppendWindows(Operator& op, Dataset rows);

  // plan_writes.cc
  // Gives the plan's rows the names of the files' columns, and shuffles them if that gives fewer files or the order asked for.
  Dataset ArrangeForFiles(Operator& plan, Dataset rows);

  duckdb::ClientContext& context_;
  const std::map<uint64_t, engine::TableData>& tables_;
  const FragmenterOptions options_;
  InlinedCtes ctes_;
  PlanSizes sizes_;
  TableKeys table_keys_;
  FragmentBuilder builder_;
  BatchPlan plan_;
  // Those of `ctes_` that are computed once, with their output from the first visit on.
  std::map<const Operator*, std::optional<Dataset>> shared_ctes_;
  std::set<const Operator*> read_in_task_order_;
  std::set<const Operator*> repeatable_samples_;
};

}  // namespace tusk::sql::jobs

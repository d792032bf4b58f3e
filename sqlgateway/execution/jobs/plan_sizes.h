// How much the operators of a plan read and make, as far as that is known before they run.
//
// Thread: the connection's.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <unordered_map>

#include <duckdb/planner/operator/logical_get.hpp>
#include "sqlgateway/execution/jobs/plan_fragmenter.h"

namespace tusk::sql::jobs {

bool HasOneRow(const duckdb::LogicalOperator& op);
// Returns the number of the table, or nothing if the operator is not the scan of one.
std::optional<uint64_t> ScannedTableOf(const duckdb::LogicalOperator& op);

// What operators of type LOGICAL_CTE_REF read, by the number of their WITH, where it has left the plan.
using InlinedCtes = std::unordered_map<duckdb::TableIndex, duckdb::unique_ptr<duckdb::LogicalOperator>>;

class PlanSizes {
 public:
  // All must live as long.
  PlanSizes(duckdb::ClientContext& context, const std::map<uint64_t, engine::TableData>& tables, const FragmenterOptions& options,
            const InlinedCtes& repeated)
      : context_(context), tables_(tables), options_(options), inlined_ctes_(repeated) {}

  // Numbers the operators, before the plan is changed. The feedback of earlier runs refers to these numbers.
  void NumberOperators(const duckdb::LogicalOperator& plan);
  uint32_t NumberOf(const duckdb::LogicalOperator& op) const { return numbers_.at(&op); }

  // Null: it reads none.
  duckdb::LogicalOperator* InlinedCteOf(const duckdb::LogicalOperator& op) const;

  // The plan's table that is read, and its number; null: something else is.
  const engine::TableData* TableOf(const duckdb::LogicalGet& get, uint64_t* number) const;
  // Whether each task may read all tables below `op` by itself.
  bool IsSmall(const duckdb::LogicalOperator& op) const;
  // Whether copies of what `op` makes, for all tasks, are less work than to send both sides of its join, once each. `may_stay`: than to send only the other.
  bool IsWorthBroadcasting(duckdb::LogicalOperator& op, duckdb::LogicalOperator& other, bool may_stay = false) const;
  // Whether the keys of `op` had better be read once more, to filter the rows of the other side of its join before these are sent.
  bool IsWorthFilter(duckdb::LogicalOperator& op, duckdb::LogicalOperator& sent) const;

  // A size that an earlier run has measured replaces the estimate.
  double EstimatedBytes(duckdb::LogicalOperator& op) const;

 private:
  uint64_t ScannedBytes(const duckdb::LogicalOperator& op) const;
  double MinRows(const duckdb::LogicalOperator& op) const;

  duckdb::ClientContext& context_;
  const std::map<uint64_t, engine::TableData>& tables_;
  const FragmenterOptions& options_;
  const InlinedCtes& inlined_ctes_;
  std::map<const duckdb::LogicalOperator*, uint32_t> numbers_;
};

}  // namespace tusk::sql::jobs

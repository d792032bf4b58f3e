// Collects the fragments of a plan. A fragment is written either from operators, some of which are replaced by the output of
// other fragments (FragmentInputs), or directly in SQL (Dataset).
//
// Errors: NotImplementedException, if an operator or expression has no SQL.
// Thread: the connection's.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include <duckdb/planner/logical_plan_sql_exporter.hpp>
#include "sqlgateway/execution/jobs/batch_plan.h"
#include "sqlgateway/execution/jobs/plan_keys.h"
#include "sqlgateway/execution/jobs/stage_name.h"
#include "sqlgateway/execution/jobs/table_keys.h"

namespace tusk::sql::jobs {

// How the rows of an operator are distributed over the tasks that run it.
enum class Distribution {
  kReplicated,   // Each of any number of tasks has all rows.
  kBySplit,      // The tasks divide tables, as the TablePartitioning says.
  kPartitioned,  // There is exactly one task for each partition of a shuffle.
  kSingle,
};
inline bool IsPartitioned(Distribution distribution) {
  return distribution == Distribution::kBySplit || distribution == Distribution::kPartitioned;
}

// What an unfinished fragment reads.
struct FragmentSources {
  std::set<uint32_t> inputs;
  TablePartitioning partitioning;
  // The operations for which a single task gets all rows. EXPLAIN shows them.
  std::set<std::string> bottlenecks;
  StageSteps steps;

  void Merge(const FragmentSources& other);
};

struct FragmentInputs : FragmentSources {
  duckdb::vector<duckdb::LogicalPlanSQLExportReplacement> replacements;

  void Take(FragmentInputs&& other);
};

// The rows of an unfinished fragment. Copies may go into different fragments, each of which then runs the query.
struct Dataset {
  std::string query;
  Keys columns;
  Distribution distribution = Distribution::kSingle;
  FragmentSources sources;

  // Returns the query as the FROM item q, with the names of `columns`.
  std::string From() const;
  // These return the result of a query over these rows, in the same tasks. `clauses` follow the FROM item.
  Dataset Select(const Keys& values, Keys names, const std::string& clauses = "") const;
  Dataset Append(const Keys& values, const Keys& names, const std::string& clauses = "") const;
  // Returns the same rows, and adds an operator that is written directly in SQL to the name of their stage.
  Dataset Named(const std::string& step) const;
};

using PlanFields = duckdb::vector<duckdb::LogicalPlanSQLExportField>;
PlanFields FieldsOfOperator(duckdb::LogicalOperator& op);

class FragmentBuilder {
 public:
  FragmentBuilder(duckdb::ClientContext& context, const std::map<uint64_t, engine::TableData>& tables, uint32_t partitions)
      : context_(context), tables_(tables), partitions_(partitions) {}

  uint32_t partitions() const { return partitions_; }
  std::vector<Fragment> TakeFragments() { return std::move(fragments_); }
  uint32_t last_fragment() const { return static_cast<uint32_t>(fragments_.size() - 1); }
  void MarkJoinInput(uint32_t fragment, const JoinInput& input) { fragments_[fragment].join_input = input; }

  // Returns the operator's rows, with the columns c0, c1 ...
  Dataset Export(duckdb::LogicalOperator& op, Distribution distribution, const FragmentInputs& parts) const;
  // Returns the expression over `fields`, which have the names c0, c1 ...
  duckdb::unique_ptr<duckdb::ParsedExpression> Export(const duckdb::Expression& expression, const PlanFields& fields) const;
  // Makes the fragment read `rows` in the place of `op`, and returns their distribution.
  Distribution Replace(duckdb::LogicalOperator& op, const Dataset& rows, FragmentInputs& parts) const;
  // Makes the fragment compute `other`, which reads `below`, in the place of `op`.
  void Replace(duckdb::LogicalOperator& op, duckdb::LogicalOperator& other, const FragmentInputs& below,
               FragmentInputs& parts) const;

  // These end the fragment, and return its rows as they arrive. Any number of later fragments may read them.
  // Gather keeps the order of the tasks, and of the rows within each.
  Dataset Gather(const Dataset& rows, const std::string& bottleneck = "");
  Dataset Broadcast(const Dataset& rows);
  // `task` is SQL for the number of the task that gets a row.
  Dataset Shuffle(const Dataset& rows, const std::string& task);
  Dataset ShuffleByHash(const Dataset& rows, const Keys& keys);
  Dataset ShuffleEvenly(const Dataset& rows) { return Shuffle(rows, std::to_string(kAnyTask)); }

 private:
  duckdb::unique_ptr<duckdb::QueryNode> QueryOf(duckdb::LogicalOperator& op, const FragmentInputs& parts) const;
  void AddSteps(const duckdb::LogicalOperator& op, const FragmentInputs& parts, StageSteps* steps) const;
  Dataset Add(const Dataset& rows, std::string sql, ExchangeKind exchange_kind, Distribution received);

  duckdb::ClientContext& context_;
  const std::map<uint64_t, engine::TableData>& tables_;
  const uint32_t partitions_;
  std::vector<Fragment> fragments_;
};

}  // namespace tusk::sql::jobs

#include "sqlgateway/execution/engine/plans/interval_correlation.h"

#include <algorithm>
#include <utility>

#include <duckdb/common/type_visitor.hpp>
#include <duckdb/main/config.hpp>
#include <duckdb/planner/binder.hpp>
#include <duckdb/planner/operator/logical_dependent_join.hpp>
#include <duckdb/planner/planner_extension.hpp>

namespace tusk::sql::engine {
namespace {

bool CorrelatesByInterval(const duckdb::LogicalDependentJoin& join) {
  return std::any_of(join.correlated_columns.begin(), join.correlated_columns.end(),
                     [](const duckdb::CorrelatedColumnInfo& column) {
                       return duckdb::TypeVisitor::Contains(column.type, duckdb::LogicalTypeId::INTERVAL);
                     });
}

void CorrelateByRowNumber(duckdb::Binder& binder, duckdb::LogicalOperator& op) {
  for (const auto& child : op.children) CorrelateByRowNumber(binder, *child);
  if (op.type != duckdb::LogicalOperatorType::LOGICAL_DEPENDENT_JOIN) return;
  auto& join = op.Cast<duckdb::LogicalDependentJoin>();
  if (!join.perform_delim || !CorrelatesByInterval(join)) return;
  // The engine fills this column when it flattens the join.
  const duckdb::ColumnBinding row_number(binder.GenerateTableIndex(), duckdb::ProjectionIndex(0));
  join.correlated_columns.AddColumn({row_number, duckdb::LogicalType::BIGINT, duckdb::Identifier("delim_index"), 0});
  join.correlated_columns.SetDelimIndexToZero();
  join.perform_delim = false;
}

}  // namespace

void AddIntervalCorrelation(duckdb::DatabaseInstance& database) {
  duckdb::PlannerExtension extension;
  extension.post_bind_function = [](duckdb::PlannerExtensionInput& input, duckdb::BoundStatement& statement) {
    if (statement.plan) CorrelateByRowNumber(input.binder, *statement.plan);
  };
  duckdb::PlannerExtension::Register(duckdb::DBConfig::GetConfig(database), std::move(extension));
}

}  // namespace tusk::sql::engine

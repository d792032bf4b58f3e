#include "sqlgateway/execution/jobs/plan_aggregates.h"

#include <utility>

#include <duckdb/parser/expression/cast_expression.hpp>
#include <duckdb/parser/expression/function_expression.hpp>
#include <duckdb/parser/parser.hpp>
#include <duckdb/parser/query_node/select_node.hpp>
#include <duckdb/planner/expression/bound_aggregate_expression.hpp>
#include "sqlgateway/execution/jobs/plan_keys.h"

namespace tusk::sql::jobs {

using duckdb::ExpressionClass;
using duckdb::Identifier;
using duckdb::ParsedExpression;

bool SupportsPartialAggregation(const duckdb::LogicalAggregate& aggregate, std::string* key) {
  for (const auto& expression : aggregate.expressions) {
    const auto& of = expression->Cast<duckdb::BoundAggregateExpression>();
    if (of.GetOrderBys() || !of.Function().HasGetStateTypeCallback()) return false;
    if (!of.IsDistinct()) continue;
    if (of.Function().GetName() != "count" || of.GetChildren().size() != 1) return false;
    const std::string counted = KeyOf(*of.GetChildren()[0], *aggregate.children[0]);
    if (counted.empty() || (!key->empty() && *key != counted)) return false;
    *key = counted;
  }
  return true;
}

std::string FinalAggregation(duckdb::LogicalPlanSQLExportRelation& relation, size_t groups) {
  std::string list;
  auto& select = relation.query->Cast<duckdb::SelectNode>().select_list;
  for (size_t i = 0; i < select.size(); ++i) {
    const std::string column = "c" + std::to_string(i);
    list += i == 0 ? "SELECT " : ", ";
    if (i < groups) {
      list += column;
      continue;
    }
    // The call stands within casts to the type that the plan wants.
    duckdb::unique_ptr<ParsedExpression> value = select[i]->Copy();
    duckdb::unique_ptr<ParsedExpression>*call = &select[i], *place = &value;
    while ((*call)->GetExpressionClass() == ExpressionClass::CAST) {
      call = &(*call)->Cast<duckdb::CastExpression>().ChildMutable();
      place = &(*place)->Cast<duckdb::CastExpression>().ChildMutable();
    }
    if ((*call)->GetExpressionClass() != ExpressionClass::FUNCTION) {
      throw duckdb::NotImplementedException("an aggregate that is no call in SQL cannot be divided");
    }
    duckdb::unique_ptr<ParsedExpression> state = std::move(*call);
    auto& function = state->Cast<duckdb::FunctionExpression>();
    std::string whole = "combine_aggr(" + column + ")";
    // An aggregate that the optimizer has pushed below a join yields a state, which is finalized above the join.
    if (!function.ExportState()) whole = "finalize(" + whole + ")";
    // Each task has other values, so their counts add up.
    if (function.Distinct()) whole = "CAST(sum(" + column + ") AS BIGINT)";
    function.ExportStateMutable() = !function.Distinct();
    state->SetAlias(Identifier(column));
    select[i] = std::move(state);
    *place = std::move(duckdb::Parser::GetBuiltinParser().ParseExpressionList(whole)[0]);
    value->SetAlias(Identifier(column));
    list += value->ToString() + " AS " + column;
  }
  return list;
}

}  // namespace tusk::sql::jobs

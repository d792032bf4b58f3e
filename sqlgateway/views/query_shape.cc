#include "sqlgateway/views/query_shape.h"

#include <algorithm>

#include "common/base/try.h"
#include "sqlgateway/language/dialect/model_syntax.h"
#include "sqlgateway/views/group_keys.h"

namespace tusk::sql::views {

bool DependsOnOrderOfSubquery(const Select& select, const Clauses& clauses) {
  const Select* subquery = OnlySubqueryOf(select);
  while (subquery != nullptr && subquery->n_sort_clause == 0) subquery = OnlySubqueryOf(*subquery);
  if (subquery == nullptr) return false;
  const auto collects = [](const Node* call) { return !IsMergeable(*call->func_call) && call->func_call->n_agg_order == 0; };
  const auto is_unordered = [](const Node* call) { return call->func_call->over->n_order_clause == 0; };
  return ((clauses.limits || HasDistinctOn(select)) && select.n_sort_clause == 0) ||
         std::ranges::any_of(clauses.aggregates, collects) || std::ranges::any_of(clauses.window_functions, is_unordered);
}

Result<Relation> OutputsOf(ViewQueries& queries, Select select) {
  select.where_clause = nullptr;
  return queries.Analyze(TextOf(select));
}

Result<Clauses> QueryShape::CheckClauses(const Select& select) {
  if (select.with_clause != nullptr) return CannotMaintain("its WITH is recursive, or refers to an outer query");
  Clauses clauses = ClausesOf(queries_, select);
  if (DependsOnOrderOfSubquery(select, clauses)) return CannotMaintain("it depends on the ORDER BY of a subquery");
  return clauses;
}

Status QueryShape::CheckSources(const Select& select, const Clauses& clauses, Place place) {
  if (select.op != PG_QUERY__SET_OPERATION__SETOP_NONE) {
    for (const Select* side : {select.larg, select.rarg})
      TUSK_TRY(CheckSubquery(*side, place == Place::kAlone ? place : Place::kNullable));
  }
  if (select.n_from_clause > 1) place = std::max(place, Place::kJoined);
  for (const Node* item : dialect::List(select.n_from_clause, select.from_clause))
    TUSK_TRY(CheckFromItem(*item, place, clauses.groups && place == Place::kAlone));
  for (const PgQuery__SubLink* link : clauses.sublinks) {
    if (link->sub_link_type == PG_QUERY__SUB_LINK_TYPE__ARRAY_SUBLINK) return CannotMaintain("it has ARRAY(SELECT ...)");
    TUSK_TRY(CheckSubquery(*link->subselect->select_stmt, Place::kNullable));
  }
  return OkStatus();
}

// An old result is removed by computing it again, so it must not depend on the order in which rows are read.
Status QueryShape::CheckIsRepeatable(const Select& select, const Clauses& clauses) {
  const Status refusal = CannotMaintain("the result of a correlated subquery may depend on the order of its rows");
  if (clauses.ranks || HasDistinctOn(select)) return refusal;
  for (const Node* node : clauses.aggregates) {
    TUSK_ASSIGN(const Relation value, queries_.Analyze("SELECT " + TextOf(*node) + FromText(select)));
    const types::Type& type = value.columns.front().type;
    const std::string name = FunctionNameOf(*node->func_call);
    const bool rounds = (type.Is(types::oid::kFloat4) || type.Is(types::oid::kFloat8)) && name != "min" && name != "max";
    if (!IsMergeable(*node->func_call) || rounds || type.oid == types::oid::kInterval) return refusal;
  }
  if (!clauses.limits) return OkStatus();
  TUSK_ASSIGN(const Relation outputs, OutputsOf(queries_, select));
  std::set<int64_t> sorted;
  for (const Node* item : dialect::List(select.n_sort_clause, select.sort_clause)) {
    if (const std::optional<int64_t> position = IntegerIn(item->sort_by->node)) sorted.insert(*position);
  }
  return sorted.size() == outputs.columns.size() ? OkStatus() : refusal;
}

Status QueryShape::CheckSubquery(const Select& select, Place place) {
  TUSK_ASSIGN(const Clauses clauses, CheckClauses(select));
  TUSK_TRY(CheckIsRepeatable(select, clauses));
  return CheckSources(select, clauses, clauses.operations() == 0 ? place : Place::kNullable);
}

Status QueryShape::CheckFromItem(const Node& item, Place place, bool may_be_session) {
  if (item.node_case == PG_QUERY__NODE__NODE_RANGE_SUBSELECT)
    return CheckSubquery(*item.range_subselect->subquery->select_stmt, place);
  place = std::max(place, Place::kJoined);
  if (item.node_case == PG_QUERY__NODE__NODE_RANGE_FUNCTION)
    return CheckFunctionItem(*item.range_function, place, may_be_session);
  if (item.node_case == PG_QUERY__NODE__NODE_RANGE_VAR && place == Place::kNullable) nullable_.insert(item.range_var->relname);
  if (item.node_case != PG_QUERY__NODE__NODE_JOIN_EXPR) return OkStatus();
  const PgQuery__JoinExpr& join = *item.join_expr;
  if (join.jointype == PG_QUERY__JOIN_TYPE__JOIN_FULL) ++full_joins_;
  TUSK_TRY(CheckFromItem(*join.larg, join.jointype == PG_QUERY__JOIN_TYPE__JOIN_RIGHT ? Place::kNullable : place, false));
  return CheckFromItem(*join.rarg, join.jointype == PG_QUERY__JOIN_TYPE__JOIN_LEFT ? Place::kNullable : place, false);
}

Status QueryShape::CheckFunctionItem(const PgQuery__RangeFunction& item, Place place, bool may_be_session) {
  if (const auto* const ml = dialect::OnlyCallOf(item); ml != nullptr && dialect::ModelArgumentOf(*ml) != nullptr)
    return CheckSubquery(*ml->args[1]->sub_link->subselect->select_stmt, place);
  const PgQuery__FuncCall* const call = dialect::FindWindowCall(item);
  if (call == nullptr) return OkStatus();
  TUSK_ASSIGN(const dialect::WindowCall window, dialect::ReadWindowCall(*call));
  if (window.kind == dialect::WindowCall::Kind::kSession && !may_be_session)
    return CannotMaintain("SESSION is not the only item in the FROM of a query that groups its rows",
                          "Join and filter in a subquery that is the first argument of SESSION.");
  windows_.push_back(window);
  if (!window.query.empty()) return CheckSubquery(*call->args[0]->sub_link->subselect->select_stmt, place);
  if (place == Place::kNullable) nullable_.insert(window.table.name);
  return OkStatus();
}

}  // namespace tusk::sql::views

#include "sqlgateway/views/query_shape.h"

#include <algorithm>

#include "common/base/try.h"
#include "common/text/sql_template.h"
#include "sqlgateway/language/dialect/model_syntax.h"
#include "sqlgateway/language/dialect/writer.h"
#include "sqlgateway/language/functions/signature.h"

namespace tusk::sql::views {
namespace {

using dialect::List;

constexpr const char* kChainHint = "Put the inner query into a continuous view of its own, and read that view.";

// CheckFromItem checks the arguments of these functions.
bool ReadsRelations(const PgQuery__FuncCall& call) {
  return dialect::ModelArgumentOf(call) != nullptr || std::ranges::any_of(List(call.n_args, call.args), [](const Node* argument) {
           return argument->node_case == PG_QUERY__NODE__NODE_FUNC_CALL &&
                  dialect::StringOf(argument->func_call->funcname[0]) == "descriptor";
         });
}

}  // namespace

Status CannotMaintain(const std::string& reason, const std::string& hint) {
  return Refuse(sqlstate::kNotSupported, "the query cannot be maintained continuously, because " + reason, hint);
}

std::string TextOf(const Node& expression, const Replace& replace) {
  dialect::TranslationContext context{.source = {}, .replace = replace};
  dialect::Writer writer(&context);
  writer.Expression(expression);
  return writer.Take();
}

std::string TextOf(const Select& select, const Replace& replace) {
  dialect::TranslationContext context{.source = {}, .replace = replace};
  dialect::Writer writer(&context);
  writer.Query(select);
  return writer.Take();
}

std::string FromText(const Select& select) {
  dialect::TranslationContext context{};
  dialect::Writer writer(&context);
  writer.From(List(select.n_from_clause, select.from_clause));
  return select.n_from_clause == 0 ? "" : " FROM " + writer.Take();
}

std::string WhereText(const Select& select) {
  return select.where_clause == nullptr ? "" : " WHERE " + TextOf(*select.where_clause);
}

std::string ColumnNameIn(const Node& node) {
  if (node.node_case != PG_QUERY__NODE__NODE_COLUMN_REF) return {};
  return std::string(dialect::StringOf(node.column_ref->fields[node.column_ref->n_fields - 1]));
}

bool IsStarTarget(const Node* target) {
  const Node& value = *target->res_target->val;
  if (value.node_case == PG_QUERY__NODE__NODE_A_INDIRECTION) {
    const PgQuery__AIndirection& path = *value.a_indirection;
    return path.indirection[path.n_indirection - 1]->node_case == PG_QUERY__NODE__NODE_A_STAR;
  }
  return value.node_case == PG_QUERY__NODE__NODE_COLUMN_REF && ColumnNameIn(value).empty();
}

Result<const Node*> OutputExpression(const Select& select, const Node& item) {
  const dialect::Nodes targets = List(select.n_target_list, select.target_list);
  if (item.node_case == PG_QUERY__NODE__NODE_A_CONST && item.a_const->val_case == PG_QUERY__A__CONST__VAL_IVAL) {
    const auto position = static_cast<size_t>(item.a_const->ival->ival);
    if (position == 0 || position > targets.size() || std::ranges::any_of(targets.first(position), IsStarTarget))
      return CannotMaintain("it names a column of * by its position", "Write the name of the column.");
    return static_cast<const Node*>(targets[position - 1]->res_target->val);
  }
  if (item.node_case != PG_QUERY__NODE__NODE_COLUMN_REF || item.column_ref->n_fields != 1) return &item;
  for (const Node* node : targets) {
    const PgQuery__ResTarget& target = *node->res_target;
    if (IsStarTarget(node)) continue;
    if ((target.name[0] != '\0' ? std::string(target.name) : dialect::ColumnNameOf(*target.val)) == ColumnNameIn(item))
      return static_cast<const Node*>(target.val);
  }
  return &item;
}

std::string WindowSourceText(const dialect::WindowCall& window) {
  return window.query.empty() ? dialect::Identifier(window.table.name) : "(" + window.query + ")";
}

Result<Calls> QueryShape::CheckClauses(const Select& select) {
  if (select.with_clause != nullptr) return CannotMaintain("it has WITH", "Write its queries as subqueries in FROM.");
  if (select.op != PG_QUERY__SET_OPERATION__SETOP_NONE)
    return CannotMaintain("it has UNION, INTERSECT or EXCEPT",
                          "Create a continuous view for each side, and combine them in an ordinary view.");
  if (select.limit_count != nullptr || select.limit_offset != nullptr)
    return CannotMaintain("it has LIMIT or OFFSET", "Number the rows with row_number() in a subquery, and filter by that.");
  if (select.n_locking_clause > 0) return CannotMaintain("it locks rows");
  const bool has_distinct_on =
      select.n_distinct_clause > 0 && select.distinct_clause[0]->node_case != PG_QUERY__NODE__NODE__NOT_SET;
  if (select.n_sort_clause > 0 && !has_distinct_on)
    return CannotMaintain("it has ORDER BY, and the rows of a table have no order", "Sort the rows when you query the view.");
  Calls calls;
  Status refusal;
  // The writer visits every expression, and skips the nodes for which it gets a text.
  TextOf(select, [&](const Node& node) -> std::optional<std::string> {
    const bool is_source = node.node_case == PG_QUERY__NODE__NODE_FUNC_CALL && ReadsRelations(*node.func_call);
    if (!refusal.ok() || is_source || node.node_case == PG_QUERY__NODE__NODE_SELECT_STMT) return std::string();
    refusal = NoteExpression(node, &calls);
    return std::nullopt;
  });
  if (!refusal.ok()) return refusal;
  return calls;
}

Status QueryShape::NoteExpression(const Node& node, Calls* calls) {
  if (node.node_case == PG_QUERY__NODE__NODE_SUB_LINK)
    return CannotMaintain("it has a subquery in an expression", "Write it as a join.");
  if (node.node_case != PG_QUERY__NODE__NODE_FUNC_CALL) return OkStatus();
  const PgQuery__FuncCall& call = *node.func_call;
  TUSK_TRY(CheckFunction(call));
  using Kind = functions::Signature::Kind;
  const auto signatures = functions::BuiltIns().Find(dialect::SystemNameOf(List(call.n_funcname, call.funcname)).name);
  const bool is_aggregate = std::ranges::any_of(signatures, [](const functions::Signature& signature) {
    return signature.kind == Kind::kAggregate || signature.kind == Kind::kOrderedAggregate;
  });
  if (call.over != nullptr) {
    calls->window_functions.push_back(&node);
  } else if (is_aggregate) {
    calls->aggregates.push_back(&node);
  }
  return OkStatus();
}

Status QueryShape::CheckFunction(const PgQuery__FuncCall& call) {
  const dialect::Name name = dialect::NameOf(List(call.n_funcname, call.funcname));
  if (name.schema != "pg_catalog") {
    TUSK_ASSIGN(const auto own, queries_.stored().FindFunctions(name));
    if (!own.empty())
      return CannotMaintain("the function " + name.name + " can be replaced at any time", "Write its expression in the query.");
  }
  // The analyzer has only such ML functions in expressions as depend on nothing but their arguments.
  const bool is_ml = !dialect::MlFunctionName(call).empty() || name.name == "struct";
  if (is_ml || !functions::BuiltIns().Find(name.name).empty()) return OkStatus();
  // Only the engine can tell whether one of its own functions depends on nothing but its arguments in one row.
  const std::string overloads = FormatSql("duckdb_functions() WHERE function_name = {}", SqlString(name.name));
  const Result<uint64_t> all = queries_.CountRows(overloads);
  const Result<uint64_t> pure = queries_.CountRows(overloads + " AND function_type = 'scalar' AND stability = 'CONSISTENT'");
  if (all.ok() && pure.ok() && *all > 0 && *all == *pure) return OkStatus();
  return CannotMaintain("the function " + name.name + " is not known to depend on one row alone");
}

bool QueryShape::IsRowwise(const Select& select, const Calls& calls) {
  return select.n_distinct_clause == 0 && select.n_group_clause == 0 && select.having_clause == nullptr &&
         calls.aggregates.empty() && calls.window_functions.empty();
}

Status QueryShape::CheckFrom(const Select& select, bool may_be_session) {
  for (const Node* item : List(select.n_from_clause, select.from_clause))
    TUSK_TRY(CheckFromItem(*item, false, may_be_session && select.n_from_clause == 1));
  return OkStatus();
}

Status QueryShape::CheckSubquery(const Select& select, bool is_nullable) {
  TUSK_ASSIGN(const Calls calls, CheckClauses(select));
  if (!IsRowwise(select, calls))
    return CannotMaintain("it joins, groups or deduplicates the result of a subquery that groups or deduplicates", kChainHint);
  for (const Node* item : List(select.n_from_clause, select.from_clause)) TUSK_TRY(CheckFromItem(*item, is_nullable, false));
  return OkStatus();
}

Status QueryShape::CheckFromItem(const Node& item, bool is_nullable, bool may_be_session) {
  if (item.node_case == PG_QUERY__NODE__NODE_RANGE_VAR) {
    if (is_nullable) nullable_.insert(item.range_var->relname);
    return OkStatus();
  }
  if (item.node_case == PG_QUERY__NODE__NODE_RANGE_SUBSELECT)
    return CheckSubquery(*item.range_subselect->subquery->select_stmt, is_nullable);
  if (item.node_case == PG_QUERY__NODE__NODE_JOIN_EXPR) {
    const PgQuery__JoinExpr& join = *item.join_expr;
    if (join.jointype == PG_QUERY__JOIN_TYPE__JOIN_FULL) return CannotMaintain("it has a FULL JOIN");
    TUSK_TRY(CheckFromItem(*join.larg, is_nullable || join.jointype == PG_QUERY__JOIN_TYPE__JOIN_RIGHT, false));
    return CheckFromItem(*join.rarg, is_nullable || join.jointype == PG_QUERY__JOIN_TYPE__JOIN_LEFT, false);
  }
  if (item.node_case != PG_QUERY__NODE__NODE_RANGE_FUNCTION) return CannotMaintain("it has TABLESAMPLE");
  if (const auto* const ml = dialect::OnlyCallOf(*item.range_function);
      ml != nullptr && dialect::ModelArgumentOf(*ml) != nullptr) {
    if (dialect::MlFunctionName(*ml) != "predict" || ml->n_args < 2 || ml->args[1]->node_case != PG_QUERY__NODE__NODE_SUB_LINK)
      return CannotMaintain("it applies another function than ML.PREDICT to a model");
    return CheckSubquery(*ml->args[1]->sub_link->subselect->select_stmt, is_nullable);
  }
  const PgQuery__FuncCall* const call = dialect::FindWindowCall(*item.range_function);
  if (call == nullptr) return OkStatus();
  TUSK_ASSIGN(const dialect::WindowCall window, dialect::ReadWindowCall(*call));
  if (window.kind == dialect::WindowCall::Kind::kSession && !may_be_session)
    return CannotMaintain("SESSION is not the only item in the FROM of a query that groups its rows",
                          "Join and filter in a subquery that is the first argument of SESSION.");
  windows_.push_back(window);
  if (!window.query.empty()) return CheckSubquery(*call->args[0]->sub_link->subselect->select_stmt, is_nullable);
  if (is_nullable) nullable_.insert(window.table.name);
  return OkStatus();
}

}  // namespace tusk::sql::views
